import { setImmediate } from "node:timers/promises";
import { dialects } from "@landform/dialect";
import { StateManager } from "@landform/state";
import { expect, it, vi } from "vitest";
import { pass, useFakeClock } from "../../../../../../tests/support/fake-clock.js";
import { delayAnswer, newRun, otherLock, refuse } from "../../../../../../tests/support/locking-run.js";
import { createLockCheck } from "./lock-check.js";

useFakeClock();

/** `check` returns the kinds of the errors that would stop a change. */
async function applying({ isLocked }) {
  const run = newRun(undefined, { leaseMs: 0 });
  const manager = new StateManager(run.store, dialects.tofu);
  const checkLock = createLockCheck(isLocked ? await run.hold() : undefined, manager);
  return { ...run, check: async () => (await checkLock()).map(({ extra }) => extra.kind) };
}

const takeLock = ({ server }) => Object.assign(server, { lock: otherLock });
const hideLock = ({ locking }) => Object.assign(locking, { holder: refuse });
const writeState = ({ server }) => new StateManager(server.connect(), dialects.tofu).persist();

it.each([
  { situation: "the lock is held", want: [] },
  { situation: "another run has the lock", events: [takeLock], want: ["lockLost"] },
  { situation: "the lock cannot be confirmed", events: [hideLock], want: [] },
  { situation: "it cannot, and another run has written", events: [hideLock, writeState], want: ["stateConflict"] },
  { situation: "there is no lock", isLocked: false, want: [] },
  {
    situation: "there is none, and another run has written",
    isLocked: false,
    events: [writeState],
    want: ["stateConflict"],
  },
])("reports $want if $situation", async ({ isLocked = true, events = [], want }) => {
  const run = await applying({ isLocked });
  for (const event of events) await event(run);
  expect(await run.check()).toEqual(want);
});

it("does not download the state while the lock is held", async () => {
  const { store, check } = await applying({ isLocked: true });
  const read = vi.spyOn(store, "read");
  await check();
  expect(read).not.toHaveBeenCalled();
});

it("asks the server once for changes that start together, and anew for the next one", async () => {
  const run = await applying({ isLocked: true });
  const holder = vi.spyOn(run.locking, "holder");
  expect(await Promise.all([run.check(), run.check(), run.check()])).toEqual([[], [], []]);
  expect(holder).toHaveBeenCalledOnce();
  takeLock(run);
  expect(await run.check()).toEqual(["lockLost"]);
});

it.each([
  { checks: 4, seconds: 0, want: ["lockLost"] },
  { checks: 5, seconds: 0.999, want: [] },
  { checks: 5, seconds: 1, want: ["lockLost"] },
])("asks five times a second: $seconds s after $checks checks, a loss gives $want", async (row) => {
  const run = await applying({ isLocked: true });
  for (let count = 0; count < row.checks; count++) await run.check();
  takeLock(run);
  await pass(row.seconds);
  expect(await run.check()).toEqual(row.want);
});

it("stops every change after a loss, also those beyond the fifth in a second", async () => {
  const run = await applying({ isLocked: true });
  takeLock(run);
  for (let count = 0; count < 7; count++) expect(await run.check()).toEqual(["lockLost"]);
});

it.each([
  { readMs: 0, restMs: 250 },
  { readMs: 1000, restMs: 10_000 },
])("reads the state again $restMs ms after a read of $readMs ms", async ({ readMs, restMs }) => {
  const run = await applying({ isLocked: false });
  const { read } = run.store;
  vi.spyOn(run.store, "read").mockImplementationOnce(() => {
    vi.advanceTimersByTime(readMs);
    return read();
  });
  await run.check();
  await writeState(run);
  vi.advanceTimersByTime(restMs - 1);
  expect(await run.check()).toEqual([]);
  vi.advanceTimersByTime(1);
  expect(await run.check()).toEqual(["stateConflict"]);
});

it("lets a change wait for the read that is under way", async () => {
  const run = await applying({ isLocked: false });
  await writeState(run);
  delayAnswer(run.store, "read", 2);
  const first = run.check();
  await setImmediate();
  await pass(1);
  const second = run.check();
  await pass(1);
  expect([await first, await second]).toEqual([["stateConflict"], ["stateConflict"]]);
});
