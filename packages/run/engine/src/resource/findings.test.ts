import { expect, it } from "vitest";
import { combineFindings, nothingFound } from "./findings.js";

const found = (...names) => ({
  diagnostics: names.map((summary) => ({ severity: "warning", summary, detail: "" })),
  effects: names.map((address) => ({ kind: "programCheck", address, status: "confirmed" })),
});

it.each([
  ["none", [], found()],
  ["one, which stays skipped", [{ ...found("a"), isSkipped: true }], { ...found("a"), isSkipped: true }],
  ["several, in order", [found("a", "b"), nothingFound, found("c")], found("a", "b", "c")],
])("combines the findings of %s", (_, all, want) => {
  expect(combineFindings(all)).toEqual(want);
});
