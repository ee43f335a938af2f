import { describe, expect, it } from "vitest";
import { marksWith } from "../../../../../tests/support/marks-notation.js";
import { incompleteFrom, marksInSpans, withinLimit, withSpans } from "./marks-history.js";
import { marksOfVersion, noRecord, withPushedVersion, withVersion } from "./marks-record.js";

/** `l 2-4 key A` is a mark of the serials 2 to 4 in the lineage `l`. */
function spanOf(text) {
  const [, lineage, first, last, mark] = /^(\w+) (\d+)-(\d+) ?(.*)$/.exec(text);
  return { lineage, first: Number(first), last: Number(last), mark };
}

const spansOf = (...texts) => texts.map(spanOf);
const at = (lineage, serial) => ({ lineage, serial });
const marking = (name, flags?) => marksWith({ outputs: { [name]: [] }, ...flags });
const incomplete = { isComplete: false };

it.each([
  ["l 1-2", ["l 4-6 output o", "l 1-2 output o"]],
  ["l 1-3", ["l 1-6 output o"]],
  ["l 5-5", ["l 4-6 output o"]],
  ["l 7-9", ["l 4-9 output o"]],
  ["l 8-9", ["l 4-6 output o", "l 8-9 output o"]],
  ["l 9-8", ["l 4-6 output o"]],
  ["m 5-5", ["l 4-6 output o", "m 5-5 output o"]],
])("adds a mark of 4 to 6 to %s", (range, want) => {
  expect(withSpans(spansOf("l 4-6 output o"), marking("o", incomplete), spanOf(range))).toEqual(spansOf(...want));
});

it.each([
  [at("l", 7), ["l 4-6 record complete"]],
  [at("l", 6), ["l 4-5 record complete"]],
  [at("l", 4), []],
  [at("m", 4), ["l 4-6 record complete"]],
])("ends the completeness of 4 to 6 at %j, and keeps the marks", (version, want) => {
  const spans = spansOf("l 4-6 output o", "l 4-6 record complete");
  expect(incompleteFrom(spans, version)).toEqual(spansOf("l 4-6 output o", ...want));
});

it("never takes a lost version for complete", () => {
  const spans = spansOf("l 1-2 record complete", "l 1-1 record lost");
  expect([at("l", 1), at("l", 2), at("m", 2)].map((version) => marksInSpans(spans, version))).toEqual([
    marksWith({ isComplete: false, isLost: true }),
    marksWith(),
    undefined,
  ]);
});

describe("a record with more than 2,000 ended marks", () => {
  const filler = Array.from({ length: 2000 }, (_, index) => ({ ...spanOf("l 7-8"), mark: `key ${index}` }));
  const others = (spans) => withinLimit(spans, at("l", 9)).filter((span) => !filler.includes(span));

  it.each([
    ["keeps those of the latest version", ["l 1-9 key A"], ["l 1-9 key A"]],
    ["loses the oldest", ["l 2-3 key A", "l 4-6 key B"], ["l 2-6 record lost"]],
    ["loses those of other lineages first", ["m 20-30 key A"], ["m 20-30 record lost"]],
    ["joins the losses of a lineage", ["l 1-2 record lost", "l 4-5 key A"], ["l 1-5 record lost"]],
    ["does not count a loss as a mark", ["l 8-8 record lost"], ["l 8-8 record lost"]],
  ])("%s", (_, added, want) => {
    const spans = spansOf(...added);
    expect([others([...spans, ...filler]), others([...filler, ...spans])]).toEqual([
      spansOf(...want),
      spansOf(...want),
    ]);
  });
});

describe("lineages", () => {
  const first = withVersion({ ...noRecord, variables: ["v"], inputs: ["i"] }, at("", 0), at("l", 5), marking("a"));

  it("know that a missing state has no secret of its own", () => {
    const lost = { ...first, latest: marking("a", { isComplete: false, isLost: true }) };
    expect(marksOfVersion(lost, at("", 0))).toEqual(marking("a"));
  });

  it("give a version of another one the latest places, as incomplete", () => {
    expect(marksOfVersion(first, at("m", 5))).toEqual(marking("a", incomplete));
  });

  it("start at serial 0 when a write changes them", () => {
    const record = withVersion(first, at("l", 5), at("m", 2), marking("b"));
    const both = marksWith({ outputs: { a: [], b: [] } });
    const versions = [at("l", 5), at("m", 0), at("m", 1), at("m", 2)];
    expect(versions.map((each) => marksOfVersion(record, each))).toEqual([marking("a"), both, both, marking("b")]);
    expect([record.variables, record.inputs]).toEqual([["v"], ["i"]]);
  });

  it("have only another tool's versions before the first recorded write", () => {
    const record = withVersion(first, at("m", 1), at("m", 3), marking("b"));
    const both = marksWith({ outputs: { a: [], b: [] }, ...incomplete });
    expect([0, 1, 2].map((serial) => marksOfVersion(record, at("m", serial)))).toEqual([both, both, both]);
  });

  it("keep the latest marks complete after a push into an earlier one", () => {
    const record = withPushedVersion(withVersion(first, at("l", 5), at("m", 1), marking("b")), at("l", 5));
    expect([at("l", 5), at("m", 1)].map((each) => marksOfVersion(record, each))).toEqual([
      marking("a", incomplete),
      marking("b"),
    ]);
    expect(withPushedVersion(first, at("m", 1))).toBe(first);
  });
});
