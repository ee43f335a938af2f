import { describe, expect, it } from "vitest";
import { abortedAfter, useFakeClock } from "../../../../../../tests/support/fake-clock.js";
import { newRun, otherLock, refuse } from "../../../../../../tests/support/locking-run.js";
import { MemoryStateServer } from "../../../../../../tests/support/memory-state-server.js";

useFakeClock();

const hour = 3600;
const ago = (seconds: number) => Date.now() - seconds * 1000;
const heartbeat = (age: number) => ({ version: 2, lockId: "other", time: ago(age), leaseMs: 60_000 });
const store = (server, json) => server.objects.set("heartbeat", Buffer.from(JSON.stringify(json)));
const beat = (server, age: number, more = {}) => store(server, { ...heartbeat(age), mayHaveBegun: false, ...more });

/** Another run took the lock two hours ago, with a lease of 60 s. Its heartbeat is `age` seconds old. */
function lockedServer(age?: number, lock = {}) {
  const server = new MemoryStateServer();
  const created = new Date(ago(2 * hour)).toISOString();
  server.lock = { ...otherLock, created, info: "landform run other, with a lease of 60s", ...lock };
  if (age !== undefined) beat(server, age);
  return server;
}

async function outcomeOf({ server, acquire }) {
  const { lock, seconds } = await acquire();
  if (lock !== undefined) expect(lock.id).toBe(server.lock.id);
  return `${lock === undefined ? "refused" : "taken over"} after ${seconds} s`;
}

/** Call `event` when the first unlock has taken effect. `answer` replaces its result. */
function afterUnlock({ locking }, event, answer?) {
  const { unlock } = locking;
  locking.unlock = async (id) => {
    locking.unlock = unlock;
    const result = await unlock(id);
    event();
    return answer?.() ?? result;
  };
}

describe("a holder that has stopped beating", () => {
  it.each([
    { rule: "keeps the lock for its whole lease", age: 60, want: "refused after 0 s" },
    { rule: "loses it once three more beats are seen to be missing", age: 61, want: "taken over after 15 s" },
    { rule: "loses it to a run that waits for the lease", age: 50, timeoutMs: 99_000, want: "taken over after 15 s" },
    {
      rule: "keeps it for a lease if its clock was ahead",
      age: -hour,
      timeoutMs: 99_000,
      want: "taken over after 63 s",
    },
    { rule: "is judged by its own lease", age: 2, leaseMs: 1200, want: "taken over after 0.3 s" },
  ])("$rule", async ({ age, timeoutMs = 0, leaseMs = 60_000, want }) => {
    const server = lockedServer();
    beat(server, age, { leaseMs });
    expect(await outcomeOf(newRun(server, { timeoutMs }))).toBe(want);
  });

  it("is named in one warning before the takeover, and in one after it", async () => {
    const { warnings, hold } = newRun(lockedServer(61));
    await hold();
    expect(warnings).toEqual([
      "The state lock seems abandoned: The state is locked by ann@laptop. The run that holds the lock was last seen 61s ago. It had not begun to change anything, so this run takes the lock over unless that run reports again within 15s.",
      "Took over an expired state lock: The run of ann@laptop that held the lock other stopped reporting that it is still running, and had not begun to change anything. So this run has released that lock, and continues.",
    ]);
  });

  it.each([
    { age: 20, want: "last seen 20s ago" },
    { age: -hour, want: "last seen 0s ago" },
  ])("is reported as $want while its lease lasts", async ({ age, want }) => {
    const { warnings, acquire } = newRun(lockedServer(age));
    expect([(await acquire()).errors[0].detail, warnings]).toEqual([expect.stringContaining(want), []]);
  });

  it("keeps the lock if the waiting run is interrupted", async () => {
    expect(await outcomeOf(newRun(lockedServer(61), { signal: abortedAfter(7000) }))).toBe("refused after 7 s");
  });

  it("gets its lock back if it announces a change just before the takeover", async () => {
    const run = newRun(lockedServer(61));
    const held = run.server.lock;
    const { unlock } = run.locking;
    run.locking.unlock = (id, options) => {
      expect(options).toEqual(id === "other" ? { isTakeover: true } : undefined);
      beat(run.server, 0, { mayHaveBegun: true });
      return unlock(id);
    };
    expect([await outcomeOf(run), run.server.lock]).toEqual(["refused after 15 s", held]);
  });

  it("gets its lock back if its heartbeat cannot be read again, and the lock is not free meanwhile", async () => {
    const run = newRun(lockedServer(61));
    const held = run.server.lock;
    const holdersAtRead = [];
    afterUnlock(run, () => {
      run.sideObjects.get = () => {
        holdersAtRead.push(run.server.lock?.operation);
        return refuse();
      };
    });
    const [{ detail }] = (await run.acquire()).errors;
    expect([run.server.lock, holdersAtRead]).toEqual([held, ["test"]]);
    expect(detail).toContain("Its heartbeat, which shows whether it is still running, could not be read: refused");
  });

  it("gets its lock back if it announces a change, and the answer to the unlock is lost", async () => {
    const run = newRun(lockedServer(61));
    const held = run.server.lock;
    afterUnlock(run, () => beat(run.server, 0, { mayHaveBegun: true }), refuse);
    expect([await outcomeOf(run), run.server.lock]).toEqual(["refused after 15 s", held]);
  });

  it("ends the wait for the lock if it has announced a change, and cannot get its lock back", async () => {
    const run = newRun(lockedServer(61), { timeoutMs: 99_000 });
    const { tryLock } = run.locking;
    run.locking.tryLock = (info) => (info.id === "other" ? refuse() : tryLock(info));
    afterUnlock(run, () => beat(run.server, 0, { mayHaveBegun: true }));
    const { errors, seconds } = await run.acquire();
    expect([errors[0].detail, seconds]).toEqual([expect.stringContaining("could not put it back: refused"), 15]);
  });

  it("loses the lock to only one of two waiting runs", async () => {
    const run = newRun(lockedServer(61));
    const { unlock } = run.locking;
    run.locking.unlock = (id) => {
      run.server.lock = { ...otherLock, id: "faster" };
      return unlock(id);
    };
    expect(await outcomeOf(run)).toBe("refused after 15 s");
    expect([run.server.lock.id, run.warnings]).toEqual(["faster", [expect.stringContaining("seems abandoned")]]);
  });
});

it.each([
  { clock: "is right", skew: 0, timeoutMs: 99_000, want: "refused after 99 s" },
  { clock: "is an hour behind", skew: hour, timeoutMs: 0, want: "refused after 5 s" },
  { clock: "is an hour behind", skew: hour, timeoutMs: 99_000, want: "refused after 99 s" },
])("a live holder whose clock $clock keeps the lock: $want", async ({ skew, timeoutMs, want }) => {
  const server = lockedServer(skew);
  setInterval(() => beat(server, skew), 5000);
  expect(await outcomeOf(newRun(server, { timeoutMs }))).toBe(want);
});

it("watches a new holder from the start, even if its heartbeat has the same time", async () => {
  const server = lockedServer(61);
  setTimeout(() => {
    server.lock = { ...server.lock, id: "next" };
    beat(server, 61 + 9, { lockId: "next" });
  }, 9000);
  expect(await outcomeOf(newRun(server))).toBe("taken over after 25 s");
});

describe("a holder that may have begun a change", () => {
  it.each([
    { age: 20, timeoutMs: 0, isSilent: false },
    { age: 20, timeoutMs: 200_000, isSilent: true },
    { age: hour, timeoutMs: 0, isSilent: true },
  ])("keeps the lock $age s after a heartbeat, and is called silent: $isSilent", async (row) => {
    const server = lockedServer();
    beat(server, row.age, { mayHaveBegun: true });
    const { acquire, warnings } = newRun(server, { timeoutMs: row.timeoutMs });
    const [{ detail }] = (await acquire()).errors;
    expect([server.lock.id, warnings, detail.includes("gone silent")]).toEqual(["other", [], row.isSilent]);
    expect(detail).toContain("force-unlock other");
  });

  it.each([
    { operation: "OperationTypeApply", want: "refused after 0 s" },
    { operation: "OperationTypePlan", want: "taken over after 15 s" },
  ])("is any run of release 0.10.0 but a plan: $operation is $want", async ({ operation, want }) => {
    const server = lockedServer(undefined, { operation, info: "landform run other, lease 60s" });
    store(server, { ...heartbeat(hour), version: 1 });
    expect(await outcomeOf(newRun(server))).toBe(want);
  });
});

describe("an old lock is never taken over", () => {
  async function expectPlainRefusal({ acquire, warnings }) {
    const { lock, errors, seconds } = await acquire();
    expect([lock, seconds, warnings]).toEqual([undefined, 0, []]);
    expect(errors[0].detail).toMatch(/(^|\n)Error message: locked\n(Lock Info:|\n)/);
  }

  it.each([
    ["is another tool's", { info: "" }],
    ["only quotes a lease", { info: "after landform run other, lease 60s" }],
  ])("if it %s", (_, lock) => expectPlainRefusal(newRun(lockedServer(hour, lock))));

  it.each([
    ["it has no heartbeat", ({ server }) => server.objects.clear()],
    ["the heartbeat is another lock's", ({ server }) => beat(server, hour, { lockId: "earlier" })],
    ["its lease has no length", ({ server }) => beat(server, hour, { leaseMs: 0 })],
    ["its heartbeat is of a later version", ({ server }) => beat(server, hour, { version: 3 })],
    ["its heartbeat is incomplete", ({ server }) => store(server, { version: 1 })],
    ["its heartbeat is no JSON", ({ server }) => server.objects.set("heartbeat", Buffer.from("{"))],
    ["its heartbeat cannot be read", ({ sideObjects }) => Object.assign(sideObjects, { get: refuse })],
    ["this run has no side objects", (run) => Object.assign(run.store, { sideObjects: undefined })],
    ["the state is a local file", (run) => Object.assign(run.store, { writesUnchanged: true })],
    [
      "the store does not name the holder",
      ({ locking }) => Object.assign(locking, { tryLock: async () => ({ kind: "held", message: "locked" }) }),
    ],
  ])("if %s", (_, change) => {
    const run = newRun(lockedServer(hour));
    change(run);
    return expectPlainRefusal(run);
  });

  it("if leases are turned off", () => expectPlainRefusal(newRun(lockedServer(hour), { leaseMs: 0 })));
});
