import { describe, expect, it } from "vitest";
import { recordsOf, snapshotOf } from "../../../../../tests/support/journal-notation.js";
import { followsJournal } from "./follows-journal.js";
import { snapshotDigest } from "./snapshot-digest.js";

const [empty, first, second, third] = ["", "a=1", "a=1, b=2", "a=1, b=2, c=3"].map((objects, serial) =>
  snapshotOf(serial, objects),
);
const start = (file) => ({ kind: "start", lineage: file.lineage, serial: file.serial, digest: snapshotDigest(file) });
const saving = (file) => ({ kind: "saving", serial: file.serial, digest: snapshotDigest(file) });
const saved = (file) => ({ ...saving(file), isStored: true });
const fromNothing = { kind: "start", lineage: "l", serial: 0 };

describe("followsJournal", () => {
  it.each([
    ["the snapshot that the run started from", [start(first), ...recordsOf("create b, b=2")], first],
    ["the last one that it stored", [start(first), saving(second), saved(second)], second],
    ["one whose write had no answer", [start(first), saving(second)], second],
    ["the one before any number of failed writes", [start(first), saving(second), saving(third)], first],
    ["no snapshot, if there never was one", [fromNothing], undefined],
    ["no snapshot, if every write has failed", [fromNothing, saving(first), saving(second)], undefined],
  ])("accepts %s", (_, records, stored) => {
    expect(followsJournal(records, stored)).toBe(true);
  });

  it.each([
    ["other objects under the serial that the run started from", [start(first)], snapshotOf(1, "a=9")],
    ["other objects under the serial of a failed write", [start(first), saving(second)], snapshotOf(2, "a=1")],
    ["a later snapshot of somebody else", [start(first)], second],
    ["a snapshot that the run has replaced", [start(first), saved(second)], first],
    ["an earlier write of the run", [start(first), saved(second), saved(third)], second],
    ["a state that has been deleted", [start(first)], undefined],
    ["an empty state that has been deleted", [start(empty)], undefined],
    ["a first snapshot that has been deleted", [fromNothing, saved(first)], undefined],
    ["anything if the journal is empty", [], first],
    ["anything if the journal has no start", recordsOf("saving 0"), undefined],
  ])("rejects %s", (_, records, stored) => {
    expect(followsJournal(records, stored)).toBe(false);
  });
});

describe("followsJournal, for a journal of a release that recorded no digests", () => {
  const follows = (journal, stored, lineage = "l") =>
    followsJournal([{ kind: "start", lineage, serial: 1 }, ...recordsOf(journal)], stored);

  it.each([
    ["the first snapshot, whatever happened later", "create b, b=2, end b", first],
    ["a write that has the results before it", "create b, b=2, end b, saving 2, c=3", second],
    ["a write that lacks what was removed", "gone a, saving 2", snapshotOf(2, "")],
    ["a write with the last result at each address", "b=9, gone b, b=2, saving 2", second],
    ["the last write but one", "b=2, saving 2, c=3, saving 3", second],
  ])("accepts %s", (_, journal, stored) => {
    expect(follows(journal, stored)).toBe(true);
  });

  it.each([
    ["a snapshot before the last two", "saving 2, saving 3", first],
    ["a serial that the run never used", "saving 2", third],
    ["another lineage", "", snapshotOf(1, "a=1", "other")],
    ["a snapshot that lacks one of the results", "b=2, c=3, saving 2", second],
    ["a snapshot with another object at an address", "b=9, saving 2", second],
    ["a snapshot that has what was removed", "gone a, saving 2", second],
    ["a snapshot that lacks a deposed object", "a/1=1, saving 2", second],
    ["a state that has been deleted", "", undefined],
  ])("rejects %s", (_, journal, stored) => {
    expect(follows(journal, stored)).toBe(false);
  });

  it("accepts any lineage if the run had none yet", () => {
    expect(follows("b=2, saving 2", second, "")).toBe(true);
  });
});
