import { describe, expect, it, vi } from "vitest";
import { pass, useFakeClock } from "../../../../../../tests/support/fake-clock.js";
import { delayAnswer, newRun, otherLock, refuse } from "../../../../../../tests/support/locking-run.js";
import { onlyOnce } from "./lock-check.js";

useFakeClock();

async function holding(options) {
  const run = newRun(undefined, options);
  return { ...run, lock: await run.hold() };
}

const confirm = ({ lock }) => lock.confirm();
const confirmAhead = ({ lock }) => lock.confirmAhead();
const write = ({ lock }) => lock.confirmForWrite();
const wait = (seconds) => () => pass(seconds);
const loseLock = ({ server }) => Object.assign(server, { lock: otherLock });
const hideLock = ({ locking }) => Object.assign(locking, { holder: refuse });

describe("a lock is just confirmed", () => {
  it.each([
    ["before any request", [], false],
    ["after an answer", [confirm], true],
    ["almost a second later", [confirm, wait(0.999)], true],
    ["a second later", [confirm, wait(1)], false],
    ["after the clock was set back", [confirm, () => vi.setSystemTime(Date.now() - 1)], false],
    ["after a later request without an answer", [confirm, hideLock, confirm], false],
    ["after its loss", [confirm, loseLock, confirm], false],
    ["after its release", [confirm, ({ lock }) => lock.release()], false],
  ])("%s: $2", async (_, events, want) => {
    const run = await holding();
    for (const event of events) await event(run);
    expect(run.lock.isJustConfirmed).toBe(want);
  });

  it("not by an answer that took a second", async () => {
    const { lock, locking } = await holding();
    delayAnswer(locking, "holder", 1);
    await Promise.all([lock.confirm(), pass(1)]);
    expect(lock.isJustConfirmed).toBe(false);
  });
});

describe("a write asks the store about the lock", () => {
  it.each([
    { when: "after no confirmation", events: [], asks: true },
    { when: "after a confirmation for something else", events: [confirm], asks: true },
    { when: "after one for this write", events: [confirmAhead], asks: false },
    { when: "a second after that", events: [confirmAhead, wait(1)], asks: true },
    { when: "if an earlier write has used it", events: [confirmAhead, write], asks: true },
    { when: "if the lock has no heartbeat", events: [confirmAhead], options: { leaseMs: 0 }, asks: true },
  ])("$when: $asks", async ({ events, options, asks }) => {
    const run = await holding(options);
    for (const event of events) await event(run);
    loseLock(run);
    expect(await write(run)).toBe(asks ? "lost" : "held");
  });
});

it("a check that runs only once gives every change its result", async () => {
  const check = vi.fn(async () => ["lost"]);
  const once = onlyOnce(check);
  expect([await once(), await once(), check.mock.calls.length]).toEqual([["lost"], ["lost"], 1]);
});
