import { silentLog } from "@landform/diagnostics";
import { dialects } from "@landform/dialect";
import { expect, it, onTestFinished } from "vitest";
import { startJsonService } from "../../../../../tests/kit/servers/loopback.mjs";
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

it.each([401, 403, 500])("does not take the status %i for a missing state", async (status) => {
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
