import { expect, it } from "vitest";
import { dependencyTest } from "./dependency-test.js";

it("follows a chain that is longer than the stack", () => {
  const reaches = dependencyTest(
    (block) => (block === "0" ? [] : [String(Number(block) - 1)]),
    (block) => block === "5",
  );
  expect(["50000", "6", "4"].map(reaches)).toEqual([true, true, false]);
});

it("finds a source from every member of a cycle", () => {
  const graph = { a: ["b", "source"], b: ["a"], c: ["c"], source: [] };
  const reaches = dependencyTest(
    (block) => graph[block],
    (block) => block === "source",
  );
  expect(["a", "b", "c"].map(reaches)).toEqual([true, true, false]);
});
