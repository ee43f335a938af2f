import * as fc from "fast-check";
import { expect, it } from "vitest";
import { didYouMean, nearbyName, nearestName } from "./suggestions.js";

it.each([
  { given: "lenght", candidates: ["length", "lower"], nearby: "length", nearest: "length" },
  { given: "maz", candidates: ["min", "max"], nearby: "min", nearest: "max" },
  { given: "upper", candidates: ["abspath"], nearby: undefined, nearest: undefined },
  { given: "größe", candidates: ["große"], nearby: "große", nearest: "große" },
])("$given", ({ given, candidates, nearby, nearest }) => {
  expect(nearbyName(given, candidates)).toBe(nearby);
  expect(nearestName(given, candidates)).toBe(nearest);
  expect(didYouMean(given, candidates)).toBe(nearest === undefined ? "" : ` Did you mean "${nearest}"?`);
});

it.each(["x", "ab", "foo"])("suggests nothing for %s, which is near to any short name", (given) => {
  expect(didYouMean(given, ["y", "id", "fan"])).toBe("");
});

function distance(a: readonly string[], b: readonly string[]): number {
  if (a.length === 0 || b.length === 0) return a.length + b.length;
  const substituted = distance(a.slice(1), b.slice(1));
  return a[0] === b[0] ? substituted : 1 + Math.min(substituted, distance(a.slice(1), b), distance(a, b.slice(1)));
}

it("agrees with the definition of the edit distance", async () => {
  const name = fc.string({ unit: fc.constantFrom("a", "b", "😀", "😁"), maxLength: 6 });
  const property = fc.property(name, fc.array(name), (given, names) => {
    const within = (edits: number) => names.find((other) => distance([...given], [...other]) <= edits);
    expect(nearbyName(given, names)).toBe(within(2));
    expect(nearestName(given, names)).toBe(within(0) ?? within(1) ?? within(2));
  });
  await fc.assert(property, { numRuns: 1000 });
});
