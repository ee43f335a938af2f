import { expect, it } from "vitest";
import { haveSameValues } from "./deployed-inputs.js";

it.each([
  [{ size: "2", name: '"a"' }, { name: '"a"', size: '"2"' }, true],
  [{ public: "true" }, { public: '"true"\n' }, true],
  [{ size: "2" }, { size: '"3"' }, false],
  [{ name: "null" }, { name: '"null"' }, false],
  [{ size: "2" }, {}, false],
])("the values %j and %j are the same: %s", (one, other, want) => {
  const listOf = (values) => Object.entries(values).map(([key, value]) => ({ key, value }));
  expect(haveSameValues(listOf(one), listOf(other))).toBe(want);
});
