import { expect, it } from "vitest";
import { TfeStateStore } from "./tfe-state-store.js";

const refusal = (status) => ({ kind: "tfeError", status, message: "refused" });

/** A workspace whose current state version cannot be found. `reason` is that of its lock. */
function setUp({ relationships = {}, uploaded = {} } = {}) {
  const server = { reason: undefined, received: [] };
  const client = {
    async call(_, path, document) {
      if (path.endsWith("/lock") && server.reason) return refusal(409);
      server.reason = document?.reason;
      return {};
    },
    async resource(_, path, data) {
      if (path.endsWith("/current-state-version")) return refusal(404);
      if (data === undefined) return { attributes: { locked: !!server.reason, "locked-reason": server.reason } };
      server.received.push(atob(data.attributes["json-state-outputs"]));
      return { attributes: { "hosted-json-state-upload-url": "json" } };
    },
    async upload(_, body) {
      server.received.push(body.toString());
      return uploaded;
    },
  };
  const context = { env: {}, stateJson: async () => ({ outputs: "plain outputs", state: "plain state" }) };
  const workspace = { id: "ws-1", attributes: { name: "w" }, relationships };
  const open = () => new TfeStateStore(workspace, { client, context, settings: { organization: "o" } });
  return { server, open };
}

it("does not take a state that the token may not read for a missing one", async () => {
  const hidden = setUp({ relationships: { "current-state-version": { data: { id: "sv-1" } } } });
  expect((await hidden.open().read()).diagnostics).toMatchObject([{ severity: "error" }]);
  expect(await setUp().open().read()).toEqual({ value: undefined, diagnostics: [] });
});

it.each([
  { isEncrypted: false, want: ["plain outputs", "snapshot", "plain state"] },
  { isEncrypted: true, want: ["{}", "snapshot"] },
])("uploads readable values only beside an unencrypted state (encrypted: $isEncrypted)", async (row) => {
  const { server, open } = setUp();
  await open().write(Buffer.from("snapshot"), { file: {}, isEncrypted: row.isEncrypted });
  expect(server.received).toEqual(row.want);
});

it.each([
  { upload: "succeeds", uploaded: {}, want: "unlocked" },
  { upload: "fails", uploaded: refusal(400), want: "failed" },
])("releases the lock only if the server's state is current: the upload $upload", async ({ uploaded, want }) => {
  const { server, open } = setUp({ uploaded });
  const store = open();
  const { id } = await store.locking.tryLock({ id: "1", info: "" });
  await store.write(Buffer.from("snapshot"), { file: {} });
  expect(await store.locking.unlock(id)).toMatchObject({ kind: want });
  expect(server.reason === undefined).toBe(want === "unlocked");
});

it("tells two runs of one user apart, and leaves the lock to the one that took it over", async () => {
  const { open } = setUp();
  const [first, second] = [open().locking, open().locking];
  const { id } = await first.tryLock({ id: "1", who: "me", info: "" });
  expect(await second.tryLock({ id: "2", who: "me", info: "" })).toMatchObject({ kind: "held" });
  expect(await second.unlock("o/other")).toMatchObject({ kind: "failed" });
  await second.unlock(id);
  await second.tryLock({ id: "2", who: "me", info: "" });
  expect(await first.confirm()).toBe("lost");
  await first.unlock(id);
  expect(await second.confirm()).toBe("held");
});

it("downloads only the versions that it has neither read nor uploaded", async () => {
  const versions = ["first"];
  const downloads = [];
  const version = (index) => ({ id: `sv-${index}`, attributes: { "hosted-state-download-url": String(index) } });
  const client = {
    resource: async (method) => version(method === "GET" ? versions.length - 1 : versions.length),
    async upload(_, body) {
      if (body.toString() === "refused") return refusal(400);
      versions.push(body.toString());
      return {};
    },
    async download(url) {
      downloads.push(versions[url]);
      return { body: Buffer.from(versions[url]) };
    },
  };
  const store = new TfeStateStore({ id: "ws-1", attributes: {} }, { client, context: { env: {} }, settings: {} });
  const read = async () => (await store.read()).value.toString();
  expect([await read(), await read()]).toEqual(["first", "first"]);
  await store.write(Buffer.from("ours"), { file: {} });
  expect(await read()).toBe("ours");
  expect(await store.write(Buffer.from("refused"), { file: {} })).toHaveLength(1);
  versions.push("theirs");
  expect([await read(), downloads]).toEqual(["theirs", ["first", "theirs"]]);
});
