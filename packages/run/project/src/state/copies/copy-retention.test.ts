import { expect, it } from "vitest";
import { copiesIn } from "./copy-names.js";
import { describeLifetime } from "./copy-retention.js";

const expires = "This copy is deleted after 30 days, or after 5 more edits.";
const series = "Copy 1-aaaaaa undoes this whole series of edits.";

it.each([
  { operation: "state mv", want: `${expires} ${series}` },
  { operation: "state recover -restore", want: expires },
])("describes the copy of a $operation that follows an edit: $want", ({ operation, want }) => {
  const [copy, ...earlier] = copiesIn(["copy-1-aaaaaa2ffffff1-plain-head", "copy-2-bbbbbb0ffffff2-plain-head"]);
  expect(describeLifetime({ copy, head: { operation } }, earlier)).toBe(want);
});

it("promises no number of edits for the first copy of a series, which outlasts the others", () => {
  const [, first] = copiesIn(["copy-1-aaaaaa2ffffff1-plain-head", "copy-2-bbbbbb0ffffff2-plain-head"]);
  expect(describeLifetime({ copy: first, head: { operation: "state mv" } }, [])).toBe(
    "This copy is deleted after 30 days. Later edits can delete it sooner.",
  );
});
