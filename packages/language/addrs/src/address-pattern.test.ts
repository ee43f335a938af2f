import { DiagnosticList } from "@landform/diagnostics";
import { expect, it } from "vitest";
import { matchedSteps, matchesPattern, patternCoverage, selectsKeys } from "./address-pattern.js";
import { isPattern, parsePattern } from "./parse-pattern.js";
import { parseAbsResourceInstance } from "./parse-resource.js";
import { configResourceOf } from "./resource.js";

it.each([
  ["*", 'module.a["k"].t.x[0]', true],
  ["t.*", "t.x[0]", true],
  ["t.*", "module.a.t.x", false],
  ["t.*", "data.t.x", false],
  ["*t.*", "module.a.t.x", true],
  ["resource.t.*", "t.x", true],
  ["t.w*b", "t.wb", true],
  ["t.w*b", "t.webs", false],
  ["module.*.t.x", 'module.a[0].module.b["k"].t.x', true],
  ["module.*.module.b", "module.a.module.b[1].t.x", true],
  ["module.a.t.*", "module.a[0].t.x", true],
  ["module.a.t.x", 'module.a["k"].t.x[1]', true],
  ["module.a", "module.ab.t.x", false],
  ["module.a[1].*", "module.a[0].t.x", false],
  ["module.a[1].*", "module.a[1].t.x", true],
  ["t.x[*]", 't.x["k"]', true],
  ["t.x[*]", "t.x", false],
  ["t.*[0]", 't.x["0"]', false],
  ['t.x["*"]', 't.x["k"]', false],
  ['t.*["*.com"]', 't.x["a.com"]', false],
  ['t.*["*.com"]', 't.x["*.com"]', true],
  ['t.x[*".com"]', 't.x["a.com"]', true],
  ['t.x["a"*"b"*"a"]', 't.x["aba"]', true],
  ['t.x["ab"*"ba"]', 't.x["aba"]', false],
  ['t.*["a\\"]"]', 't.x["a\\"]"]', true],
  ['t.x["#"*]', 't.x["#1"]', true],
  ['t.x["a"*]', 't.x["ba"]', false],
  ['t.x["a"*]', "t.x[0]", false],
  ['t.x[*"a"]', 't.x["ab"]', false],
  ['t.x[*"a"*]', 't.x["ab"]', true],
  ['t.x[*"c"*]', 't.x["ab"]', false],
  ['t.x["a"*"a"*]', 't.x["ab"]', false],
  ['t.x[*"b"*"b"]', 't.x["ab"]', false],
  ["*.web*", 't.x["a.web"]', false],
  ["t.é*", "t.été", true],
  [`${"*a".repeat(40)}*b`, `t.${"a".repeat(200)}`, false],
])("%s on %s: %s", (text, address, want) => {
  const [pattern, instance] = [parsePattern(text), parseAbsResourceInstance(address)];
  expect(pattern && instance && matchesPattern(pattern, instance)).toBe(want);
});

it.each([
  ["module.a.*", "all"],
  ["module.a[*].t.x[*]", "all"],
  ["module.a[0].*", "some"],
  ['module.a["k"].*', "none"],
  ['*["k"*]', "some"],
  ["t.*", "none"],
])("%s covers %s of a block with for_each in a module with count", (text, want) => {
  const [pattern, instance] = [parsePattern(text), parseAbsResourceInstance("module.a.t.x")];
  expect(pattern && instance && patternCoverage(pattern, configResourceOf(instance), ["number", "string"])).toBe(want);
});

it.each([
  ["t.x*", "all"],
  ["t.x[*]", "none"],
  ["t.*[0]", "none"],
])("%s covers %s of a block without keys", (text, want) => {
  const [pattern, instance] = [parsePattern(text), parseAbsResourceInstance("t.x")];
  expect(pattern && instance && patternCoverage(pattern, configResourceOf(instance), [undefined])).toBe(want);
});

it.each([
  { text: "module.a*", steps: [1, 1, 0], byKey: false },
  { text: "*.x", steps: [2, 2, 1], byKey: false },
  { text: "*.x[*]", steps: [2, 2, 0], byKey: false },
  { text: "*.x[1]", steps: [0, 2, 0], byKey: true },
])("$text matches $steps steps of one address after another", ({ text, steps, byKey }) => {
  const pattern = parsePattern(text) ?? expect.unreachable();
  const instances = ["module.a.t.x[0]", "module.a.t.x[1]", "t.x"].flatMap(
    (each) => parseAbsResourceInstance(each) ?? [],
  );
  expect(instances.map((instance) => matchedSteps(pattern, instance))).toEqual(steps);
  expect(selectsKeys(pattern)).toBe(byKey);
});

it.each(['t.x["*"]', 't.x["\\"*"]', "t.x # all *", "t.x /* one */"])("%s is a plain address", (text) => {
  expect(isPattern(text)).toBe(false);
});

it.each([
  "t.*[",
  "t.*]",
  "t..*",
  ".*",
  "*.",
  "t.x[1*]",
  "t.x[a*]",
  "*[0][1]",
  "*[0]x",
  "t.[*]",
  "t.* x",
  "t.*?",
  "*[1.5]",
])("refuses %s", (text) => {
  const diags = new DiagnosticList();
  expect(parsePattern(text, diags)).toBeUndefined();
  expect(diags.items.map(({ summary }) => summary)).toEqual(["Invalid address pattern"]);
});
