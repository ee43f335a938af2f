import { expect, it } from "vitest";
import { encodeHeartbeat } from "../state/lock/lock-heartbeat.js";
import { readLock } from "./read-lock.js";
import { failure, freeze, lockingOf, run } from "./testdata/memory-lock.mjs";

const lockOf = async (holder, sideObjects?) =>
  (await readLock({ store: { locking: lockingOf(holder), sideObjects } })).value;

it.each([
  ["disabled", undefined],
  ["unknown", { ...lockingOf(run), holder: undefined }],
  ["unlocked", lockingOf()],
])("finds that a lock is %s", async (kind, locking) => {
  expect(await readLock({ store: { locking } })).toEqual({ value: { kind }, diagnostics: [] });
});

it("does not take a lock that it cannot read for a free one", async () => {
  expect(await readLock({ store: { locking: { holder: async () => failure } } })).toEqual({
    value: undefined,
    diagnostics: [{ severity: "error", summary: "Failed to read the state lock", detail: "no answer" }],
  });
});

it.each([
  [
    { ...run, info: "actor=bo" },
    { kind: "locked", operation: "apply", job: { actor: "bo" } },
  ],
  [freeze, { kind: "frozen", operation: "freeze", job: {}, reason: "earlier" }],
])("describes the holder of a lock: case %#", async (holder, facts) => {
  const { id, who, info, created } = holder;
  expect(await readLock({ store: { locking: lockingOf(holder) } })).toEqual({
    value: { id, who, info, created: new Date(created), ...facts },
    diagnostics: [],
  });
});

it.each(["0001-01-01T00:00:00Z", ""])("has no time for a lock that was created at %j", async (created) => {
  expect((await lockOf({ ...run, created })).created).toBeUndefined();
});

const heartbeat = { kind: "done", value: encodeHeartbeat({ lockId: run.id, time: 5000, leaseMs: 60_000 }) };

it.each([
  ["a heartbeat", "landform run r1", heartbeat, new Date(5000)],
  ["a heartbeat that cannot be read", "landform run r1", failure, "unknown"],
  ["no side objects", "landform run r1", undefined, "unknown"],
  ["no lease", "", heartbeat, undefined],
])("gives the last sign of life of a run with %s", async (_, info, stored, want) => {
  expect((await lockOf({ ...run, info }, stored && { get: async () => stored })).lastHeartbeat).toEqual(want);
});
