import { expect, it } from "vitest";
import { formatRecords, recordsOf, stateOf } from "../../../../../tests/support/journal-notation.js";
import { listRecords, replaceRecords } from "./state-records.js";
import { unknownCreatesIn, withoutSettledCreates, withUnknownCreates } from "./unknown-creates.js";

const withRecords = (state, records) => replaceRecords(state, () => false, records);
const create = (address, action = "create") => ({ address, record: { kind: "unknownCreate", action } });
const other = { address: "test_a.x", record: { kind: "failedDeletion", action: "create" } };

it.each([
  ["", "create a, replace b", "create a, replace b"],
  ["a=1, b=1", "create a, replace b", "replace b"],
  ["a[0]=1, b/1=1", "create a[1], create b", "create a[1], create b"],
])("beside the objects %j, the records %j leave %j unknown", (objects, creates, want) => {
  expect(formatRecords(unknownCreatesIn(withUnknownCreates(stateOf(objects), recordsOf(creates))))).toBe(want);
});

it("skips records of other kinds, and those with a damaged address", () => {
  expect(unknownCreatesIn(withRecords(stateOf(""), [other, create("test_a.[")]))).toEqual([]);
});

it("replaces the records of creates, and no others", () => {
  const state = withRecords(stateOf(""), [other, create("test_a.old")]);
  expect(listRecords(withUnknownCreates(state, recordsOf("create a, replace b")))).toEqual([
    other,
    create("test_a.a"),
    create("test_a.b", "replace"),
  ]);
});

it("drops the record of an address that has got an object", () => {
  const state = withRecords(stateOf("a=1"), [create("test_a.a"), create("test_a.b")]);
  expect(listRecords(withoutSettledCreates(state))).toEqual([create("test_a.b")]);
});
