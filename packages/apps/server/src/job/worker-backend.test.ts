import { expect, it } from "vitest";
import { workerBackend } from "./worker-backend.js";

it.each([
  ["plan", ["1", "1", "1", "1", "2"]],
  ["apply", ["1", "1", "2", "3", "4"]],
  ["continue", ["1", "1", "2", "3", "4"]],
  ["recover", ["1", "1", "2", "3", "4"]],
])("fetches the state only as often as a job to %s needs it", async (action, expected) => {
  let fetches = 0;
  const channel = { request: async ({ kind }) => Buffer.from(kind === "readState" ? String(++fetches) : "") };
  const { value: store } = await workerBackend(channel, { action, workspace: "app", isUnlocked: false }).open("app");
  const read = async () => String((await store.read()).value);
  const seen = [await read(), await read()];
  await store.locking.tryLock({ id: "lock" });
  seen.push(await read(), await read());
  await store.write(Buffer.from("next"));
  expect([...seen, await read()]).toEqual(expected);
});
