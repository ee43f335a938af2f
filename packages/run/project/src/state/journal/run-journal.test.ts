import { readdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { followsJournal, formatJournalRecord, snapshotDigest, stateConflict } from "@landform/state";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { placeOf, provider, recordOf, stateOf } from "../../../../../../tests/support/journal-notation.js";
import { finish, pass, startApply } from "../../../../../../tests/support/journaled-apply.js";
import { lockLost } from "../lock/held-lock.js";
import { JournalWriter } from "./journal-text.js";

const local = { store: { writesUnchanged: true, sideObjects: undefined }, target: {} };
const inSnapshots = { store: { sideObjects: undefined } };
const off = { settings: { remoteJournal: "off" } };
const noSnapshots = { store: { snapshotIntervalMs: Number.POSITIVE_INFINITY } };
const unwritableFile = { files: { blocked: "" }, target: { file: "blocked/journal" } };
const outage = { severity: "error", summary: "Failed to save state", detail: "" };
const warning = { severity: "warning", summary: "Slow backend", detail: "" };
const create = (name) => ({ ...placeOf(name), action: "create" });

describe("a change starts only once it is on record", () => {
  it.each([
    ["in the file of a local state", local, { file: "create a" }],
    ["in a batch and the file of a remote state", { target: {} }, { file: "create a", batches: "create a" }],
    ["in a snapshot if there are no side objects", inSnapshots, { running: "create a" }],
    ["in a snapshot if the user asks for that", { settings: { remoteJournal: "snapshots" } }, { running: "create a" }],
    ["in a snapshot if batches are denied", { server: { deniesDelete: true } }, { running: "create a" }],
    ["in a local snapshot if the file cannot be written", { ...local, ...unwritableFile }, { running: "create a" }],
    ["in the file alone if the remote journal is off", { ...off, target: {} }, { file: "create a" }],
    ["in the file alone if the server wants no snapshots", { ...noSnapshots, target: {} }, { file: "create a" }],
    ["after the plan's moves, in the file", { ...local, prior: "new=0" }, { file: "gone old, new=0, create a" }],
    ["after the plan's moves, in a batch", { prior: "new=0" }, { batches: "gone old, new=0, create a" }],
  ])("%s", async (_, options, want) => {
    const { faults, play, journal } = await startApply(options);
    Object.assign(faults, { sideDelayMs: 50, writeDelayMs: 50 });
    expect(await play("create a")).toEqual(want);
    expect([journal.halted.aborted, journal.haltCause, journal.isPartial]).toEqual([false, [], false]);
  });

  it("which takes no waiting with a local state", async () => {
    const { journal, left } = await startApply(local);
    expect([journal.begin(create("a")), left()]).toEqual([undefined, { file: "create a" }]);
  });
});

describe("the records", () => {
  it("name deposed objects by their keys, and have no end without a beginning", async () => {
    const { play, journal, left } = await startApply(local);
    const calls = "replace old, old/1=0, old=1, end old, delete old/1, gone old/1, end old/1";
    await play(`end skipped, ${calls}`);
    await journal.close();
    expect(left()).toEqual({ file: calls });
  });

  it("name the instance of the provider", async () => {
    const { journal, fileRecords } = await startApply(local);
    const config = { ...provider.config, alias: "by_region" };
    journal.change({ ...recordOf("a=1"), provider: config, providerKey: "eu" });
    await journal.close();
    expect(fileRecords()[1].provider).toEqual({ config, key: "eu" });
  });

  it.each([
    ["and the run, if the journal travels", {}, expect.stringMatching(/^[0-9a-f]{16}$/)],
    ["and no run otherwise", off, undefined],
  ])("start with the snapshot, the process, the backend, %s", async (_, options, run) => {
    const { play, journal, fileRecords, manager, batches } = await startApply({ ...options, target: { backend: "b" } });
    await play("create a");
    await journal.close();
    const digest = snapshotDigest(manager.stored);
    const [start] = fileRecords();
    expect(start).toEqual({ kind: "start", lineage: "l", serial: 3, digest, pid: process.pid, backend: "b", run });
    expect(batches()[0]?.[0].run).toBe(start.run);
  });

  it("start with the writer's note, in the file and in the batches", async () => {
    const { play, journal, fileRecords, batches } = await startApply({ note: "by ann", target: {} });
    await play("create a");
    await journal.close();
    expect([fileRecords()[0].note, batches()[0][0].note]).toEqual(["by ann", "by ann"]);
  });

  it.each([
    ["create a, a=1, end a, update old", false],
    ["delete old", true],
    ["gone old", true],
  ])("of %s report a removal: %s", async (calls, want) => {
    const onRemoval = vi.fn();
    const { play, journal } = await startApply({ ...local, onRemoval });
    await play(calls);
    await journal.close();
    expect(onRemoval.mock.calls.length > 0).toBe(want);
  });

  it("in each batch repeat the running calls, and count all but ends", async () => {
    const { play, batches } = await startApply({ prior: "new=0" });
    expect(await play("create a, a=1, end a, create b, create c")).toEqual({
      batches: "gone old, new=0, create a | create a, a=1, end a, create b | create b, create c",
    });
    expect(batches().map(([start]) => start.position)).toEqual([3, 5, 6]);
  });

  it.each([
    ["is stored", undefined, "create a, a=1, saving 4, saved 4"],
    ["fails", [outage], "create a, a=1, saving 4"],
  ])("in the file show a snapshot that %s, so that a later run recognizes it", async (_, writeErrors, file) => {
    const { play, faults, snapshot, left, journal, fileRecords, manager } = await startApply(local);
    await play("create a, a=1");
    faults.writeErrors = writeErrors;
    await snapshot();
    await journal.close();
    expect([left(), followsJournal(fileRecords(), manager.stored)]).toEqual([{ file }, true]);
  });

  it("in the file show no snapshot that was not needed", async () => {
    const { play, snapshot, left, journal } = await startApply({ ...off, target: {} });
    await play("create a");
    await snapshot();
    await play("a=1");
    await journal.close();
    expect(left()).toEqual({ file: "create a, a=1" });
  });

  it("replace an older journal file, but set that of another backend aside", async () => {
    const startOf = (backend) =>
      formatJournalRecord({ kind: "start", lineage: "l", serial: 1, pid: process.pid, backend });
    const files = { journal: startOf("former"), other: startOf("b") };
    const { play, journal, directory } = await startApply({ ...local, files, target: { backend: "b" } });
    await play("create a");
    await journal.close();
    expect(readdirSync(directory).sort()).toEqual(["journal", expect.stringMatching(/^journal\.\w+\.pending$/)]);
  });
});

describe("the first change of a state that does not exist", () => {
  it.each([
    ["a local state", local],
    ["a remote state with batches", {}],
    ["a remote state whose journal is only in a file", { ...off, target: {} }],
  ])("waits for an empty snapshot of %s, which the journal continues", async (_, options) => {
    const { journal, faults, serial, fileRecords, batches, manager } = await startApply({ ...options, stored: null });
    faults.writeDelayMs = 50;
    const starts = ["a", "b"].map((name) => Promise.resolve(journal.begin(create(name))).then(serial));
    expect(await finish(Promise.all(starts))).toEqual([0, 0]);
    expect(followsJournal(batches()[0] ?? fileRecords(), manager.stored)).toBe(true);
  });

  it("leaves batches that fit no other snapshot with that serial", async () => {
    const { play, batches, manager } = await startApply({ stored: null });
    await play("create a");
    expect(followsJournal(batches()[0], { ...manager.stored, state: stateOf("b=2") })).toBe(false);
  });

  it.each([
    ["side objects cannot outlive the state", { endWithState: true }],
    ["the remote journal and the lease are off", { settings: { remoteJournal: "off", leaseMs: 0 }, target: {} }],
    ["there is no journal", { ...local, target: undefined }],
    ["the state goes to a pipe", { ...local, target: { isStream: true } }],
  ])("needs no snapshot if %s", async (_, options) => {
    const { play, journal, server } = await startApply({ ...options, stored: null });
    await play("create a");
    await journal.close();
    expect([server.state, journal.halted.aborted]).toEqual([undefined, false]);
  });
});

describe("the apply halts", () => {
  it.each([
    ["in batches", {}],
    ["in snapshots", inSnapshots],
    ["off", off],
  ])("when the lock is lost and the journal is %s", async (_, options) => {
    const { play, journal, server } = await startApply(options);
    server.lock = undefined;
    await play("create a");
    expect([journal.halted.aborted, journal.haltCause]).toEqual([true, [lockLost]]);
  });

  it("when a change cannot be recorded, and keeps that first cause", async () => {
    const { play, journal, faults, server } = await startApply(inSnapshots);
    faults.writeErrors = [outage];
    await play("create a");
    server.lock = undefined;
    await play("create b");
    expect([journal.halted.aborted, journal.haltCause]).toEqual([true, [outage]]);
  });

  it.each([
    ["when a snapshot meets another run's", [warning, stateConflict("the state")], true],
    ["when a snapshot finds the lock lost", [warning, lockLost], true],
    ["but not for an outage that only a snapshot meets", [outage], false],
  ])("%s", async (_, errors, halts) => {
    const { play, journal, faults, snapshot } = await startApply({ isLocked: false });
    await play("a=1");
    faults.writeErrors = errors;
    await snapshot();
    expect([journal.halted.aborted, journal.haltCause]).toEqual([halts, halts ? errors : []]);
  });

  it.each([
    ["the final snapshot is being written", ({ snapshots, manager }) => snapshots.writeFinal(manager.state)],
    ["the journal is closed", ({ journal }) => journal.close()],
  ])("before a change that comes when %s", async (_, end) => {
    const apply = await startApply(local);
    const ending = end(apply);
    void apply.journal.begin(create("a"));
    expect([apply.journal.halted.aborted, apply.journal.haltCause, apply.left()]).toEqual([true, [], {}]);
    await finish(ending);
  });

  it.each([
    ["a batch", {}, ({ journal }) => journal.close()],
    ["a snapshot", inSnapshots, ({ snapshots }) => snapshots.stop()],
  ])("before a change that still waits for %s when the run ends", async (_, options, end) => {
    const apply = await startApply(options);
    await finish(Promise.all([apply.journal.begin(create("a")), end(apply)]));
    expect([apply.journal.halted.aborted, apply.journal.haltCause]).toEqual([true, []]);
  });
});

describe("a journal that fails", () => {
  const fallback =
    "The apply continues more slowly: from here on, each change starts only once the state itself records it.";
  const failure = (consequence) => ({
    severity: "warning",
    summary: "Failed to write the journal",
    detail: expect.stringContaining(consequence),
    extra: { kind: "journalFailure" },
  });

  it.each([
    ["the file of a local state", local, fallback],
    ["the file beside batches", {}, "The journal in the backend is not affected."],
    ["the file where the server wants no snapshots", noSnapshots, "do not kill this run"],
  ])("is reported with its consequence if it is %s", async (_, options, consequence) => {
    const { play, notices } = await startApply({ ...options, ...unwritableFile });
    await play("create a");
    expect(notices).toEqual([failure(consequence)]);
  });

  it.each([
    ["with a warning, in an outage", "failed", [failure(fallback)]],
    ["quietly, if batches are denied", "denied", []],
  ])("gives way to a snapshot with the result at once, %s", async (_, sideFailure, want) => {
    const { play, server, notices, carried } = await startApply();
    await play("create a");
    server.sideFailure = sideFailure;
    await play("a=1");
    // The batch is due, and then the snapshot.
    await pass(300);
    await pass(10);
    expect([notices, carried().run]).toMatchObject([want, { position: 2, batches: 2 }]);
  });

  it("is not reported once the run has ended", async () => {
    const { play, server, notices, save } = await startApply();
    await play("create a, a=1, end a");
    server.sideFailure = "failed";
    await save();
    expect(notices).toEqual([]);
  });

  it("does not give way to snapshots that the server has forbidden meanwhile", async () => {
    const { play, server, store, serial, journal } = await startApply();
    server.sideFailure = "denied";
    store.snapshotIntervalMs = Number.POSITIVE_INFINITY;
    await play("create a");
    expect([serial(), journal.halted.aborted]).toEqual([3, false]);
  });

  it("leaves no file that ends early once a later change starts", async () => {
    const { play, journal, left } = await startApply(local);
    await play("create a");
    const format = vi.spyOn(JournalWriter.prototype, "format").mockImplementation(() => {
      throw new Error("the disk is full");
    });
    onTestFinished(() => format.mockRestore());
    await play("a=1, end a");
    expect([journal.isPartial, left()]).toEqual([true, { file: "create a" }]);
    await play("create b");
    expect(left()).toEqual({ running: "create b" });
  });
});

describe("a closed journal", () => {
  it("has stored its last results, and stores no later ones", async () => {
    const { play, journal, left } = await startApply({ target: {} });
    await play("create a, create b, a=1, end a");
    await finish(journal.close());
    const closed = left();
    expect(closed).toEqual({
      file: "create a, create b, a=1, end a",
      batches: "create a | create a, create b | create a, create b, a=1, end a",
    });
    await play("b=2");
    await pass(300);
    await pass(10);
    expect(left()).toEqual(closed);
  });

  it("leaves the journal file of a later run alone", async () => {
    const { play, journal, directory } = await startApply(local);
    await journal.close();
    writeFileSync(path.join(directory, "other"), "");
    await play("a=1");
    expect(readdirSync(directory)).toEqual(["other"]);
  });
});
