import {
  dynamicNull,
  dynamicUnknown,
  formatPath,
  objectValue,
  stringValue,
  withoutMarksDeepWithPaths,
} from "@landform/cty";
import { expect, it } from "vitest";
import { concealSecrets, withReplacedSecrets } from "./conceal-plan.js";
import { hidingNote } from "./hide-concealed.js";
import { hideOldValues } from "./old-values.js";

function toValue(data) {
  if (typeof data === "string") return stringValue(data);
  if (data === null || data === undefined) return data === null ? dynamicNull : dynamicUnknown;
  return objectValue(new Map(Object.entries(data).map(([name, each]) => [name, toValue(each)])));
}

function planOf(before, after) {
  const change = { action: after === null ? "delete" : "update", before: toValue(before), after: toValue(after) };
  return { changes: [{ change }], drift: [], deferred: [], invocations: [], outputChanges: [] };
}

const hiddenIn = ({ changes: [{ change }] }, side) =>
  withoutMarksDeepWithPaths(change[side]).paths.map(({ path }) => formatPath(path));

it("conceals the caller's secret, the value that it replaces and the copies of that", () => {
  const plan = planOf(
    { url: "db://first-1@h", id: "first-1", host: "h" },
    { url: "db://second-2@h", id: undefined, host: "h" },
  );
  expect(withReplacedSecrets(plan, ["second-2"])).toEqual(["second-2", "first-1"]);
  expect(hiddenIn(concealSecrets(plan, ["second-2"]), "before")).toEqual([".id", ".url"]);
  expect(hiddenIn(concealSecrets(plan, ["second-2"]), "after")).toEqual([".url"]);
});

it.each([
  [{ a: "same", b: "old", c: "" }, { a: "same", b: "new", c: "new" }, []],
  [{ a: { b: "same", c: "old" } }, { a: { b: "same" } }, [".a.c"]],
  [{ a: { key: "old" } }, { a: undefined }, [".a"]],
  [{ a: "old", b: null }, null, [".a"]],
])("marks the old values of %j -> %j", (before, after, want) => {
  expect(hiddenIn(hideOldValues(planOf(before, after)), "before")).toEqual(want);
});

it("replaces an old text, so that the new one can be shown", () => {
  const { changes } = hideOldValues(planOf({ a: "same", b: "old" }, { a: "same", b: "new" }));
  expect(changes).toEqual(planOf({ a: "same", b: "(hidden)" }, { a: "same", b: "new" }).changes);
});

it.each([
  [[], undefined],
  [["a", "a"], "Some values are hidden because they come from a."],
  [["a", "b", "c"], "Some values are hidden because they come from a, b and c."],
  [["a", "b", "c", "d"], "Some values are hidden because they come from a, b and 2 other secrets."],
])("names the labels %j", (secretLabels, want) => {
  expect(hidingNote(secretLabels)).toBe(want);
});
