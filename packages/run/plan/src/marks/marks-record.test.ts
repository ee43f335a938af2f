import { expect, it } from "vitest";
import { haveSameMarks, isBlank, marksOfVersion, noRecord, withPushedVersion, withVersion } from "./marks-record.js";
import { decodeRecord, encodeRecord } from "./record-format.js";
import { noMarks } from "./version-marks.js";

const version = (serial) => ({ lineage: serial === 0 ? "" : "l", serial });
const marking = (...ids) => ({
  ...noMarks,
  isComplete: true,
  objects: new Map(ids.map((id) => [id, [{ steps: ["tags", "a b"], secretLabels: [] }]])),
});

/** Each write is the serial that it starts from, the one that it leaves, and the marked objects. */
function recordOf(writes, record = noRecord) {
  return writes.reduce(
    (each, [base, next, ...ids]) =>
      decodeRecord(encodeRecord(withVersion(each, version(base), version(next), marking(...ids)))),
    record,
  );
}

/** A `?` follows the marks of a version that are incomplete. */
function describeVersions(record, last) {
  return Array.from({ length: last }, (_, index) => {
    const { objects, isComplete, isLost } = marksOfVersion(record, version(index + 1));
    return isLost ? "lost" : `${[...objects.keys()].sort().join("")}${isComplete ? "" : "?"}`;
  }).join(" ");
}

it.each([
  {
    title: "applies",
    writes: [
      [0, 1, "a"],
      [1, 2, "b"],
      [2, 3],
    ],
    want: "a b  ?",
  },
  {
    title: "an apply that stores snapshots on its way",
    writes: [
      [0, 1, "a"],
      [1, 4, "b"],
    ],
    want: "a ab ab b",
  },
  {
    title: "another tool between two applies",
    writes: [
      [0, 1, "a"],
      [3, 4, "b"],
    ],
    want: "a ab? ab? b",
  },
  { title: "another tool before and after", writes: [[2, 3, "a"]], want: "a? a? a a?" },
  {
    title: "an apply that changes only marks",
    writes: [
      [0, 1],
      [1, 1, "a"],
      [1, 2],
    ],
    want: "a  ? ?",
  },
  {
    title: "serials that are used again",
    writes: [
      [0, 1, "a"],
      [1, 4, "a"],
      [1, 2, "b"],
    ],
    want: "a b a? a?",
  },
])("records the versions of $title", ({ writes, want }) => {
  expect(describeVersions(recordOf(writes), 4)).toBe(want);
});

it("has no record of a pushed version, also if its serial had one", () => {
  const record = recordOf([
    [0, 1, "a"],
    [1, 2, "a"],
  ]);
  expect(withPushedVersion(record, version(3))).toBe(record);
  expect(describeVersions(decodeRecord(encodeRecord(withPushedVersion(record, version(2)))), 3)).toBe("a a? a?");
});

it("keeps the places of a record of 0.11 for the versions before it", () => {
  const text = '{"version":1,"snapshot":"l/2","objects":[{"paths":[["x"]],"addresses":["a"]}],"keys":[],"outputs":[]}';
  const record = recordOf([[2, 3]], decodeRecord(text));
  expect(describeVersions(record, 3)).toBe("a? a ");
  expect([2, 3].map((serial) => marksOfVersion(record, version(serial)).isOfOlderRelease)).toEqual([true, false]);
});

it.each(["", "{", '{"version":2}', "null"])("takes the versions before the damaged record %j for lost", (text) => {
  expect(describeVersions(decodeRecord(text), 2)).toBe("lost lost");
  expect(describeVersions(recordOf([[2, 3, "a"]], decodeRecord(text)), 3)).toBe("lost lost a");
});

it("does not grow while the marks stay the same", () => {
  const sizeAfter = (applies) =>
    encodeRecord(recordOf(Array.from({ length: applies }, (_, serial) => [serial, serial + 1, "a"]))).length;
  expect(sizeAfter(99)).toBe(sizeAfter(10));
});

it("takes the oldest versions for lost once it is full", () => {
  const ids = (serial) => Array.from({ length: 900 }, (_, index) => `${serial}-${index}`);
  const record = recordOf([0, 1, 2, 3, 4].map((serial) => [serial, serial + 1, ...ids(serial)]));
  const sizes = [1, 2, 3, 4, 5].map((serial) => {
    const { isLost, objects } = marksOfVersion(record, version(serial));
    return isLost ? "lost" : objects.size;
  });
  expect(sizes).toEqual(["lost", "lost", 900, 900, 900]);
  expect(record.spans.length).toBeLessThan(3000);
});

it.each([
  ["another order", { latest: marking("b", "a"), variables: ["y", "x"], inputs: ["y", "x"] }, true],
  ["another history", { spans: [] }, true],
  ["another version", { version: version(2) }, false],
  ["other places", { latest: marking("a") }, false],
  ["incomplete marks", { latest: { ...marking("a", "b"), isComplete: false } }, false],
  ["other variables", { variables: ["x"] }, false],
  ["other inputs", { inputs: ["x"] }, false],
])("a record with %s has the same marks: case %#", (_, difference, want) => {
  const record = { ...recordOf([[0, 1, "a", "b"]]), variables: ["x", "y"], inputs: ["x", "y"] };
  expect(haveSameMarks(record, { ...record, ...difference })).toBe(want);
});

it.each([
  ["no marks", recordOf([[0, 1]]), true],
  ["a mark", recordOf([[0, 1, "a"]]), false],
  ["an ended mark", recordOf([[1, 2]], recordOf([[0, 1, "a"]])), false],
  ["a damaged text", decodeRecord("{"), false],
])("a record with %s is blank: case %#", (_, record, want) => {
  expect(isBlank(record)).toBe(want);
});
