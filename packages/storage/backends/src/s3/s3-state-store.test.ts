import { createHash } from "node:crypto";
import { silentLog } from "@landform/diagnostics";
import { noteMetadataName, stateConflict } from "@landform/state";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { skipWaits } from "../../../../../tests/support/skip-waits.js";
import { LockObject } from "./lock-object.js";
import { S3StateStore } from "./s3-state-store.js";

const md5 = (text) => createHash("md5").update(text).digest("hex");

it.each([
  { what: "matches the table's checksum", object: "new", want: "new" },
  { what: "is older than the table's checksum", object: "old", want: undefined },
  { what: "is missing although the table has a checksum", object: undefined, want: undefined },
])("reads $want from an object that $what", async ({ object, want }) => {
  let now = 0;
  const clock = vi.spyOn(Date, "now").mockImplementation(() => now);
  onTestFinished(() => clock.mockRestore());
  async function get() {
    now += 60_000;
    return object && { body: Buffer.from(object), metadata: {} };
  }
  const store = new S3StateStore(
    { bucket: { name: "b", get, encryption: () => ({}) }, key: "s", table: { digest: async () => md5("new") } },
    silentLog,
  );
  const { value, diagnostics } = await store.read();
  expect([value?.toString(), diagnostics.length]).toEqual([want, want === undefined ? 1 : 0]);
});

it("neither replaces nor deletes the lock file of another run", async () => {
  let stored = { body: Buffer.from("theirs"), etag: "2" };
  const refusal = { kind: "awsProblem", status: 412 };
  const bucket = {
    isAws: true,
    get: async () => stored,
    put: async (_key, _body, { condition }) => (condition?.IfNoneMatch === "*" ? refusal : { etag: "3" }),
    async delete(_, etag) {
      if (etag !== undefined && etag !== stored.etag) return refusal;
      stored = undefined;
      return undefined;
    },
  };
  const lock = new LockObject(bucket, "s", new Map());
  expect(await lock.create("ours")).toBe(refusal);
  await lock.delete({ text: "ours", etag: "1" });
  expect(await lock.read()).toMatchObject({ text: "theirs" });
});

const refusalWith = (status, code = "Refused") => ({ kind: "awsProblem", status, code, message: code });
const objectOf = (text, metadata = {}) => ({ body: Buffer.from(text), metadata, etag: md5(text), versionId: "v1" });

/** A store whose state is the object `s`. `refuse` may answer a request such as "put s" with a problem. */
function storeWith(contents, { digest, refuse = (_request, _options?) => undefined, ...place } = {}) {
  const aws = { objects: { ...contents }, digest, changes: [] };
  const change = async (request, act, options?) => {
    const refusal = refuse(request, options);
    if (refusal !== undefined) return refusal;
    aws.changes.push(request);
    return act();
  };
  const bucket = {
    name: "b",
    isAws: true,
    supportsConditions: true,
    encryption: () => ({}),
    get: async (key) => refuse(`get ${key}`) ?? aws.objects[key],
    list: async (prefix) => refuse("list") ?? Object.keys(aws.objects).filter((key) => key.startsWith(prefix)),
    async put(key, body, { condition, metadata }) {
      if (condition && condition.IfMatch !== aws.objects[key]?.etag) return refusalWith(412, "PreconditionFailed");
      const store = () => Object.assign(aws.objects, { [key]: objectOf(String(body), metadata) })[key];
      return change(`put ${key}`, store, metadata);
    },
    delete: (key) => change(`delete ${key}`, () => void Reflect.deleteProperty(aws.objects, key)),
  };
  const table = {
    digest: async () => aws.digest,
    putDigest: (given) => change("put digest", () => void Object.assign(aws, { digest: given })),
    deleteDigest: () => change("delete digest", () => void Object.assign(aws, { digest: undefined })),
  };
  return { aws, store: new S3StateStore({ bucket, key: "s", path: "b/s", table, ...place }, silentLog) };
}

const refusing = (wanted, status = 500, code = "Refused") => ({
  refuse: (request) => (request === wanted ? refusalWith(status, code) : undefined),
});
const read = async (store, options?) => {
  const { value, diagnostics } = await store.read(options);
  return [value?.toString(), ...diagnostics.map(({ summary }) => summary)];
};

describe("reading", () => {
  it.each([
    ["no object", {}, {}, [undefined]],
    ["an empty object", { s: objectOf("") }, {}, [undefined]],
    ["an object without a table", { s: objectOf("a") }, { table: undefined }, ["a"]],
    ["an object without a checksum", { s: objectOf("a") }, {}, ["a"]],
    [
      "an object whose writer stopped before the checksum",
      { s: objectOf("b", { "landform-previous-digest": md5("a") }) },
      { digest: md5("a") },
      ["b"],
    ],
    ["a denied object", {}, refusing("get s", 403), [undefined, "error loading state: Refused"]],
    [
      "a missing bucket",
      {},
      refusing("get s", 404, "NoSuchBucket"),
      [undefined, expect.stringContaining('S3 bucket "b" does not exist')],
    ],
  ])("%s", async (_, objects, options, want) => {
    expect(await read(storeWith(objects, options).store)).toEqual(want);
  });

  it("waits for a checksum that another run is about to write", async () => {
    const waits = skipWaits();
    const table = { digest: async () => md5(waits.length === 0 ? "old" : "new") };
    const { store } = storeWith({ s: objectOf("new") }, { table });
    expect([await read(store), store.versionId()]).toEqual([["new"], "v1"]);
  });

  it.each([
    [{}, undefined, [undefined, "Two spellings"]],
    [{}, { onlyForWriter: true }, ["other"]],
    [{ s: objectOf("own") }, { onlyForWriter: true }, ["own"]],
  ])("a key with another spelling: %#", async (objects, options, want) => {
    const otherSpelling = {
      read: async () => ({ value: Buffer.from("other"), diagnostics: [] }),
      check: async () => [{ summary: "Two spellings" }],
    };
    expect(await read(storeWith(objects, { otherSpelling }).store, options)).toEqual(want);
  });
});

describe("writing", () => {
  const snapshot = Buffer.from("new");
  const afterRead = async (options = {}) => {
    const opened = storeWith({ s: objectOf("old") }, { digest: md5("old"), ...options });
    await opened.store.read();
    return opened;
  };

  it("never leaves a checksum beside an object that it does not match", async () => {
    const { aws, store } = await afterRead();
    expect([await store.write(Buffer.from("first")), await store.write(snapshot, { note: "ana" })]).toEqual([[], []]);
    const round = ["delete digest", "put s", "put digest"];
    expect(aws).toEqual({
      objects: { s: objectOf("new", { "landform-previous-digest": md5("first"), [noteMetadataName]: "ana" }) },
      digest: md5("new"),
      changes: [...round, ...round],
    });
  });

  it("leaves the table alone without a lock", async () => {
    const { aws, store } = storeWith({});
    expect(await store.withoutDigest().write(snapshot)).toEqual([]);
    expect(aws).toEqual({ objects: { s: objectOf("new") }, digest: undefined, changes: ["put s"] });
  });

  it.each([
    [false, [stateConflict("s3://b/s")], "theirs"],
    [true, [], "new"],
  ])("replaces another run's state only if forced: %s", async (isForced, want, stored) => {
    const { aws, store } = await afterRead({ table: undefined });
    aws.objects.s = objectOf("theirs");
    expect([await store.write(snapshot, { isForced }), String(aws.objects.s.body)]).toEqual([want, stored]);
  });

  it.each([
    ["put s", "failed to upload state: Refused"],
    ["put digest", "failed to store state MD5: Refused"],
  ])("reports a failed %j, and stores no checksum", async (request, reason) => {
    const { aws, store } = await afterRead(refusing(request));
    expect(await store.write(snapshot)).toMatchObject([{ detail: `Error saving state: ${reason}` }]);
    expect(aws.digest).toBeUndefined();
  });

  it.each([...[400, 403, 405, 413, 422, 431, 501].map((status) => [status, "new"]), [500, "old"]])(
    "goes on without the note only if the server has rejected it: %i",
    async (status, stored) => {
      const refuse = (_, metadata) => (metadata?.[noteMetadataName] ? refusalWith(status) : undefined);
      const { aws, store } = await afterRead({ refuse, table: undefined });
      await store.write(snapshot, { note: "ana" });
      expect(aws.objects).toEqual({ s: objectOf(stored) });
    },
  );
});

describe("deleting", () => {
  const [state, marks] = ["s", "s.landform.marks"];

  it.each([
    ["removes the side objects, the state and the checksum", {}, [marks, state, "digest"], []],
    ["warns of side objects that it may not list", refusing("list", 403), [state, "digest"], ["warning"]],
    ["keeps the state if a side object fails", refusing(`delete ${marks}`), [], ["error"]],
    ["keeps the checksum if the state stays", refusing("delete s"), [marks], ["error"]],
    ["reports a checksum that stays", refusing("delete digest"), [marks, state], ["error"]],
    ["needs no table", { table: undefined }, [marks, state], []],
  ])("%s", async (_, options, deleted, severities) => {
    const { aws, store } = storeWith({ [state]: objectOf("a"), [marks]: objectOf("m"), s2: objectOf("b") }, options);
    expect((await store.delete()).map(({ severity }) => severity)).toEqual(severities);
    expect(aws.changes).toEqual(deleted.map((name) => `delete ${name}`));
  });
});

it.each([
  [{}, true],
  [{ table: undefined, lockObject: {} }, true],
  [{ table: undefined }, false],
])("locks only with a table or a lock file: %j", (place, want) => {
  expect(storeWith({}, place).store.locking !== undefined).toBe(want);
});
