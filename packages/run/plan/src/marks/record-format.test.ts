import { expect, it } from "vitest";
import { marksWith } from "../../../../../tests/support/marks-notation.js";
import { isUnusable, marksOfVersion, noRecord, withVersion } from "./marks-record.js";
import { decodeRecord, encodeRecord } from "./record-format.js";

const place = (secretLabels, ...steps) => ({ steps, secretLabels });
const latest = {
  isComplete: true,
  isLost: false,
  isOfOlderRelease: false,
  objects: new Map([
    ["B", [place(["var.k"], "key"), place([], "rules", 0)]],
    ["A", [place(["var.k"], "key"), place([], "rules", 0)]],
    ["C", [place([])]],
  ]),
  keys: new Set(["K2", "K1"]),
  outputs: new Map([
    ["p", []],
    ["o", ["var.k"]],
  ]),
  code: new Set(["Y.y", "X.x"]),
};
const span = (first, last, mark) => ({ lineage: "l", first, last, mark });
const record = {
  latest,
  version: { lineage: "l", serial: 12 },
  spans: [span(3, 12, "key K1"), span(3, 12, "key K2"), span(3, 12, '["a b"] A'), span(3, 4, "output o")],
  variables: ["w", "v"],
  inputs: ["j", "i"],
  hasSecretSource: true,
  links: [{}],
};
const document = {
  version: 1,
  snapshot: "l/12",
  objects: [
    { paths: [["key"], ["rules", 0]], addresses: ["A", "B"], origins: [["var.k"], []] },
    { paths: [[]], addresses: ["C"], origins: [[]] },
  ],
  keys: ["K1", "K2"],
  outputs: ["o", "p"],
  variables: ["v", "w"],
  hasSecretSource: true,
  links: [{}],
  outputOrigins: [["var.k"], []],
  code: ["X.x", "Y.y"],
  inputs: ["i", "j"],
  history: {
    version: 1,
    lineage: "l",
    serial: 12,
    periods: [
      { lineage: "l", first: 3, last: 12, marks: { key: ["K1", "K2"], '["a b"]': ["A"] } },
      { lineage: "l", first: 3, last: 4, marks: { output: ["o"] } },
    ],
  },
};

it("writes and reads the first format", () => {
  expect(JSON.parse(encodeRecord(record))).toEqual(document);
  expect(decodeRecord(JSON.stringify(document))).toEqual({ ...record, variables: ["v", "w"], inputs: ["i", "j"] });
});

it.each([{ isComplete: false }, { isLost: true }, { isOfOlderRelease: true }])("keeps the doubt %j", (doubt) => {
  const marks = marksWith(doubt);
  expect(decodeRecord(encodeRecord({ ...record, latest: marks })).latest).toEqual(marks);
});

it("writes complete marks as incomplete if their version is unknown", () => {
  const { latest, version, spans } = decodeRecord(encodeRecord({ ...noRecord, latest: marksWith() }));
  expect([latest.isComplete, version, spans]).toEqual([false, undefined, []]);
});

it.each([
  ["l/12", { lineage: "l", serial: 12 }],
  ["a/1/\nb/12", { lineage: "a/1/\nb", serial: 12 }],
  ["l/12x", undefined],
  ["", undefined],
])("reads a record of 0.11 for the snapshot %j", (snapshot, version) => {
  const objects = [{ paths: [["key"]], addresses: ["A"] }];
  const old = { version: 1, snapshot, objects, keys: [], outputs: ["o"], variables: ["v"] };
  const marks = marksWith({ isComplete: snapshot !== "", isOfOlderRelease: true, outputs: { o: [] } });
  const { spans, ...read } = decodeRecord(JSON.stringify(old));
  const want = { ...marks, objects: new Map([["A", [place([], "key")]]]) };
  expect(read).toEqual({ latest: want, version, variables: ["v"], inputs: ["v"] });
  expect(spans.map(({ first, last }) => `${first}-${last}`)).toEqual(version ? ["0-12", "0-12", "0-12", "12-12"] : []);
});

it.each([
  { objects: [{}] },
  { history: { ...document.history, version: 2 } },
  { history: { ...document.history, periods: [{}] } },
  { hasSecretSource: false },
])("takes a record with %j for lost and unusable", (damage) => {
  const read = decodeRecord(JSON.stringify({ ...document, ...damage }));
  expect([read.latest, isUnusable(read)]).toEqual([marksWith({ isComplete: false, isLost: true }), true]);
});

it("can use no record at all, and one that has noted a loss", () => {
  const lost = { ...record, latest: marksWith({ isLost: true }) };
  expect([decodeRecord(undefined), isUnusable(noRecord), isUnusable(lost)]).toEqual([noRecord, false, false]);
  expect(noRecord).toEqual({ latest: marksWith({ isComplete: false }), spans: [] });
});

it("keeps all marks of an earlier version, without their labels", () => {
  const [none, first, second] = [
    { lineage: "", serial: 0 },
    { lineage: "l", serial: 1 },
    { lineage: "l", serial: 2 },
  ];
  const marks = { keys: ["k"], code: ["X.x"], objects: { "a.b": ["key", "rules.0"] }, outputs: { o: [] } };
  const named = { ...marks, objects: { "a.b": ["key from var.k", "rules.0"] }, outputs: { o: ["var.k"] } };
  const once = withVersion(noRecord, none, first, marksWith(named));
  const twice = decodeRecord(encodeRecord(withVersion(once, first, second, marksWith())));
  expect([marksOfVersion(once, first), marksOfVersion(twice, first)]).toEqual([marksWith(named), marksWith(marks)]);
});
