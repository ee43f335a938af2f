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

const failure = { severity: "error", summary: "Failed to save state", detail: "" };

describe("acquire", () => {
  it("succeeds without a lock if the store has no locks", async () => {
    const run = newRun();
    run.store.locking = undefined;
    expect(await run.acquire()).toEqual({ lock: undefined, errors: [], seconds: 0 });
  });

  it("keeps a second run out, and leaves nothing behind", async () => {
    const { server, hold } = newRun();
    const lock = await hold();
    await pass(120);
    expect(await newRun(server).acquire()).toMatchObject({ lock: undefined, errors: [{ extra: { id: lock.id } }] });
    expect(await lock.release()).toEqual([]);
    expect([server.lock, server.objects.size, vi.getTimerCount()]).toEqual([undefined, 0, 0]);
  });

  it.each([
    { kind: "failed", message: "connection reset" },
    { kind: "held", message: "the repeated request found a lock" },
  ])("recognizes its own lock after a lost answer, however late: $message", async (answer) => {
    const { server, locking, warnings, hold } = newRun();
    vi.spyOn(locking, "tryLock").mockImplementationOnce(async (info) => {
      server.lock = info;
      await sleep(120);
      return { ...answer, holder: info };
    });
    const lock = await hold();
    expect([lock.id, warnings]).toEqual([server.lock.id, []]);
  });
});

describe("confirm", () => {
  it.each([
    ["held", "the store names this run's lock", () => {}],
    ["lost", "the store names another run's lock", ({ server }) => Object.assign(server, { lock: otherLock })],
    ["lost", "the lock was forced open", ({ server }) => Object.assign(server, { lock: undefined })],
    ["unknown", "the store does not answer", ({ locking }) => Object.assign(locking, { holder: refuse })],
    ["unknown", "the store cannot be asked", ({ locking }) => Object.assign(locking, { holder: undefined })],
    ["lost", "the store's own check says so", ({ locking }) => Object.assign(locking, { confirm: async () => "lost" })],
  ])("says %s if %s", async (want, _, change) => {
    const run = newRun();
    const lock = await run.hold();
    change(run);
    expect(await lock.confirm()).toBe(want);
  });

  it("takes a loss as final, even if an older answer arrives after it", async () => {
    const { server, locking, hold } = newRun();
    const lock = await hold();
    const own = server.lock;
    delayAnswer(locking, "holder", 1);
    const slow = lock.confirm();
    server.lock = otherLock;
    expect(await lock.confirm()).toBe("lost");
    server.lock = own;
    expect([(await timed(slow)).result, await lock.confirm()]).toEqual(["lost", "lost"]);
  });

  it("says lost after the release, even if the store cannot be asked", async () => {
    const { locking, hold } = newRun();
    locking.holder = undefined;
    const lock = await hold();
    await lock.release();
    expect(await lock.confirm()).toBe("lost");
  });
});

describe("release", () => {
  it("leaves the new holder's lock and heartbeat alone after a loss, and reports nothing", async () => {
    const { server, hold } = newRun();
    const lost = await hold();
    server.lock = undefined;
    const next = await newRun(server).hold();
    const heartbeat = new Map(server.objects);
    await lost.confirm();
    expect(await lost.release()).toEqual([]);
    expect([server.lock.id, server.objects]).toEqual([next.id, heartbeat]);
  });

  it("lets the store close its connection after a loss", async () => {
    const { server, locking, hold } = newRun();
    const lock = await hold();
    const unlock = vi.spyOn(locking, "unlock");
    server.lock = otherLock;
    await lock.confirm();
    await lock.release();
    expect(unlock).toHaveBeenCalledWith(lock.id);
  });

  it("reports a lock that stays behind", async () => {
    const { locking, hold } = newRun();
    const lock = await hold();
    locking.unlock = refuse;
    expect(await lock.release()).toMatchObject([{ summary: "Error releasing the state lock" }]);
  });

  it("does not release the next run's lock when it is called again", async () => {
    const run = newRun();
    const lock = await run.hold();
    loseRaceAfterUnlock(run);
    expect([await lock.release(), await lock.release(), run.server.lock]).toEqual([[], [], otherLock]);
  });

  it("waits for a write of the state", async () => {
    const { server, hold } = newRun();
    const lock = await hold();
    const write = lock.whileHeld(() => sleep(3).then(() => (server.lock ? [] : [failure])));
    expect(await timed(lock.release())).toEqual({ result: [], seconds: 3 });
    expect(await write).toEqual([]);
  });

  it.each([
    { step: "asks for the holder", service: "locking", request: "holder" },
    { step: "is on its way", service: "sideObjects", request: "put" },
  ])("waits for a heartbeat that $step, and none follows", async ({ service, request }) => {
    const run = newRun();
    const lock = await run.hold();
    delayRequest(run[service], request, 3);
    await pass(6);
    delayRequest(run.sideObjects, "put", 10);
    expect(await timed(lock.release())).toEqual({ result: [], seconds: 2 });
    expect([run.server.objects.size, vi.getTimerCount()]).toEqual([0, 0]);
  });

  it("releases the new lock if the old one is just being replaced", async () => {
    const { server, locking, hold } = newRun();
    const lock = await hold();
    delayRequest(locking, "tryLock", 2);
    void lock.giveUpLease("a problem");
    await pass(1);
    expect(await timed(lock.release())).toEqual({ result: [], seconds: 1 });
    expect(server.lock).toBeUndefined();
  });
});

describe("whileHeld", () => {
  it("neither writes nor confirms in the moment between the old lock and the new one", async () => {
    const { server, locking, hold } = newRun();
    const lock = await hold();
    delayRequest(locking, "tryLock", 2);
    void lock.giveUpLease("a problem");
    await pass(1);
    const holders = [];
    const write = async () => {
      holders.push(server.lock?.id);
      return [];
    };
    const { result } = await timed(Promise.all([lock.confirm(), lock.whileHeld(write)]));
    expect([result, holders]).toEqual([["held", []], [lock.id]]);
  });
});
