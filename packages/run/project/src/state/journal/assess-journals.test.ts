import { replaceRecords, snapshotDigest, unknownCreatesIn, withUnknownCreates } from "@landform/state";
import { describe, expect, it } from "vitest";
import {
  formatRecords,
  formatState,
  recordsOf,
  snapshotOf,
  stateOf,
} from "../../../../../../tests/support/journal-notation.js";
import { assessJournals } from "./assess-journals.js";

/** Runs start from `base` unless they say otherwise. */
const base = snapshotOf(3, "old=0");
const later = snapshotOf(4, "old=0");
const from = (snapshot) => ({ serial: snapshot.serial, digest: snapshotDigest(snapshot) });
const start = { kind: "start", lineage: "l", ...from(base) };

function file(journal, { isCut = false, isSetAside = false, ...fields } = {}) {
  const own = { ...start, pid: 7, ...fields };
  return { file: "journal", start: own, records: [own, ...recordsOf(journal)], isCut, isSetAside };
}

function batch(index, position, journal, fields?) {
  return { index, start: { ...start, position, ...fields }, records: recordsOf(journal) };
}

const localRun = (journal, options?) => ({ id: undefined, local: file(journal, options) });
const remoteRun = (batches, local?) => ({ id: "r", stored: { batches, isDamaged: false }, local });
const damaged = (run) => ({ ...run, stored: { ...run.stored, isDamaged: true } });
const reminder = (journal, options?) => localRun(journal, { pid: undefined, digest: undefined, ...options });

/** A snapshot that the run "r" wrote. */
function written({ running, next, snapshot = later, ...fields }) {
  const open = { running: recordsOf(running), next: recordsOf(next) };
  const run = { id: "r", digest: snapshotDigest(snapshot), position: 0, batches: 0, ...open, ...fields };
  return { ...snapshot, journal: { run } };
}

/** A snapshot into which the first batch of the run "r" was recovered, with two records. */
function recovered(fields?) {
  const reflects = { position: 2, batches: 1, digest: snapshotDigest(later) };
  return { ...later, journal: { recovered: { run: "r", serial: 4, reflects, ...fields } } };
}

function managerOf(stored) {
  const { state = stateOf(""), lineage = "", journal } = stored ?? {};
  return { stored, exists: stored !== undefined, state, lineage, journal };
}

/** The parts of the assessment that are not empty. `roles` has one word for each run. */
function assess(stored, runs, trustsAbsence = false) {
  const found = assessJournals(runs, managerOf(stored), () => trustsAbsence);
  const { proven, pending, settled } = found;
  const lists = {
    proven: [proven?.remains],
    pending: pending.map(({ remains }) => remains),
    settled,
    reminder: [found.reminder],
  };
  const parts = {
    roles: runs.flatMap((run) => Object.keys(lists).filter((role) => lists[role].includes(run))).join(", "),
    state: proven && formatState(proven.state),
    open: proven && formatRecords(proven.open),
    progress: proven && [proven.position, proven.batches],
    listed: formatRecords(pending.flatMap(({ objects, open }) => [...objects.map(({ record }) => record), ...open])),
    unresolved: formatRecords(found.unresolved),
    isIncomplete: found.isIncomplete,
  };
  return Object.fromEntries(Object.entries(parts).filter(([, value]) => value));
}

const made = "create a, a=1";
const whole = batch(0, 2, made);

describe("a journal is replayed", () => {
  it.each([
    ["from a file, into the snapshot that it started from", base, localRun(made)],
    ["from batches, into the snapshot that it started from", base, remoteRun([whole])],
    ["into a snapshot that its run wrote", written({}), remoteRun([whole])],
    ["into a snapshot of its run from a release without digests", written({ digest: undefined }), remoteRun([whole])],
  ])("%s", (_, stored, run) => {
    expect(assess(stored, [run])).toMatchObject({ roles: "proven", state: "a=1, old=0", open: "create a" });
  });

  it.each([
    ["a file", localRun(made, { serial: 0, digest: undefined })],
    ["batches", remoteRun([batch(0, 2, made, { serial: 0 })])],
  ])("from %s into a missing state only if nobody can have deleted one", (_, run) => {
    expect(assess(undefined, [run], true)).toMatchObject({ roles: "proven", state: "a=1" });
    expect(assess(undefined, [run], false)).toEqual({ roles: "pending", listed: "a=1" });
  });

  it("for the run that wrote the snapshot, and others are compared with the result", () => {
    const runs = [localRun(made, from(later)), localRun("create b, b=2"), remoteRun([whole])];
    expect(assess(written({}), runs)).toMatchObject({ roles: "settled, pending, proven", listed: "b=2" });
  });
});

describe("the objects of a journal are only listed", () => {
  it.each([
    ["if somebody has written the state since its file began", later, localRun(made)],
    ["if somebody has written the state since its batches began", later, remoteRun([whole])],
    ["if the state has other objects under the same serial", snapshotOf(3, ""), remoteRun([whole])],
    ["if the state that it started from is gone", undefined, remoteRun([whole])],
    ["if its own snapshot has been edited", { ...written({}), state: stateOf("") }, remoteRun([whole])],
    ["if its own snapshot has been edited back to the start", { ...written({}), ...base }, remoteRun([whole])],
    ["if another run has written the snapshot", written({ id: "other", running: "create b" }), remoteRun([whole])],
    ["if it has been set aside", base, localRun(made, { isSetAside: true })],
    ["if its recovery has been edited", { ...recovered(), state: stateOf("") }, remoteRun([whole])],
    ["if an earlier release has recovered it", recovered({ reflects: undefined }), remoteRun([whole])],
    ["if the snapshot is the recovery of another run", recovered({ run: "other" }), remoteRun([whole])],
  ])("%s", (_, stored, run) => {
    expect(assess(stored, [run], true)).toEqual({ roles: "pending", listed: "a=1" });
  });

  it.each([
    ["a file that is as far as the batches", remoteRun([batch(0, 1, "create b")], file("create b, end b")), ""],
    ["a file that is ahead", remoteRun([batch(0, 1, "create a")], file(made)), "a=1"],
    ["batches that are ahead", remoteRun([batch(0, 2, made)], file("create a")), "a=1"],
    [
      "batches after a gap, which ends the calls that they do not repeat",
      remoteRun([batch(0, 4, `${made}, create b, create c`), batch(2, 5, "create c")]),
      "a=1, create c",
    ],
  ])("according to %s", (_, run, listed) => {
    expect(assess(later, [run])).toEqual(listed === "" ? { roles: "settled" } : { roles: "pending", listed });
  });

  it.each([
    ["without batches", { id: "r" }, "create a, create b"],
    ["unless a batch ends them", remoteRun([batch(1, 1, "end a"), batch(2, 2, "create c")]), "create b, create c"],
  ])("with the calls that its edited snapshot names, %s", (_, run, listed) => {
    const edited = { ...written({ running: "create a", next: "create b" }), state: stateOf("") };
    expect(assess(edited, [run])).toEqual({ roles: "pending", listed });
  });

  it("unless the state has them, or the run left nothing", () => {
    expect(assess(snapshotOf(4, "a=1"), [localRun(made)])).toEqual({ roles: "settled" });
    expect(assess(undefined, [remoteRun([])], true)).toEqual({ roles: "settled" });
  });
});

describe("a replay into the run's own snapshot", () => {
  const stored = written({ position: 3, batches: 1, running: "create a", next: "create n" });
  const before = batch(0, 3, "create x, x=9, end x, create a");
  const soFar = "create x, gone x, end x, create a";

  it.each([
    [
      "leaves open what the snapshot names",
      { id: "r" },
      { state: "old=0", open: "create a, create n", progress: [3, 1] },
    ],
    [
      "skips the batches that the snapshot reflects",
      remoteRun([before, batch(1, 4, "a=1"), batch(2, 5, "end a, create b")]),
      { state: "a=1, old=0", open: "create b, create n", progress: [5, 3] },
    ],
    [
      "prefers a file that is as far, which knows what has not started",
      { id: "r", local: file(soFar) },
      { state: "old=0", open: "create a", progress: [3, 1] },
    ],
    [
      "prefers a file that is ahead",
      remoteRun([before], file(`${soFar}, a=1, end a`)),
      { state: "a=1, old=0", progress: [4, 1] },
    ],
    [
      "ignores a file that is behind the snapshot",
      { id: "r", local: file("create x, x=9") },
      { state: "old=0", open: "create a, create n", progress: [3, 1] },
    ],
    [
      "ignores a file that is behind the batches",
      remoteRun([batch(1, 4, "a=1, end a")], file(soFar)),
      { state: "a=1, old=0", open: "create n", progress: [4, 2] },
    ],
    [
      "ignores a file that is cut off",
      { id: "r", local: file(soFar, { isCut: true }) },
      { state: "old=0", open: "create a, create n", progress: [3, 1] },
    ],
  ])("%s", (_, run, want) => {
    expect(assess(stored, [run])).toEqual({ roles: "proven", ...want });
  });

  it("takes an announced create for a replacement while the old object is there", () => {
    const announcing = written({ next: "create old, update u, create n" });
    expect(assess(announcing, [{ id: "r" }])).toEqual({
      roles: "proven",
      state: "old=0",
      open: "replace old, update u, create n",
      progress: [0, 0],
    });
  });
});

describe("a run that was recovered while it was alive", () => {
  const open = "create a, create b";

  it.each([
    ["its file has no more records", { id: "r", local: file(open) }],
    ["it has no more batches", remoteRun([batch(0, 2, open)])],
    ["a later batch is behind the file that was recovered", remoteRun([batch(1, 1, "create a")])],
    ["it has only tried to write the same snapshot", { id: "r", local: file(open, from(later)) }],
  ])("is done with if %s", (_, run) => {
    expect(assess(recovered(), [run])).toEqual({ roles: "settled" });
  });

  it.each([
    ["a result in its file", { id: "r", local: file(`${open}, a=1`) }, "a=1, old=0"],
    ["a result in a batch", remoteRun([batch(1, 3, `${open}, a=1`)]), "a=1, old=0"],
    ["the end of a call in a batch", remoteRun([batch(0, 2, open), batch(1, 2, `${open}, end a`)]), "old=0"],
  ])("is replayed again for %s", (_, run, state) => {
    expect(assess(recovered(), [localRun(""), run])).toMatchObject({ roles: "settled, proven", state });
  });

  it("gives way to a run that has started from the recovery", () => {
    const runs = [remoteRun([batch(1, 3, made)]), localRun("create b, b=2", from(later))];
    expect(assess(recovered(), runs)).toMatchObject({ roles: "pending, proven", state: "b=2, old=0", listed: "a=1" });
  });
});

describe("a journal is incomplete", () => {
  it.each([
    ["its only copy is cut off", base, localRun(made, { isCut: true }), "proven"],
    ["a batch is damaged", base, damaged(remoteRun([whole])), "proven"],
    ["a batch is missing", base, remoteRun([whole, batch(2, 3, "create b")]), "proven"],
    ["the batch after the snapshot is missing", written({ batches: 1 }), remoteRun([batch(2, 2, made)]), "proven"],
    ["its first batch is missing, and no snapshot has replaced it", base, remoteRun([batch(1, 2, made)]), "pending"],
    ["a file that is only listed is cut off", later, localRun(made, { isCut: true }), "pending"],
    ["its only batch is damaged", base, damaged(remoteRun([])), "settled"],
  ])("if %s", (_, stored, run, role) => {
    const other = localRun("", { lineage: "other" });
    expect(assess(stored, [run, other])).toMatchObject({ roles: `${role}, settled`, isIncomplete: true });
  });

  it("and still replayed as far as it goes", () => {
    expect(assess(base, [localRun(made, { isCut: true })]).state).toBe("a=1, old=0");
  });

  it.each([
    ["its first batches were deleted after a later snapshot", later, remoteRun([batch(1, 2, made)])],
    ["the batches stand in for a file that is cut off", later, remoteRun([whole], file("", { isCut: true }))],
    ["it has only been set aside", base, remoteRun([whole], file(made, { isSetAside: true }))],
  ])("but not if %s", (_, stored, run) => {
    expect(assess(stored, [run])).toEqual({ roles: "pending", listed: "a=1" });
  });
});

describe("creates whose outcome is unknown", () => {
  const listing = (operations) => ({ ...base, state: withUnknownCreates(base.state, recordsOf(operations)) });

  it.each([
    ["a later snapshot", later],
    ["a state that is missing", undefined],
  ])("are read from a reminder for %s", (_, stored) => {
    expect(assess(stored, [reminder("create a")])).toEqual({ roles: "reminder", unresolved: "create a" });
  });

  it.each([
    ["is about another lineage", reminder("create a", { lineage: "other" }), "create a"],
    ["has been set aside", reminder("create a", { isSetAside: true }), "create a"],
    ["names a process", localRun("create a"), "create a"],
    ["has results", reminder(made), "a=1"],
  ])("are not read from a file that %s", (_, run, listed) => {
    expect(assess(later, [run])).toEqual({ roles: "pending", listed });
  });

  it("are named once each, from the snapshot and the reminder", () => {
    const { unresolved } = assess(listing("create a, create b"), [reminder("replace b, create c")]);
    expect(unresolved).toBe("create a, replace b, create c");
  });

  it("are not named from a reminder once the state has the object", () => {
    expect(assess(later, [reminder("create old, create a")]).unresolved).toBe("create a");
  });

  it("are resolved by an import, or by the run that is replayed", () => {
    expect(formatRecords(unknownCreatesIn(listing("create old, create a").state))).toBe("create a");
    expect(assess(listing("create a, create b"), [localRun(made)]).unresolved).toBe("create b");
  });
});

describe("an address that a person has discarded", () => {
  const journal = `${made}, create b, b=2, create c`;

  it.each([
    ["is not listed for that run", "r", remoteRun([batch(0, 5, journal)]), "b=2, create c"],
    ["is not listed for that process", "process 7", localRun(journal), "b=2, create c"],
    ["is listed for another run", "other", remoteRun([batch(0, 5, journal)]), "a=1, b=2, create c"],
    ["is listed for another process", "process 8", localRun(journal), "a=1, b=2, create c"],
  ])("%s", (_, run, remains, listed) => {
    const discarded = { address: "test_a.a", record: { kind: "discardedCreate", run } };
    const state = replaceRecords(later.state, () => false, [discarded]);
    expect(assess({ ...later, state }, [remains])).toEqual({ roles: "pending", listed });
  });
});
