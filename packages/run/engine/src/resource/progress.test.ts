import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { eventNotation, object } from "../../../../../tests/support/instance-to-apply.js";
import { withProgress } from "./progress.js";

beforeEach(() => {
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval", "performance"] });
  // At zero, a duration and a time would be the same number.
  vi.advanceTimersByTime(1000);
});

afterEach(() => {
  vi.useRealTimers();
});

const address = { module: [], resource: { mode: "managed", type: "test_object", name: "a" } };

function watch(action, before, work, deposedKey?) {
  const events = [];
  const instance = { address, block: { emit: (event) => events.push(event) } };
  return { events, done: withProgress(instance, { action, before: object(before) }, deposedKey, work) };
}

it("reports the start, every ten seconds, and the end", async () => {
  const outcome = { value: object("null"), failed: false };
  const work = async () => {
    vi.advanceTimersByTime(25_000);
    return outcome;
  };
  const { events, done } = watch("delete", "id=1", work, "0001");
  expect(await done).toBe(outcome);
  vi.advanceTimersByTime(60_000);
  const about = { address, action: "delete", deposedKey: "0001", id: { key: "id", value: "1" } };
  expect(events).toEqual([
    { kind: "applyStart", ...about },
    { kind: "applyProgress", elapsedMs: 10_000, ...about },
    { kind: "applyProgress", elapsedMs: 20_000, ...about },
    { kind: "applyDone", elapsedMs: 25_000, ...about },
  ]);
});

it("stops reporting if the work throws", async () => {
  const { events, done } = watch("create", "null", () => Promise.reject(new Error("broken")));
  await expect(done).rejects.toThrow("broken");
  vi.advanceTimersByTime(60_000);
  expect(events).toStrictEqual([{ kind: "applyStart", address, action: "create" }]);
});

it.each([
  ["create", "null", "id=2", false, ["applyStart create", "applyDone create 2"]],
  ["update", "id=1", "id=2", false, ["applyStart update 1", "applyDone update 2"]],
  ["update", "id=1", undefined, true, ["applyStart update 1", "applyFailed update 1"]],
  ["delete", "name=a", "null", false, ["applyStart delete a", "applyDone delete"]],
  [
    "update",
    "id=1:concealed",
    "id=1",
    false,
    ["applyStart update (sensitive value)", "applyDone update (sensitive value)"],
  ],
  ["create", "id=1:concealed", "id=2", false, ["applyStart create (sensitive value)", "applyDone create 2"]],
])("the ids in the events of a %s from %s to %s", async (action, before, after, failed, want) => {
  const { events, done } = watch(action, before, async () => ({ value: after && object(after), failed }));
  await done;
  expect(events.map(eventNotation)).toEqual(want);
});
