import { describe, expect, it, vi } from "vitest";
import { pass, sleep, timed, useFakeClock } from "../../../../../../tests/support/fake-clock.js";
import {
  delayAnswer,
  delayRequest,
  loseRaceAfterUnlock,
  newRun,
  otherLock,
  refuse,
} from "../../../../../../tests/support/locking-run.js";

useFakeClock();

const safeWithout = expect.stringContaining("its lock will not expire by itself");
const mayBeTakenOver = expect.stringContaining("another run may take it over");

const hasLease = (server) => server.lock.info !== "";
const heartbeatOn = (server) => JSON.parse(Buffer.from(server.objects.get("heartbeat")).toString());

/** The next heartbeats end in these ways, and the later ones are stored. */
function answerBeats({ sideObjects }, outcomes: readonly string[]): void {
  const { put } = sideObjects;
  const left = [...outcomes];
  sideObjects.put = async (...args) => {
    const kind = left.shift() ?? "done";
    if (kind === "stalls") await sleep(100);
    return kind === "done" || kind === "stalls" ? put(...args) : { kind, message: "refused" };
  };
}

describe("a lock with a lease", () => {
  it("names the lease, and stores a heartbeat twelve times in each", async () => {
    const { server, warnings, hold } = newRun();
    const started = Date.now();
    const lock = await hold();
    await pass(14);
    expect([server.lock.info, warnings]).toEqual([`landform run ${lock.id}, with a lease of 60s`, []]);
    expect(heartbeatOn(server)).toEqual({
      version: 2,
      lockId: lock.id,
      time: started + 10_000,
      leaseMs: 60_000,
      mayHaveBegun: false,
    });
  });

  it("stores no heartbeat once another run has the lock", async () => {
    const { server, hold } = newRun();
    await hold();
    Object.assign(server, { lock: otherLock, objects: new Map() });
    await pass(20);
    expect([server.objects.size, vi.getTimerCount()]).toEqual([0, 0]);
  });

  it.each([
    { beats: ["denied"], endsAfter: 5 },
    { beats: ["failed", "failed"], endsAfter: 10 },
    { beats: ["done", "failed", "failed"], endsAfter: 15 },
    { beats: ["stalls", "stalls"], endsAfter: 40 },
  ])("gives up the lease after $endsAfter s if its heartbeats are $beats", async ({ beats, endsAfter }) => {
    const run = newRun();
    const lock = await run.hold();
    answerBeats(run, beats);
    await pass(endsAfter - 1);
    expect(hasLease(run.server)).toBe(true);
    await pass(1);
    run.server.objects.clear();
    await pass(20);
    expect([hasLease(run.server), run.server.objects.size, run.warnings]).toEqual([false, 0, [safeWithout]]);
    expect(await lock.confirm()).toBe("held");
  });

  it.each([{ beats: ["failed"] }, { beats: ["stalls"] }, { beats: ["failed", "done", "failed"] }])(
    "keeps the lease if its heartbeats are $beats",
    async ({ beats }) => {
      const run = newRun();
      await run.hold();
      answerBeats(run, beats);
      await pass(60);
      expect([heartbeatOn(run.server).time, run.warnings]).toEqual([Date.now(), []]);
    },
  );
});

describe("a run whose first two heartbeats are not both stored", () => {
  it.each([
    { beats: ["failed"], warnings: [safeWithout] },
    { beats: ["done", "failed"], warnings: [safeWithout] },
    { beats: ["done", "denied"] },
    { beats: ["denied"], situation: "and an earlier run has left one", isLeft: true },
    { beats: ["denied"] },
    { beats: ["denied"], situation: "as is reading", sideFailure: "denied" },
  ])("locks without a lease, and warns unless they are denied: $beats $situation", async (row) => {
    const { beats, isLeft, sideFailure, warnings = [] } = row;
    const run = newRun();
    run.server.sideFailure = sideFailure;
    if (isLeft) run.server.objects.set("heartbeat", Buffer.from("{}"));
    answerBeats(run, beats);
    await run.hold();
    expect([hasLease(run.server), run.warnings]).toEqual([false, warnings]);
  });

  it.each([
    ["the lock with the lease stays", ({ locking }) => Object.assign(locking, { unlock: refuse }), "releasing"],
    ["another run gets in between", loseRaceAfterUnlock, "acquiring"],
  ])("fails if %s", async (_, change, step) => {
    const run = newRun();
    answerBeats(run, ["denied"]);
    change(run);
    expect(await run.acquire()).toMatchObject({
      lock: undefined,
      errors: [{ summary: `Error ${step} the state lock` }],
    });
  });
});

it.each([
  { backend: "has no side objects", store: { sideObjects: undefined } },
  { backend: "has leases turned off", leaseMs: 0 },
  { backend: "releases locks itself", locking: { endsWithConnection: true } },
])("stores no heartbeat if the backend $backend", async ({ store, locking, leaseMs = 60_000 }) => {
  const run = newRun(undefined, { leaseMs });
  Object.assign(run.store, store);
  Object.assign(run.locking, locking);
  const lock = await run.hold();
  expect([await lock.beginChanges(), hasLease(run.server), run.server.objects.size]).toEqual([[], false, 0]);
});

describe("beginChanges", () => {
  it("fails if the store cannot prepare its lock", async () => {
    const run = newRun();
    Object.assign(run.locking, { endsWithConnection: true, beginChanges: refuse });
    const lock = await run.hold();
    expect(await lock.beginChanges()).toMatchObject([{ summary: "Failed to keep the state lock" }]);
  });

  it("is in the heartbeat before it returns, also if an earlier one is on its way", async () => {
    const { server, sideObjects, hold } = newRun();
    const lock = await hold();
    delayRequest(sideObjects, "put", 3);
    await pass(6);
    expect([(await timed(lock.beginChanges())).result, heartbeatOn(server).mayHaveBegun]).toEqual([[], true]);
    await pass(3);
    expect(heartbeatOn(server).mayHaveBegun).toBe(true);
  });

  it("keeps the same lock if later heartbeats are refused", async () => {
    const run = newRun();
    const lock = await run.hold();
    const held = run.server.lock;
    await lock.beginChanges();
    answerBeats(run, ["denied", "failed", "failed"]);
    await pass(60);
    expect([run.server.lock, run.warnings]).toEqual([held, []]);
  });

  it.each([
    { lock: "is replaced", change: () => {}, errors: [], isLeased: false },
    {
      lock: "cannot be replaced",
      change: ({ locking }) => Object.assign(locking, { unlock: refuse }),
      errors: ["Failed to keep the state lock"],
      isLeased: true,
    },
    { lock: "goes to another run", change: loseRaceAfterUnlock, errors: ["State lock lost"], isLeased: false },
  ])("returns $errors if its heartbeat is refused and the lock $lock", async ({ change, errors, isLeased }) => {
    const run = newRun();
    const lock = await run.hold();
    answerBeats(run, ["denied"]);
    change(run);
    const { result } = await timed(lock.beginChanges());
    expect([result.map(({ summary }) => summary), hasLease(run.server)]).toEqual([errors, isLeased]);
  });

  it("fails if another run takes the lock over while its heartbeat is on its way", async () => {
    const { server, sideObjects, hold } = newRun();
    const lock = await hold();
    delayRequest(sideObjects, "put", 2);
    void sleep(1).then(() => Object.assign(server, { lock: otherLock }));
    expect((await timed(lock.beginChanges())).result).toMatchObject([{ summary: "State lock lost" }]);
  });
});

describe("giveUpLease", () => {
  it("replaces the lock once, however many ask for it", async () => {
    const { server, warnings, hold } = newRun();
    const lock = await hold();
    await timed(Promise.all([lock.giveUpLease("a problem"), lock.giveUpLease("another problem")]));
    expect([server.lock.id, hasLease(server), warnings]).toEqual([lock.id, false, [safeWithout]]);
  });

  it.each([
    ["a write of the state", (lock) => lock.whileHeld(() => sleep(3).then(() => []))],
    ["a confirmation", (lock) => lock.confirm()],
  ])("keeps the old lock until %s has ended", async (_, request) => {
    const { server, locking, hold } = newRun();
    const lock = await hold();
    const { holder } = locking;
    delayRequest(locking, "holder", 3);
    void request(lock);
    locking.holder = holder;
    void lock.giveUpLease("a problem");
    await pass(2);
    expect(hasLease(server)).toBe(true);
    await pass(1);
    expect(hasLease(server)).toBe(false);
  });

  it.each([
    { step: "confirmed", request: "holder" },
    { step: "released", request: "unlock" },
  ])("keeps a lock that cannot be $step, warns once, and says when it has succeeded", async ({ request }) => {
    const { server, locking, warnings, hold } = newRun();
    const lock = await hold();
    const broken = vi.spyOn(locking, request).mockImplementation(refuse);
    for (const problem of ["a problem", "another problem"]) {
      await lock.giveUpLease(problem);
      expect([hasLease(server), warnings]).toEqual([true, [mayBeTakenOver]]);
    }
    broken.mockRestore();
    await lock.giveUpLease("a problem");
    expect([hasLease(server), warnings]).toEqual([false, [mayBeTakenOver, safeWithout]]);
  });

  it("loses the lock to a run that gets in between, and never releases that run's lock", async () => {
    const run = newRun();
    const lock = await run.hold();
    const { id } = lock;
    loseRaceAfterUnlock(run);
    await lock.giveUpLease("a problem");
    expect([lock.id, await lock.confirm(), await lock.release()]).toEqual([id, "lost", []]);
    expect([run.server.lock, run.warnings]).toEqual([otherLock, []]);
  });

  it("takes no new lock after the run has ended", async () => {
    const { server, locking, warnings, hold } = newRun();
    const lock = await hold();
    delayAnswer(locking, "holder", 1);
    await timed(Promise.all([lock.giveUpLease("a problem"), lock.release()]));
    expect([server.lock, warnings]).toEqual([undefined, []]);
  });
});
