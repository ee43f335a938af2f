import { expect, it } from "vitest";
import { onlyFillsBlanks } from "./only-fills-blanks.js";

it.each([
  {
    before: { tags: null, rule: [{ ids: null, note: "" }] },
    after: { tags: {}, rule: [{ ids: [], note: null }] },
    want: true,
  },
  { before: { tags: null }, after: { tags: { owner: "" } }, want: false },
  { before: { tags: { owner: "me" } }, after: { tags: {} }, want: false },
  { before: { public: null }, after: { public: false }, want: false },
])("$before to $after: $want", ({ before, after, want }) => {
  expect(onlyFillsBlanks({ actions: ["update"], before, after })).toBe(want);
});
