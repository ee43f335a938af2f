import { expect, it } from "vitest";
import { standingLines } from "./standing-lines.js";

it.each([
  { done: [], want: "1 half done, 1 failed, 1 skipped" },
  { done: ["a.key"], want: "1 done, 1 half done, 1 failed, 1 skipped" },
])("names an object that exists twice, and counts $want", ({ done, want }) => {
  const standing = { notRecreated: [], existTwice: ["a.cert"], done, failed: ["a.user"], skipped: ["a.cert", "a.dns"] };
  expect(standingLines(standing).map(({ message }) => message)).toEqual([
    "Both the old and the new object exist: a.cert.",
    `The apply has stopped. Changes: ${want}. Skipped: a.dns.`,
  ]);
});
