import { number } from "@landform/cty";
import { describe, expect, it } from "vitest";
import { viewOf } from "../diff/change-view.js";
import { diffBlock } from "../diff/diff-block.js";
import { diffJson } from "../diff/diff-value.js";
import {
  changedParts,
  isBlank,
  isBulky,
  isKubernetesSecret,
  isZero,
  mapParts,
  nameOf,
  partsOf,
  sideOf,
  traitsOf,
} from "./sides.js";

const options = { sequences: "aligned", writeOnlyFollow: "object", blanks: "asText" };
const diffOf = (before, after, more) => diffJson(viewOf({ before, after, ...more }), options);
const created = (value, more) => diffOf(null, value, more);

describe("the sides of a diff", () => {
  it.each([
    ["an updated value", diffOf(1, 2), ["=1"], ["=2"]],
    ["a new value", created(1), undefined, ["=1"]],
    ["a deleted value", diffOf(1, null), ["=1"], undefined],
    ["a change of type", diffOf("a", [1]), ['="a"'], ["=1"]],
    ["a value that becomes unknown", diffOf(1, null, { after_unknown: true }), ["=1"], ["=unknown"]],
    [
      "a value that becomes sensitive",
      diffOf("hush", "hush2", { after_sensitive: true }),
      ["=sensitive"],
      ["=sensitive"],
    ],
    [
      "an object",
      diffOf({ kept: 1, gone: 2, blank: "", list: [3] }, { kept: 1, added: 4, blank: "", list: [3, 5] }),
      [".gone=2", ".kept=1", ".list=3"],
      [".added=4", ".kept=1", ".list=3", ".list=5"],
    ],
  ])("of %s", (_, diff, old, next) => {
    const sides = ["delete", "create"].map((action) => sideOf(diff, action));
    expect(sides.map((side) => side && traitsOf(side))).toEqual([old, next]);
    expect(sides.map((side) => side?.action)).toEqual([old && "delete", next && "create"]);
  });
});

describe.each([
  ["list", (...ports) => ports.map((port) => ({ port })), 1],
  ["set", (...ports) => ports.map((port) => ({ port })), 2],
  ["map", (a, b) => ({ a: { port: a }, b: { port: b } }), 1],
])("a %s of blocks", (nesting, blocks, changed) => {
  const inner = { attributes: new Map([["port", { type: number }]]), blockTypes: new Map() };
  const schema = { ...inner, blockTypes: new Map([["rule", { nesting, block: inner }]]) };
  const diff = diffBlock(
    viewOf({ before: { port: 1, rule: blocks(2, 3) }, after: { port: 1, rule: blocks(2, 4) } }),
    schema,
    options,
  );

  it("is one part of its block", () => {
    expect([...partsOf(diff).keys()]).toEqual(["port", "rule"]);
    expect(changedParts(diff)).toMatchObject([["rule", { kind: nesting, action: "update" }]]);
    expect(changedParts(partsOf(diff).get("rule"))).toHaveLength(changed);
  });

  it("is put together again", () => expect(mapParts(diff, (part) => part)).toMatchObject(diff));
});

it.each([
  [{ name: "web" }, "web"],
  [{ Sid: "Read", key: "k" }, "Read"],
  [{ name: "", Key: "team" }, "team"],
  [{ metadata: { name: "web" } }, "web"],
  [{ name: "own", metadata: { name: "web" } }, "own"],
  [{ metadata: { labels: {} } }, undefined],
  [{ name: 7 }, undefined],
  [{ port: 80 }, undefined],
  ["web", undefined],
])("the name of %j is %s", (value, want) => expect(nameOf(created(value))).toBe(want));

it("a sensitive name is no name", () => {
  expect(nameOf(created({ name: "hush" }, { after_sensitive: { name: true } }))).toBeUndefined();
});

it.each([
  ["", ["isBlank"]],
  [[], ["isBlank"]],
  [0, ["isZero"]],
  [false, ["isZero"]],
  [1, []],
  ["a [b]", []],
  ["a\nb", ["isBulky"]],
  ['{"a":1}', ["isBulky"]],
  [[""], ["isBulky"]],
  [{ kind: "Service" }, ["isBulky"]],
  [{ kind: "Secret" }, ["isBulky", "isKubernetesSecret"]],
])("%j is classified as %j", (value, want) => {
  const tests = Object.entries({ isBlank, isZero, isBulky, isKubernetesSecret });
  expect(tests.filter(([, holds]) => holds(created(value))).map(([name]) => name)).toEqual(want);
});
