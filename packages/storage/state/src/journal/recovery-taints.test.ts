import { expect, it } from "vitest";
import { recordsOf } from "../../../../../tests/support/journal-notation.js";
import { listRecords, replaceRecords } from "../records/state-records.js";
import { recordedTaints, remainingTaints, taintsAt, withTaints } from "./recovery-taints.js";
import { replayRecords } from "./replay-journal.js";

/** Objects are tainted, except those with the note `ready`. */
function stateOf(objects) {
  const taint = (record) =>
    record.object.attributesJson.includes("ready")
      ? record
      : { ...record, object: { ...record.object, status: "tainted" } };
  return replayRecords(recordsOf(objects).map(taint), undefined).state;
}

const taintsOf = (names, objects) =>
  taintsAt(
    names.map((name) => `test_a.${name}`),
    stateOf(objects),
  );
const namesOf = (taints) => taints.map(({ address }) => address.replace("test_a.", ""));

it.each([
  [["a", "b[0]"], "a=1, b[0]=2, b[1]=3", ["a", "b[0]"]],
  [["a", "b", "c"], "a=1+ready, b/1=2", []],
  [[], "a=1", []],
])("among %j in %j, finds taints at %j", (names, objects, want) => {
  expect(namesOf(taintsOf(names, objects))).toEqual(want);
});

it.each([
  ["stays in place", "a=1, b=2", ["a"]],
  ["has moved", "b=1", ["b"]],
  ["has swapped places with an object that the user tainted", "a=2, b=1", ["b"]],
  ["shares its ID with another", "a=1, b=1", ["a"]],
  ["has got another ID", "a=2, b=3", ["a"]],
  ["is no longer tainted", "a=1+ready, b=2", []],
  ["is gone, and another type has its ID", "other.a=1", []],
])("follows the taint of a=1 if the object %s", (_, objects, want) => {
  expect(namesOf(remainingTaints(taintsOf(["a"], "a=1"), stateOf(objects)))).toEqual(want);
});

it("lists an object once if two taints lead to it", () => {
  expect(namesOf(remainingTaints(taintsOf(["a", "b"], "a=1, b=1"), stateOf("c=1")))).toEqual(["c"]);
});

it("finds none remaining of none", () => {
  expect(remainingTaints([], stateOf("a=1"))).toEqual([]);
});

it("replaces the records of taints, and no others", () => {
  const other = { address: "test_a.x", record: { kind: "unknownCreate", action: "create" } };
  const [a, b] = taintsOf(["a", "b"], "a=1, b=2");
  const before = withTaints(
    replaceRecords(stateOf("a=1, b=2"), () => false, [other]),
    [a],
  );
  expect([recordedTaints(before), recordedTaints(withTaints(before, [b]))]).toEqual([[a], [b]]);
  expect(listRecords(withTaints(before, []))).toEqual([other]);
});
