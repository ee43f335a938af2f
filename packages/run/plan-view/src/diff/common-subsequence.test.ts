import * as fc from "fast-check";
import { expect, it } from "vitest";
import { commonSubsequence } from "./common-subsequence.js";
import { indexElements } from "./index-elements.js";
import { sparseSubsequence } from "./sparse-subsequence.js";

/** The textbook algorithm, breaking ties as Terraform's plans do. */
function byTable(before: readonly number[], after: readonly number[]): readonly number[] {
  let above: (readonly number[])[] = [];
  for (const element of before) {
    const row: (readonly number[])[] = [];
    for (const [column, other] of after.entries()) {
      const [up = [], left = [], diagonal = []] = [above[column], row[column - 1], above[column - 1]];
      row.push(element === other ? [...diagonal, element] : up.length > left.length ? up : left);
    }
    above = row;
  }
  return above.at(-1) ?? [];
}

it("chooses the same subsequence as the full table", async () => {
  const sequence = fc.array(fc.nat(12), { maxLength: 100, size: "max" });
  await fc.assert(
    fc.property(sequence, sequence, (one, other) => {
      const [before, after] = [
        [-1, ...one],
        [-2, ...other],
      ];
      expect(commonSubsequence(before, after)).toEqual(byTable(before, after));
      const matchesOf = indexElements(after);
      const rows = before.map((element) => ({ element, matches: matchesOf(element) }));
      expect(sparseSubsequence(rows)).toEqual(byTable(before, after));
    }),
    { numRuns: 300 },
  );
});

it("ignores the order of an object's keys", () => {
  expect(commonSubsequence([1, { a: 1, b: 2 }, 2], [3, { b: 2, a: 1 }, 4])).toEqual([{ a: 1, b: 2 }]);
});

it("keeps only the common ends of sequences that are too long to compare", () => {
  const lines = Array.from({ length: 70_000 }, (_, index) => index);
  expect(commonSubsequence(["first", "a", ...lines, "a", "last"], ["first", "b", ...lines, "b", "last"])).toEqual([
    "first",
    "last",
  ]);
});
