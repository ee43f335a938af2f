import { describe, expect, it } from "vitest";
import { formatRecords, recordOf, recordsOf, stateOf } from "../../../../../tests/support/journal-notation.js";
import { mayHaveCreated, reconcileJournal } from "./reconcile-journal.js";

describe("reconcileJournal", () => {
  const reconcile = (journal, state) => reconcileJournal(recordsOf(journal), stateOf(state));

  it.each([
    ["a created object that the state lacks", "create a, a=1, saving 4, end a", "b=2", "a=1"],
    ["the new object of a replacement", "replace a, a/1=0, a=1, end a", "", "a=1"],
    ["the last version of an object", "create a, a=1, end a, update a, a=1+new, end a", "", "a=1+new"],
    ["an object whose ID only another type has", "create a, a=1", "other.a=1", "a=1"],
    ["an object that only a data source has read", "create a, a=1", "data.test_a.a=1", "a=1"],
    ["an object whose address is taken", "create a, a=1", "a=2", "a=1 against test_a.a"],
    ["an object whose ID a different object has", "create a, a=1", "b[0]=1+other", "a=1 against test_a.b[0]"],
    ["nothing for an object that has changed in the state", "create a, a=1", "a=1+new, b=1+other", ""],
    ["nothing for an object that has moved", "create a, a=1", "b=1+other, c=1, d=1+other", ""],
    ["nothing for an object that is deposed by now", "create a, a=1", "a/1=1", ""],
    ["nothing for an object that the run destroyed again", "create a, a=1, end a, delete a, gone a", "", ""],
    ["nothing for an update", "update a, a=1, end a", "", ""],
    ["nothing for a result without a call", "a=1", "", ""],
  ])("lists %s", (_, journal, state, want) => {
    const listed = reconcile(journal, state).objects.map(
      ({ record, conflict }) => formatRecords([record]) + (conflict === undefined ? "" : ` against ${conflict}`),
    );
    expect(listed.join(", ")).toBe(want);
  });

  it.each([
    ["creates and replacements without a result", "create a, replace b", "", "create a, replace b"],
    ["a create even if its address is taken", "create a", "a=2", "create a"],
    ["no create with a result", "create a, a=1", "", ""],
    ["no create that has failed", "create a, end a", "", ""],
    ["no update or deletion", "update a, delete b", "", ""],
  ])("leaves open %s", (_, journal, state, want) => {
    expect(formatRecords(reconcile(journal, state).open)).toBe(want);
  });
});

describe("mayHaveCreated", () => {
  it.each([
    ["create a", "", true],
    ["create a[1]", "a[0]=1", true],
    ["create a", "a/1=1", true],
    ["replace a", "a=1", true],
    ["create a", "a=1", false],
    ["create a/1", "", false],
    ["update a", "", false],
    ["delete a", "", false],
  ])("%s, with the state %j: %s", (operation, state, want) => {
    expect(mayHaveCreated(recordOf(operation), stateOf(state))).toBe(want);
  });
});
