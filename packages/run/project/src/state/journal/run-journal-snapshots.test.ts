import { readCarriedJournal, snapshotDigest } from "@landform/state";
import { describe, expect, it, vi } from "vitest";
import { pass, startApply } from "../../../../../../tests/support/journaled-apply.js";

const local = { store: { writesUnchanged: true, sideObjects: undefined }, target: {} };
const inSnapshots = { store: { sideObjects: undefined } };
const off = { settings: { remoteJournal: "off" } };
const outage = { severity: "error", summary: "Failed to save state", detail: "" };
const creates = (names: string) => Array.from(names, (name) => `create ${name}`).join(", ");

describe("an intermediate snapshot", () => {
  it("names its run, and how much of the journal it reflects", async () => {
    const { play, snapshot, carried, batches, manager } = await startApply();
    await play("create a, a=1, end a");
    await snapshot();
    const [[start]] = batches();
    const digest = snapshotDigest(manager.stored);
    expect(carried().run).toEqual({ id: start.run, digest, position: 2, batches: 2, running: [], next: [] });
  });

  it("follows the batch that it reflects, and then replaces all earlier ones", async () => {
    const { play, snapshot, faults, left } = await startApply({ planned: creates("abc") });
    await play("create a, create b, a=1, end a");
    faults.sideDelayMs = 50;
    await snapshot();
    await pass(200);
    expect(left()).toEqual({ batches: "create a, create b, a=1, end a, saving 4", running: "create b" });
  });

  it("replaces no batch if it fails", async () => {
    const { play, snapshot, faults, left } = await startApply();
    await play("create a, a=1");
    faults.writeErrors = [outage];
    await snapshot();
    expect(left()).toEqual({ batches: "create a | create a, a=1, saving 4" });
  });

  it.each([
    ["a replacement that has no new object yet", "replace old, old/1=0", "replace old"],
    ["a replacement with its new object as a create", "replace old, old/1=0, old=1", "create old"],
    ["an update with its result", "update old, old=0+new", "update old"],
    ["the deletion of a deposed object", "update old, delete old/1, end old", "delete old/1"],
  ])("names %s", async (_, calls, running) => {
    const { play, snapshot, left } = await startApply(inSnapshots);
    await play(calls);
    await snapshot();
    expect(left()).toEqual({ running });
  });

  it.each([
    ["follows the end of a call if it carries the journal", inSnapshots, 5],
    ["does not follow the end of a call that a batch has", {}, 3],
  ])("%s", async (_, options, want) => {
    const { play, serial } = await startApply({ ...options, isLocked: false });
    await play("create a, end a");
    await pass(30_000);
    expect(serial()).toBe(want);
  });
});

describe("a snapshot that carries the journal announces", () => {
  const planned = creates("abcdefghijk");

  it.each([
    ["a few calls", { settings: { snapshotIntervalMs: 2001 } }, "bcde"],
    ["more calls with more parallelism", { settings: { snapshotIntervalMs: 2001 }, parallelism: 2 }, "bcdefghi"],
    ["a few calls if snapshots are ten seconds apart", { settings: { snapshotIntervalMs: 10_000 } }, "bcde"],
    ["all calls if snapshots are rarer", { settings: { snapshotIntervalMs: 10_001 } }, "bcdefghijk"],
  ])("%s, which then start without another", async (_, options, next) => {
    const { play, serial, journal } = await startApply({ ...inSnapshots, planned, ...options });
    expect(await play("create a")).toEqual({ running: "create a", next: creates(next) });
    await play("create b");
    expect([serial(), journal.halted.aborted]).toEqual([4, false]);
  });

  it("by default, three creates for each call that has ended since the last one", async () => {
    const { play, serial } = await startApply({ ...inSnapshots, planned, parallelism: 2 });
    expect(await play("create a")).toEqual({ running: "create a" });
    expect(await play("end a, create b")).toEqual({ running: "create b", next: creates("cde") });
    await play("create c");
    expect(serial()).toBe(5);
  });

  it("updates and deletions, although no call has ended", async () => {
    const { play } = await startApply({ ...inSnapshots, planned: "create a, create b, update c, delete d" });
    expect(await play("create a")).toEqual({ running: "create a", next: "update c, delete d" });
  });

  it("nothing before the first call", async () => {
    const { snapshot, left } = await startApply({ ...inSnapshots, planned, settings: { snapshotIntervalMs: 20_000 } });
    await snapshot();
    expect(left()).toEqual({});
  });

  it("nothing when no call has started for long", async () => {
    const { play, snapshot, left } = await startApply({ ...inSnapshots, planned });
    await play("create a");
    await pass(11_000);
    await snapshot();
    expect(left()).toEqual({ running: "create a" });
  });

  it("no create once the apply only waits for slow calls, without a change that calls for a snapshot", async () => {
    const { play, left, serial } = await startApply({ ...inSnapshots, planned });
    expect(await play("create a, end a, create b")).toEqual({ running: "create b", next: creates("cde") });
    await pass(5000);
    expect(left()).toEqual({ running: "create b" });
    await pass(30_000);
    expect(serial()).toBe(6);
    expect(await play("end b, create c")).toEqual({ running: "create c", next: creates("def") });
  });

  it.each([
    ["succeeds", undefined, false],
    ["fails", [outage], true],
  ])("a call that starts during its write, which %s", async (_, writeErrors, isHalted) => {
    const apply = await startApply({ ...inSnapshots, planned, isLocked: false });
    await apply.play("create a, end a");
    Object.assign(apply.faults, { writeDelayMs: 500, writeErrors });
    await pass(2100);
    await apply.play("create b");
    expect([apply.serial(), apply.journal.halted.aborted]).toEqual([isHalted ? 4 : 5, isHalted]);
  });

  it("nothing that may start after a write has failed", async () => {
    const { play, snapshot, faults, journal } = await startApply({ ...inSnapshots, planned, isLocked: false });
    await play("create a, end a, create b, end b");
    faults.writeErrors = [outage];
    await snapshot();
    await play("create c");
    expect(journal.haltCause).toEqual([outage]);
  });
});

describe("the final snapshot", () => {
  it.each([
    ["a local file", local],
    ["batches", { target: {} }],
    ["snapshots", inSnapshots],
  ])("ends a journal in %s", async (_, options) => {
    const { play, save, faults, carried } = await startApply(options);
    await play("create a, a=1, end a");
    faults.sideDelayMs = 50;
    expect([await save(), carried()]).toEqual([{}, undefined]);
  });

  it.each([
    ["a local file", local, { file: "create a, saving 4, saved 4" }],
    ["batches", {}, { batches: "create a, saving 4", running: "create a" }],
    ["snapshots, which announce no more", inSnapshots, { running: "create a" }],
  ])("keeps a call that is still running in %s", async (_, options, want) => {
    const { play, save } = await startApply({
      ...options,
      planned: creates("ab"),
      prior: "old=0+new",
    });
    await play("create a");
    expect(await save()).toEqual(want);
  });

  it("keeps the journal if it fails", async () => {
    const { play, save, faults } = await startApply(local);
    await play("create a, a=1, end a");
    faults.writeErrors = [outage];
    expect(await save()).toEqual({ file: "create a, a=1, end a, saving 4" });
  });

  it("keeps the journal if a result arrives while it is written", async () => {
    const { play, save } = await startApply(local);
    await play("create a, a=1, end a");
    expect((await save("b=2")).file).toBe("create a, a=1, end a, b=2, saving 4, saved 4");
  });

  it("writes no batch if no call was made", async () => {
    const { save, server, carried } = await startApply({ prior: "new=0" });
    const put = vi.spyOn(server.objects, "set");
    expect([await save(), carried()]).toEqual([{}, undefined]);
    expect(put).not.toHaveBeenCalled();
  });

  it("shows that batches which could not be deleted are outdated", async () => {
    const { play, save, server, carried } = await startApply();
    await play("create a");
    server.sideFailure = "denied";
    await play("a=1, end a, create b, b=2, end b");
    expect([await save(), carried().run]).toMatchObject([{ batches: "create a" }, { position: 4, running: [] }]);
  });

  it("carries nothing if batches never worked", async () => {
    const { play, save, carried } = await startApply({ server: { deniesDelete: true } });
    await play("create a, a=1, end a");
    expect([await save(), carried()]).toEqual([{}, undefined]);
  });

  it("carries no run if the remote journal is off", async () => {
    const { play, save, carried } = await startApply(off);
    await play("create a, a=1");
    expect([await save(), carried()]).toEqual([{}, undefined]);
  });
});

describe("where requests are scarce", () => {
  const store = { sideObjects: undefined, isRateLimited: true, writesConditionally: false };
  const declined = { settings: { remoteJournal: "off", leaseMs: 0, isDeclined: true } };

  it.each([
    { situation: "on a server that limits them", options: { store }, checks: 0 },
    { situation: "there, without a lock", options: { store, isLocked: false }, checks: 0 },
    { situation: "there, without a remote journal", options: { store, ...off }, checks: 1 },
    { situation: "with recovery = false", options: declined, checks: 1 },
    { situation: "elsewhere", options: inSnapshots, checks: 6 },
  ])("six changes make $checks checks of their own $situation", async ({ options, checks }) => {
    const apply = await startApply({ ...options, planned: creates("abcdef") });
    const spies = [vi.spyOn(apply.store.locking, "holder"), vi.spyOn(apply.manager, "checkUnchanged")];
    for (const name of "abcdef") {
      await apply.play(`create ${name}, ${name}=1, end ${name}`);
      await pass(300);
    }
    expect(spies.flatMap((spy) => spy.mock.calls)).toHaveLength(checks);
  });

  it("starts no change if the lock was lost while the plan waited", async () => {
    const { play, server, journal } = await startApply(declined);
    server.lock = undefined;
    await play("create a");
    expect(journal.haltCause).toMatchObject([{ summary: "State lock lost" }]);
  });

  it.each([
    { suspendedMs: 50_000, snapshots: 0 },
    { suspendedMs: 61_000, snapshots: 1 },
  ])("lets a change wait for $snapshots snapshots after a suspension of $suspendedMs ms", async (row) => {
    const { play, serial } = await startApply({ store, planned: "create a, update b" });
    await play("create a");
    const before = serial();
    vi.setSystemTime(Date.now() + row.suspendedMs);
    await play("update b");
    expect(serial() - before).toBe(row.snapshots);
  });
});

it("reads a snapshot with the heartbeat that releases up to 0.10.0 stored", () => {
  const run = { id: "a", position: 0, batches: 0, running: [], next: [] };
  const heartbeat = { lockId: "b", time: 1, leaseMs: 60_000 };
  const snapshot = JSON.stringify({ landform_journal: { version: 1, run: { ...run, heartbeat }, unresolved: [] } });
  expect(readCarriedJournal(Buffer.from(snapshot))).toEqual({ run });
});
