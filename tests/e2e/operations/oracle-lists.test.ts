import { expect, it } from "vitest";
import { compareWithList } from "../../oracles/compare-with-list.mjs";

const exceptions = [
  { cases: [1, 2], fault: /^late/, reason: "It waits." },
  { cases: [2], fault: /^lost/, reason: "It vanishes." },
];

it.each([
  { id: 3, faults: [], verdict: "passes", lines: [] },
  { id: 3, faults: ["late a"], verdict: "fails", lines: ["3: late a"] },
  { id: 1, faults: ["late a", "late b"], verdict: "listed", lines: ["1 listed: It waits."] },
  { id: 1, faults: ["late a", "lost a"], verdict: "fails", lines: ["1: lost a"] },
  { id: 1, faults: [], verdict: "fails", lines: ["1: it no longer has the fault /^late/, so take it off the list"] },
  {
    id: 2,
    faults: ["late a"],
    verdict: "fails",
    lines: ["2: it no longer has the fault /^lost/, so take it off the list"],
  },
])("an oracle's case $id with the faults $faults $verdict", ({ id, faults, ...want }) => {
  expect(compareWithList(exceptions, id, faults)).toEqual(want);
});
