import { dynamic, listOf, mapOf, number, objectOf, setOf, string, tupleOf } from "@landform/cty";
import { describe, expect, it } from "vitest";
import { diffOptions } from "../render/render-plan.js";
import { partsOf } from "../smallest/sides.js";
import { viewOf } from "./change-view.js";
import { diffBlock, diffSchemaless } from "./diff-block.js";

const symbols = { "no-op": "=", create: "+", update: "~", delete: "-" };

/** A tree on one line, such as `~{v ~1>2}`. A `!` marks what forces a replacement, and `?` is unknown. */
function format(node) {
  const start = symbols[node.action] + (node.forcesReplacement ? "!" : "");
  const parts = [...partsOf(node)];
  switch (node.kind) {
    case "primitive": {
      const sides = { update: [node.before, node.after], delete: [node.before] }[node.action] ?? [node.after];
      return start + sides.map((side) => JSON.stringify(side)).join(">");
    }
    case "unknown":
      return node.before ? `${start}?(${format(node.before)})` : `${start}?`;
    case "typeChange":
      return `${start}(${format(node.before)} ${format(node.after)})`;
    case "list":
    case "set":
      return `${start}[${parts.map(([, part]) => format(part)).join(", ")}]`;
    case "map":
    case "object":
    case "block":
      return `${start}{${parts.map(([key, part]) => `${key} ${format(part)}`).join(", ")}}`;
    default:
      return start + node.kind;
  }
}

const blockOf = (attributes, blockTypes = {}) => ({
  attributes: new Map(Object.entries(attributes)),
  blockTypes: new Map(Object.entries(blockTypes)),
});
const inner = blockOf({ v: { type: number } });

/** The diff of the one member `x` of `schema`, whose marks are in `flags`. */
function diffOfX(schema, before, after, flags = {}, dialect = "terraform") {
  const { forces, ...marks } = flags;
  const sides = Object.entries({ before, after, ...marks }).map(([side, x]) => [side, { x }]);
  const view = viewOf({ ...Object.fromEntries(sides), replace_paths: forces && [["x", ...forces]] });
  const { attributes, blocks } = diffBlock(view, schema, diffOptions({ dialect }));
  if (attributes.has("x")) return format(attributes.get("x"));
  return blocks
    .get("x")
    ?.map(({ key, diff }) => (key === undefined ? format(diff) : `${key} ${format(diff)}`))
    .join(", ");
}

const unknown = { after_unknown: true };
const sensitive = { before_sensitive: true, after_sensitive: true };

describe("an attribute", () => {
  it.each([
    [number, 1, 1, {}, "=1"],
    [number, 1, 2, {}, "~1>2"],
    [number, null, 2, {}, "+2"],
    [number, 1, null, {}, "-1"],
    [number, null, null, {}, undefined],
    [number, 1, 2, { forces: [] }, "~!1>2"],
    [number, null, undefined, unknown, "+?"],
    [number, 1, undefined, { ...unknown, forces: [] }, "~!?(-1)"],
    [number, 1, 1, sensitive, "=sensitive"],
    [number, 1, 2, sensitive, "~sensitive"],
    [number, 1, 1, { after_sensitive: true }, "~sensitive"],
    [number, 1, 1, { before_sensitive: true }, "~sensitive"],
    [listOf(number), [1, 2], [2], {}, "~[-1, =2]"],
    [listOf(number), [1], [1, 2], { after_sensitive: [false, true] }, "~[=1, +sensitive]"],
    [tupleOf([number, string]), [1, "a"], [1, "b"], {}, '~[=1, ~"a">"b"]'],
    [setOf(number), [1, 2], [1, 3], {}, "~[=1, -2, +3]"],
    [mapOf(number), { a: 1, b: null }, { b: 2, c: 3 }, { forces: ["c"] }, "~{a -1, b ~null>2, c +!3}"],
    [objectOf({ a: number, b: number }), { a: null, b: null }, { a: 1, b: null }, {}, "~{a +1}"],
    [dynamic, { a: [1] }, { a: [1, true] }, {}, "~{a ~[=1, +true]}"],
    [dynamic, 1, "1", {}, '~(-1 +"1")'],
    [dynamic, [1], { a: 1 }, {}, "~(-[-1] +{a +1})"],
  ])("of a type, case %#", (type, before, after, flags, want) => {
    expect(diffOfX(blockOf({ x: { type } }), before, after, flags)).toBe(want);
  });

  // The legacy SDK cannot tell an empty string from null.
  it.each([
    ["terraform", "legacy", "", "a", '+"a"'],
    ["terraform", "legacy", "a", "", '-"a"'],
    ["terraform", "legacy", null, "", "=null"],
    ["terraform", "current", "", "a", '~"">"a"'],
    ["terraform", "current", null, "", '+""'],
    ["tofu", "current", "", "a", '+"a"'],
    ["tofu", "current", null, "", undefined],
  ])("in %s, with a %s schema, from %j to %j", (dialect, sdk, before, after, want) => {
    const schema = blockOf({ x: { type: string }, ...(sdk === "current" && { any: { type: dynamic } }) });
    expect(diffOfX(schema, before, after, {}, dialect)).toBe(want);
  });
});

describe("a nested attribute", () => {
  it.each([
    ["single", { v: 1 }, { v: 2 }, {}, "~{v ~1>2}"],
    ["single", { v: 1 }, null, {}, "-{v -1}"],
    ["single", { v: 1 }, { v: 2 }, sensitive, "~sensitive"],
    ["single", { v: 1 }, undefined, unknown, "~?(~{v ~?(-1)})"],
    ["list", [{ v: 1 }], [{ v: 2 }, { v: 1 }], {}, "~[~{v ~1>2}, +{v +1}]"],
    ["list", [{ v: 1 }], undefined, unknown, "~?(-[-{v -1}])"],
    ["set", [{ v: 1 }], [{ v: 2 }], {}, "~[-{v -1}, +{v +2}]"],
    ["map", { a: { v: 1 } }, { a: { v: 1 }, b: { v: 2 } }, {}, "~{a ={v =1}, b +{v +2}}"],
  ])("%s, from %j to %j with %j", (nesting, before, after, flags, want) => {
    const schema = blockOf({ x: { nestedType: { nesting, attributes: inner.attributes } } });
    expect(diffOfX(schema, before, after, flags)).toBe(want);
  });
});

describe("nested blocks", () => {
  it.each([
    ["single", null, { v: 1 }, {}, "+{v +1}"],
    ["single", null, null, {}, undefined],
    ["group", { v: 1 }, { v: 2 }, {}, "~{v ~1>2}"],
    ["list", [{ v: 1 }, { v: 2 }], [{ v: 2 }], {}, "~{v ~1>2}, -{v -2}"],
    ["list", [{ v: 1 }], [{ v: 1 }, { v: 2 }], { forces: [] }, "=!{v =1}, +!{v +2}"],
    ["list", [{ v: 1 }], [{ v: 2 }], { forces: [0, "v"] }, "~{v ~!1>2}"],
    ["set", [{ v: 1 }], [{ v: 2 }], {}, "-{v -1}, +{v +2}"],
    ["map", { a: { v: 1 } }, { b: { v: 1 } }, {}, "a -{v -1}, b +{v +1}"],
    ["list", null, undefined, unknown, "~?"],
    ["list", [{ v: 1 }, { v: 2 }], undefined, { ...unknown, forces: [] }, "~!?, -{v -1}, -{v -2}"],
    ["list", [{ v: 1 }], [{ v: 2 }], sensitive, "~sensitiveBlock"],
    ["list", [{ v: 1 }], [{ v: 1 }], sensitive, "=sensitiveBlock"],
    ["list", [{ v: 1 }], [{ v: 1 }], { after_sensitive: [true] }, "~sensitiveBlock"],
    ["list", [{ v: 1 }], [{ v: 2 }, { v: 3 }], { before_sensitive: true }, "~sensitiveBlock, +{v +3}"],
    ["list", [{ v: 1 }, { v: 2 }], [{ v: 3 }], { after_sensitive: true }, "~sensitiveBlock, -{v -2}"],
    ["list", [{ v: 1 }], [], { before_sensitive: [{ v: true }], after_sensitive: true }, "-{v -sensitive}"],
  ])("%s, from %j to %j with %j", (nesting, before, after, flags, want) => {
    expect(diffOfX(blockOf({}, { x: { nesting, block: inner } }), before, after, flags)).toBe(want);
  });
});

it.each([
  ["terraform", 2, "~{secret =writeOnly, v ~1>2}"],
  ["tofu", 2, "~{secret ~writeOnly, v ~1>2}"],
  ["tofu", 1, "={secret =writeOnly, v =1}"],
])("in %s, a write-only attribute beside one that becomes %d", (dialect, v, want) => {
  const schema = blockOf({ secret: { type: string, writeOnly: true }, v: { type: number } });
  const diff = diffBlock(viewOf({ before: { v: 1 }, after: { v } }), schema, diffOptions({ dialect }));
  expect(format({ ...diff, attributes: new Map([...diff.attributes].sort(([a], [b]) => a.localeCompare(b))) })).toBe(
    want,
  );
});

it("compares objects without a schema by their shape", () => {
  const view = viewOf({ before: { a: 1, b: null }, after: { a: [1], b: null }, after_unknown: { c: true } });
  expect(format(diffSchemaless(view, diffOptions({ dialect: "tofu" })))).toBe("~{a ~(-1 +[+1]), c +?}");
});
