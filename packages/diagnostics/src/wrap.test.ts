import { expect, it } from "vitest";
import { wrapParagraphs } from "./wrap.js";

it.each([
  { blanks: 2, want: "a  b  " },
  { blanks: 1_000_000, want: "a\nb" },
])("wraps words that are followed by $blanks blanks", ({ blanks, want }) => {
  const gap = " ".repeat(blanks);
  expect(wrapParagraphs(`a${gap}b${gap}`, 10)).toBe(want);
});
