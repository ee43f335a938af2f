import { createHash } from "node:crypto";
import { silentLog } from "@landform/diagnostics";
import { dialects } from "@landform/dialect";
import { acquireStateLock } from "@landform/state";
import { describe, expect, it, onTestFinished } from "vitest";
import { startGitLabStateLock } from "../../../../../tests/support/servers/gitlab-state.mjs";
import { startJsonService } from "../../../../../tests/support/servers/loopback.mjs";
import { newLockInfo } from "../new-lock-info.js";
import { HttpStateStore } from "./http-state-store.js";

async function storeAt(answer) {
  const server = await startJsonService(answer);
  onTestFinished(server.close);
  const url = new URL(server.url);
  const [lock, unlock] = [
    { url, method: "LOCK" },
    { url, method: "UNLOCK" },
  ];
  const settings = { url, updateMethod: "POST", lock, unlock, retries: { max: 0 } };
  return new HttpStateStore(settings, { dialect: dialects.terraform, env: {}, log: silentLog });
}

it.each([304, 401, 403, 500])("does not take the status %i for a missing state", async (status) => {
  const store = await storeAt(() => [status, {}]);
  expect(await store.read()).toMatchObject({ value: undefined, diagnostics: [{ severity: "error" }] });
});

it.each([
  { stored: "ours", errors: 0 },
  { stored: "theirs", errors: 1 },
])("counts a refused write as saved only if the server has it: $stored", async ({ stored, errors }) => {
  const store = await storeAt(({ method }) => (method === "GET" ? [200, stored] : [409, {}]));
  expect(await store.write(Buffer.from('"ours"'))).toHaveLength(errors);
});

it.each([
  { status: 423, holder: "theirs", want: "held" },
  { status: 409, holder: "theirs", want: "held" },
  { status: 423, holder: "ours", want: "locked" },
  { status: 403, holder: "", want: "failed" },
])("takes the status $status with the holder $holder for $want", async ({ status, holder, want }) => {
  const store = await storeAt(() => [status, { ID: holder }]);
  const info = { ...newLockInfo("test", dialects.terraform), id: "ours" };
  expect(await store.locking.tryLock(info)).toMatchObject({ kind: want });
});

it("names its lock in a write, and does not release the lock of a run that took it over", async () => {
  let [holder, writer] = [undefined, undefined];
  const store = await storeAt(({ method, url, body }) => {
    if (method === "LOCK" && holder) return [423, holder];
    if (method === "POST") writer = url.searchParams.get("ID");
    else holder = method === "LOCK" ? JSON.parse(body) : undefined;
    return [200, {}];
  });
  const { id } = await store.locking.tryLock(newLockInfo("test", dialects.terraform));
  await store.write(Buffer.from("{}"));
  expect([writer, await store.locking.confirm()]).toEqual([id, "held"]);
  holder = { ID: "theirs" };
  expect(await store.locking.confirm()).toBe("lost");
  await store.locking.unlock(id);
  expect(holder).toEqual({ ID: "theirs" });
});

it.each([{ Operation: "OperationTypeApply" }, { Info: "job=https://ci.test/100" }, { Version: "0.1.0" }])(
  "keeps the description of a holder that differs from the request in %j",
  async (difference) => {
    const store = await storeAt(({ body }) => [423, { ...JSON.parse(body), ID: "theirs", ...difference }]);
    const info = { ...newLockInfo("OperationTypePlan", dialects.terraform), info: "job=https://ci.test/200" };
    const { Operation: operation = info.operation, Info = info.info, Version: version = info.version } = difference;
    expect((await store.locking.tryLock(info)).holder).toEqual({
      ...info,
      id: "theirs",
      operation,
      info: Info,
      version,
    });
  },
);

describe("on GitLab", () => {
  const options = { dialect: dialects.terraform, timeoutMs: 0 };
  const plan = { ...newLockInfo("OperationTypePlan", dialects.terraform), info: "job=https://ci.test/200 actor=ana" };

  async function lockedByBen() {
    const server = await startGitLabStateLock();
    onTestFinished(server.close);
    const url = new URL(server.url);
    const settings = { url, lock: { url, method: "POST" }, unlock: { url, method: "DELETE" }, retries: { max: 0 } };
    const context = { dialect: dialects.terraform, env: {}, log: silentLog };
    const [ben, ana] = ["ben:token", "ana:token"].map(
      (credentials) => new HttpStateStore({ ...settings, credentials }, context).locking,
    );
    await ben.tryLock({ ...newLockInfo("OperationTypeApply", dialects.terraform), id: "bens-lock" });
    return { ben, ana };
  }

  it("shows only the holder's ID, user and time in the error", async () => {
    const { ana } = await lockedByBen();
    const { diagnostics } = await acquireStateLock(ana, plan, options);
    expect(diagnostics[0].detail.replaceAll(/\d{4}-.* UTC/g, "TIME").replaceAll(/ +$/gm, "")).toMatchInlineSnapshot(`
      "The state is locked by ben (since TIME).

      If another run is using this state, wait for it, or retry with -lock-timeout=5m. If you are sure that the other run has ended and left its lock behind, release the lock:
        terraform force-unlock bens-lock

      Error message: HTTP remote state already locked: ID=bens-lock
      Lock Info:
        ID:        bens-lock
        Path:
        Operation:
        Who:       ben
        Version:
        Created:   TIME
        Info:"
    `);
  });

  it("does not describe the waiting run as the holder", async () => {
    const { ana } = await lockedByBen();
    const waiting = new AbortController();
    const onWait = (holder) => waiting.abort(holder);
    await acquireStateLock(ana, plan, { ...options, timeoutMs: 60_000, signal: waiting.signal, onWait });
    expect(waiting.signal.reason).toMatchObject({ id: "bens-lock", who: "ben", operation: "", info: "" });
  });

  // A run takes a lock whose `Info` has its ID for its own, and releases it.
  it.each([
    { has: "no ID", info: plan.info },
    { has: "its ID", info: `landform run ${plan.id}` },
  ])("leaves the holder's lock in place when a refused run's Info has $has", async ({ info }) => {
    const { ben, ana } = await lockedByBen();
    const { value: id } = await acquireStateLock(ana, { ...plan, info }, options);
    expect([id, await ben.confirm()]).toEqual([undefined, "held"]);
  });
});

const digest = (algorithm, text, encoding = "hex") => createHash(algorithm).update(text).digest(encoding);
const md5Etag = (text) => `"${digest("md5", text)}"`;

it.each([
  { server: "MD5 ETags", etagOf: md5Etag, want: 1 },
  { server: "the ETags of Rails", etagOf: (text) => `W/"${digest("sha256", text).slice(0, 32)}"`, want: 1 },
  { server: "ETags in base64", etagOf: (text) => `"${digest("sha1", text, "base64")}"`, want: 1 },
  { server: "no ETags", etagOf: () => undefined, want: 3 },
  { server: "ETags from a time in seconds", etagOf: (text) => `"6b3a1f00-${text.length}"`, want: 3 },
  { server: "ETags from the digest of a time", etagOf: () => md5Etag("1798922894"), want: 3 },
  { server: "weak ETags", etagOf: () => 'W/"1"', want: 3 },
  { server: "a refusal of conditions", etagOf: md5Etag, unchanged: 412, want: 3 },
])("downloads $want of 3 unchanged states, and sees another writer's, with $server", async (row) => {
  let [stored, downloads] = ["1", 0];
  const tagged = (text) => [200, JSON.parse(text), row.etagOf(text) && { etag: row.etagOf(text) }];
  const store = await storeAt(({ method, headers, body }) => {
    if (method === "POST") {
      stored = body;
      return tagged("0");
    }
    if (stored === undefined) return [404];
    if ("if-none-match" in headers && headers["if-none-match"] === row.etagOf(stored)) return [row.unchanged ?? 304];
    downloads++;
    return tagged(stored);
  });
  const read = async () => (await store.read()).value?.toString();
  expect([await read(), await read()]).toEqual(["1", "1"]);
  await store.write(Buffer.from("2"));
  expect([await read(), downloads]).toEqual(["2", row.want]);
  for (const theirs of ["2", "0", "4", undefined]) {
    await store.write(Buffer.from("3"));
    stored = theirs;
    expect(await read()).toBe(theirs);
  }
});
