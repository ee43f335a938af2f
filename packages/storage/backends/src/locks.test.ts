import { dialects } from "@landform/dialect";
import { describe, expect, it } from "vitest";
import { BlobLease } from "./azurerm/blob-lease.js";
import { SessionLock } from "./consul/session-lock.js";
import { gcsLocking } from "./gcs/gcs-locking.js";
import { leaseLocking } from "./kubernetes/lease-locking.js";
import { newLockInfo } from "./new-lock-info.js";
import { absent, done } from "./object-storage/storage.js";

// Each function makes a service with one lock, and returns a function that connects a run to it.

const refused = { kind: "refused", message: "condition not met" };

function gcs() {
  let stored: object | undefined;
  let generation = 0;
  const bucket = {
    location: () => "lock",
    get: async () => done(stored ?? { version: absent }),
    async put(_name, data, _encryption, version) {
      if (version === absent && stored) return refused;
      stored = { data, version: `${++generation}` };
      return done(stored.version);
    },
    async delete() {
      stored = undefined;
      return done({ status: 204 });
    },
  };
  return () => gcsLocking(bucket, "lock");
}

function azurerm() {
  let [etag, metadata, lease] = [1, {}, undefined];
  const answer = (status) =>
    done({ status, headers: new Map(Object.entries({ etag: `${etag}`, "x-ms-error-code": "ConditionNotMet" })) });
  const container = {
    location: () => "blob",
    failure: () => ({ message: "refused" }),
    properties: async () => done({ etag: `${etag}`, metadata, isLeased: lease !== undefined }),
    async change(_, operation, { "if-match": wanted = `${etag}`, ...headers }) {
      const id = headers["x-ms-lease-id"] ?? headers["x-ms-proposed-lease-id"];
      if (wanted !== `${etag}` || (lease !== undefined && id !== lease)) return answer(412);
      if (operation === "metadata") [etag, metadata] = [etag + 1, headers];
      else lease = headers["x-ms-proposed-lease-id"];
      return answer(200);
    },
  };
  return () => new BlobLease(container, "blob");
}

function kubernetes() {
  let stored: object | undefined;
  const leases = {
    location: () => "lease",
    get: async () => done(stored),
    async save(lease) {
      if (lease.version !== (stored?.version ?? absent)) return refused;
      stored = { ...lease, version: `${lease.version}+` };
      return done(stored.version);
    },
  };
  return () => leaseLocking(leases, "lease", {}, async () => {});
}

function consul() {
  const keys = new Map();
  let sessions = 0;
  const ok = (value) => ({ kind: "ok", value });
  const client = {
    get: async (key) => ok(keys.get(key)),
    async put(path, body = "", { acquire } = {}) {
      if (!path.startsWith("kv/")) return ok({ ID: `session-${++sessions}` });
      const key = path.slice("kv/".length);
      if (acquire && keys.get(key)?.session) return ok(false);
      keys.set(key, { bytes: Buffer.from(body), session: acquire });
      return ok(true);
    },
    async transact(operations) {
      for (const { Verb, Key } of operations) if (Verb === "delete") keys.delete(Key);
      return ok({});
    },
  };
  return () => new SessionLock(client, "state");
}

const newInfo = () => newLockInfo("test", dialects.terraform);

describe.each(Object.entries({ gcs, azurerm, kubernetes, consul }))("the lock of %s", (_, startService) => {
  it("keeps others out, and is released only by its ID", async () => {
    const connect = startService();
    const [first, second, info] = [connect(), connect(), newInfo()];
    const { id } = await first.tryLock(newInfo());
    expect(await second.tryLock(info)).toMatchObject({ kind: "held", holder: { id } });
    expect(await second.unlock(info.id)).toMatchObject({ kind: "failed", holder: { id } });
    expect(await second.holder()).toMatchObject(done({ id }));
    expect(await first.unlock(id)).toEqual({ kind: "unlocked" });
    expect(await second.holder()).toEqual(done(undefined));
  });

  it("goes to one of two runs that ask at once", async () => {
    const connect = startService();
    const runs = [connect(), connect()];
    const attempts = await Promise.all(runs.map((run) => run.tryLock(newInfo())));
    expect(attempts.map(({ kind }) => kind).sort()).toEqual(["held", "locked"]);
    const winner = attempts.findIndex(({ kind }) => kind === "locked");
    expect(await runs[winner].unlock(attempts[winner].id)).toEqual({ kind: "unlocked" });
  });

  it("is not released by a run that has lost it to another", async () => {
    const connect = startService();
    const [first, second] = [connect(), connect()];
    const lost = await first.tryLock(newInfo());
    expect(await second.unlock(lost.id)).toEqual({ kind: "unlocked" });
    const { id } = await second.tryLock(newInfo());
    expect(await first.holder()).toMatchObject(done({ id }));
    expect(await first.unlock(lost.id)).toMatchObject({ kind: "failed" });
    expect(await second.unlock(id)).toEqual({ kind: "unlocked" });
  });
});
