import { expect, it } from "vitest";
import { crowdedComponents, crowdOf } from "./component-crowd.js";

const keys = (count) => Array.from({ length: count }, (_, index) => `k${index}`);

it.each([
  { oldKeys: [[5000], [5000]], want: [] },
  {
    oldKeys: [
      [5000, 5000],
      [1, 5000],
    ],
    want: [],
  },
  { oldKeys: [[5000], [1, 5001]], want: [0, 1] },
  { oldKeys: [[10_000], [16], [17], []], want: [0, 2] },
])("components whose members have $oldKeys old keys are too many to compare: $want", ({ oldKeys, want }) => {
  const components = oldKeys.map((counts, key) => ({ key, others: counts.map(keys) }));
  expect(Array.from(crowdedComponents(components), ({ key }) => key)).toEqual(want);
});

it.each([
  { taken: [], want: { from: ["x", "y"], to: ["a", "b"], ends: ["a1", "a2", "b1", "x1", "x2", "y1"] } },
  { taken: ["a1", "x1"], want: { from: ["x", "y"], to: ["a", "b"], ends: ["a1", "a2", "b1", "x1", "x2", "y1"] } },
  { taken: ["b1"], want: { from: ["x"], to: ["a"], ends: ["a1", "a2", "x1", "x2"] } },
  { taken: ["y1"], want: { from: ["x"], to: ["a", "b"], ends: ["a1", "a2", "b1", "x1", "x2"] } },
  { taken: ["x1", "x2", "y1"], want: { from: [], to: [], ends: [] } },
])("what remains of a crowd once $taken are taken", ({ taken, want }) => {
  const crowded = [
    { key: "a", vacancies: ["a1", "a2"], others: [["x", "without_objects"]] },
    { key: "b", vacancies: ["b1"], others: [["x", "y"]] },
  ];
  const orphansByKey = new Map(Object.entries({ x: ["x1", "x2"], y: ["y1"] }));
  expect(crowdOf(crowded, orphansByKey, new Set(taken))).toEqual(want);
});
