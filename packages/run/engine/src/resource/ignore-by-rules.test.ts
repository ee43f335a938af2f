import { parseAbsResourceInstance, parsePattern } from "@landform/addrs";
import { traversalOf } from "@landform/hcl";
import { describe, expect, it } from "vitest";
import { evaluated, expressionOf, inFull } from "../../../../../tests/support/value-notation.js";
import { attribute, blockOf } from "../../../../language/schema/src/testing.js";
import { withoutIgnoredChanges } from "./ignore-by-rules.js";

const address = parseAbsResourceInstance("test_object.a");
const schema = blockOf({ id: attribute("computed") });

function parsePath(text: string) {
  return Array.from(text.matchAll(/\[(.+?)\]|\w+/g), ([name, key]) => {
    if (key === undefined) return { kind: "attribute", name };
    return key === "*" ? { kind: "splat" } : { kind: "index", key: JSON.parse(key) };
  });
}

function rule(ignored: string, pattern = "*") {
  const ignoreChanges = ignored === "all" ? "all" : ignored.split(", ").map(parsePath);
  return { pattern: parsePattern(pattern), ignoreChanges };
}

/** `own` is the block's setting. With `isPlanned`, `config` is a provider's response. */
function kept(rules: object[], prior: string, config: string, { own = [], isPlanned = false } = {}): string {
  const ignoreChanges = own === "all" ? own : own.map((text) => traversalOf(expressionOf(text)));
  const instance = { block: { rules }, address, config: { lifecycle: { ignoreChanges } } };
  return inFull(withoutIgnoredChanges(instance, evaluated(prior), evaluated(config), isPlanned ? undefined : schema));
}

describe("the settings that count", () => {
  const [prior, config] = ['{ id = "i", a = 1, b = 1 }', "{ id = null, a = 2, b = 2 }"];
  const allIgnored = "{ id = tostring(null), a = 1, b = 1 }";

  it.each([
    { title: "none", rules: [], want: config },
    { title: "the block's", own: ["a"], rules: [], want: "{ id = null, a = 1, b = 2 }" },
    { title: "a rule's", rules: [rule("b")], want: "{ id = null, a = 2, b = 1 }" },
    { title: "the block's and a rule's", own: ["a"], rules: [rule("b")], want: "{ id = null, a = 1, b = 1 }" },
    { title: "those of two rules", rules: [rule("a"), rule("b")], want: "{ id = null, a = 1, b = 1 }" },
    { title: "no rule for another object", rules: [rule("all", "test_object.b")], want: config },
    { title: "all, in the block", own: "all", rules: [rule("id")], want: allIgnored },
    { title: "all, in a rule", own: ["id"], rules: [rule("a"), rule("all")], want: allIgnored },
  ])("$title", ({ own, rules, want }) => {
    expect(kept(rules, prior, config, { own })).toBe(inFull(want));
  });

  it("change nothing in an object that is created or destroyed", () => {
    expect(kept([rule("a")], "null_object", config)).toBe(inFull(config));
    expect(kept([rule("a")], prior, "null_object")).toBe(inFull("null_object"));
  });
});

describe("the path of a rule", () => {
  const [old, next, mixed] = ["{ x = 1, y = 1 }", "{ x = 2, y = 2 }", "{ x = 1, y = 2 }"];

  it.each([
    ["v.x", old, next, mixed],
    ["v.x", `{ k = { v = ${old} } }`, `{ k = { v = ${next} } }`, `{ k = { v = ${next} } }`],
    ["v.x", `tomap(${old})`, `tomap(${next})`, `tomap(${mixed})`],
    ["v.x", "tomap({ y = 1 })", `tomap(${next})`, "tomap({ y = 2 })"],
    ['v["x"]', `tomap(${old})`, `tomap(${next})`, `tomap(${mixed})`],
    ["v[1].x", `[${old}, ${old}]`, `[${next}, ${next}]`, `[${next}, ${mixed}]`],
    ["v.absent.x", old, next, next],
    ["v[*]", "tolist([1])", "tolist([2, 3])", "tolist([1])"],
    [
      "v[*].x",
      `tolist([${old}, ${old}])`,
      `tolist([${next}, ${next}, ${next}])`,
      `tolist([${mixed}, ${mixed}, ${next}])`,
    ],
    ["v[*].x", `[${old}, ${old}]`, `[${next}]`, `[${mixed}]`],
    ["v[*].x", `tomap({ x = ${old} })`, `tomap({ x = ${next}, k = ${next} })`, `tomap({ x = ${mixed}, k = ${next} })`],
    ["v[*].x", `{ k = ${old} }`, `{ k = ${next} }`, `{ k = ${mixed} }`],
    ["v[*].x[*]", "[{ x = [1] }]", "[{ x = [] }]", "[{ x = [1] }]"],
    ["v[*].k[*].x", `[{ k = [${old}] }]`, `[{ k = [${next}] }]`, `[{ k = [${mixed}] }]`],
    ["v[*][*].x", `toset([{ x = ${old} }])`, `toset([{ x = ${next} }])`, `toset([{ x = ${mixed} }])`],
    [
      "v.a[*].x, v.b[*].y",
      `{ a = [${old}], b = [${old}] }`,
      `{ a = [${next}], b = [${next}] }`,
      `{ a = [${mixed}], b = [{ x = 2, y = 1 }] }`,
    ],
    ["v[*].x", `toset([${old}])`, `sensitive(toset([${next}]))`, `sensitive(toset([${mixed}]))`],
    ["v[*].x", `sensitive(toset([${old}]))`, `toset([${next}])`, `sensitive(toset([${mixed}]))`],
  ])("%s applies when %s becomes %s", (ignored, prior, config, want) => {
    expect(kept([rule(ignored)], `{ v = ${prior} }`, `{ v = ${config} }`)).toBe(inFull(`{ v = ${want} }`));
  });

  it.each([
    ["{}", `{ v = [${next}] }`],
    ["{ v = toset(null) }", `{ v = toset([${next}]) }`],
    [`{ v = tolist([${old}]) }`, `{ v = toset([${next}]) }`],
    [`{ v = [${old}] }`, "{ v = null_list }"],
    [`{ v = [${old}] }`, "{ v = unknown_list }"],
    ['{ v = "old" }', '{ v = "new" }'],
  ])("v[*].x is passed over when %s becomes %s", (prior, config) => {
    expect(kept([rule("v[*].x")], prior, config)).toBe(inFull(config));
  });
});

describe("the elements of a set", () => {
  const setOf = (elements: string[]) => `{ v = toset([${elements.join(", ")}]) }`;
  const keptIn = (prior: string[], config: string[], { ignored = "v[*].note", isPlanned = false } = {}) =>
    kept([rule(ignored)], setOf(prior), setOf(config), { isPlanned });
  /** `?` is not known yet, and `-` is null. */
  const element = (text: string) => {
    const [port, note, protocol = '"tcp"'] = text
      .split(" ")
      .map((word) => ({ "?": "unknown", "-": "tostring(null)" })[word] ?? `"${word}"`);
    return `{ port = ${port}, note = ${note}, protocol = ${protocol} }`;
  };

  it.each([
    {
      title: "are paired by their other arguments",
      prior: ["80 b", "22 a"],
      config: ["80 m", "22 n"],
      want: ["80 b", "22 a"],
    },
    { title: "are paired if each is the only one", prior: ["80 a"], config: ["22 n"], want: ["22 a"] },
    { title: "are new beside the only prior one", prior: ["80 a"], config: ["80 n", "22 n"], want: ["80 a", "22 n"] },
    { title: "are new in place of several", prior: ["80 a", "81 b"], config: ["22 n"], want: ["22 n"] },
    { title: "are new in an empty set", prior: [], config: ["22 n"], want: ["22 n"] },
    { title: "prefer an equal partner", prior: ["80 a", "80 b"], config: ["80 b"], want: ["80 b"] },
    { title: "share no partner", prior: ["80 b"], config: ["80 a", "80 b"], want: ["80 a", "80 b"] },
    {
      title: "choose first if they set more",
      prior: ["80 a tcp", "80 b udp"],
      config: ["80 m -", "80 n tcp"],
      want: ["80 a tcp", "80 b -"],
    },
    {
      title: "do so in any order",
      prior: ["80 a tcp", "80 b udp"],
      config: ["80 n -", "80 m tcp"],
      want: ["80 a tcp", "80 b -"],
    },
    { title: "lose an unknown ignored value", prior: ["80 a", "22 b"], config: ["80 ?"], want: ["80 a"] },
    { title: "may find a partner later", prior: ["80 a", "22 b"], config: ["? a"], want: ["? ?"] },
    { title: "stay known if all partners agree", prior: ["80 a", "22 a"], config: ["? a"], want: ["? a"] },
    { title: "stay known if no partner fits", prior: ["80 a", "22 b"], config: ["? n udp"], want: ["? n udp"] },
    {
      title: "wait for no partner that is taken",
      prior: ["80 a", "22 b"],
      config: ["80 a", "? b"],
      want: ["80 a", "? b"],
    },
    {
      title: "wait for no partner once planned",
      prior: ["80 a", "22 b"],
      config: ["? n"],
      want: ["? n"],
      isPlanned: true,
    },
  ])("$title", ({ prior, config, want, isPlanned }) => {
    expect(keptIn(prior.map(element), config.map(element), { isPlanned })).toBe(inFull(setOf(want.map(element))));
  });

  it("are paired without any of the ignored arguments", () => {
    const [prior, config] = [
      ["80 a tcp", "22 b tcp"],
      ["80 n udp", "22 n udp"],
    ].map((texts) => texts.map(element));
    expect(keptIn(prior, config, { ignored: "v[*].note, v[*].protocol" })).toBe(inFull(setOf(prior)));
  });

  it("need not be objects", () => {
    const [prior, config] = [
      ["tolist([1, 80])", "tolist([2, 22])"],
      ["tolist([3, 80])", "tolist([3, 22])"],
    ];
    expect(keptIn(prior, config, { ignored: "v[*][0]" })).toBe(inFull(setOf(prior)));
  });

  it("may be wholly unknown", () => {
    const config = ["unknown_object", '{ a = "new" }'];
    expect(keptIn(['{ a = "old" }'], config, { ignored: "v[*].a" })).toBe(
      inFull(setOf(["unknown_object", '{ a = "old" }'])),
    );
  });

  const [same, other, undecided] = ['"old"', '"new"', "unknown"];
  it.each([
    ["1", "1", same],
    ["1", "2", other],
    ["1", "null", other],
    ["null", "1", same],
    ["unknown", '"a"', undecided],
    ["{ a = 1, b = null }", "{ a = 1, b = 2 }", same],
    ["{ a = 1, b = 1 }", "{ a = 1, b = 2 }", other],
    ["{ a = 1, b = null }", "{ a = 1 }", other],
    ["{ a = 1 }", "tomap({ a = 1 })", other],
    ['{ a = "1" }', "null_object", other],
    ["{ a = unknown, b = 2 }", '{ a = "1", b = 2 }', undecided],
    ["{ a = unknown, b = 1 }", '{ a = "1", b = 2 }', other],
    ["tomap({ a = unknown })", 'tomap({ a = "1" })', undecided],
    ["empty_map", 'tomap({ a = "1" })', other],
    ["tolist([])", "tolist([1])", same],
    ["toset([])", "toset([1])", same],
    ["tolist([])", "unknown_list", other],
    ["tolist([unknown])", 'tolist(["a"])', undecided],
    ["tolist([1, null])", "tolist([1, 2])", same],
    ["tolist([1, 2])", "tolist([2, 1])", other],
    ["tolist([1, 2])", "tolist([1, 3])", other],
    ["tolist([1])", "tolist([1, 2])", other],
    ["tolist([1])", "toset([1])", other],
    ['tolist(["a"])', "null_list", other],
    ["toset([2, null])", "toset([1, 2])", same],
    ["toset([1, 2])", "toset([1, 3])", other],
  ])("with the argument %s, which was %s, have the note %s", (now, before, note) => {
    const prior = [1, 2].map((port) => `{ port = ${port}, argument = ${before}, note = "old" }`);
    const withNote = (text: string) => `{ port = 1, argument = ${now}, note = ${text} }`;
    expect(keptIn(prior, [withNote('"new"')])).toBe(inFull(setOf([withNote(note)])));
  });

  it.each([
    ['{ a = "1", b = "2" }', '{ a = "1", b = "1" }', '{ a = "1", b = unknown }'],
    ['tomap({ a = "1", b = "2" })', 'tomap({ a = "1", b = "1" })', 'tomap({ a = "1", b = unknown })'],
    ['tolist(["1", "2"])', 'tolist(["1", "1"])', 'tolist(["1", unknown])'],
    ['["1", "2"]', '["1", "1"]', '["1", unknown]'],
    ['tomap({ a = "1", b = "1" })', 'tomap({ a = "1", c = "1" })', "unknown_map"],
    ['tolist(["1"])', 'tolist(["1", "2"])', "unknown_list"],
    ["null_map", 'tomap({ a = "1" })', "unknown_map"],
  ])("that may find a partner later turn the note %s, which was %s, into %s", (now, before, want) => {
    const prior = ["80", "22"].map((port) => `{ port = "${port}", note = ${before} }`);
    const withNote = (text: string) => `{ port = unknown, note = ${text} }`;
    expect(keptIn(prior, [withNote(now)])).toBe(inFull(setOf([withNote(want)])));
  });
});
