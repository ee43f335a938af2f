import { formatPath, indexStep } from "@landform/cty";
import { traversalOf } from "@landform/hcl";
import { describe, expect, it } from "vitest";
import { evaluated, expressionOf, inFull } from "../../../../../tests/support/value-notation.js";
import { attribute, blockOf, nested } from "../../../../language/schema/src/testing.js";
import { applied, formatState } from "../testing/engine-fixture.js";
import { TestCloud } from "../testing/test-provider.js";
import { ignoreChanges, keepPrior, pathOf, updateAt } from "./ignore-changes.js";

const traversal = (text: string) => traversalOf(expressionOf(text));

describe("ignoring a list of attributes", () => {
  /** Each row has the ignored paths, and the prior, the configured and the resulting value of `v`. */
  const check = (ignored: string, prior: string, config: string, want: string) => {
    const [before, now] = [prior, config].map((value) => evaluated(`{ v = ${value} }`));
    const result = ignoreChanges(ignored.split(", ").map(traversal), before, now, undefined);
    expect(inFull(result)).toBe(inFull(`{ v = ${want} }`));
  };

  it.each([
    ["v", "1", "2", "1"],
    ["v", "1", "null", "1"],
    ["v", '"old"', "unknown", '"old"'],
    ["v.a", "{ a = 1, b = 1 }", "{ a = 2, b = 2 }", "{ a = 1, b = 2 }"],
    ["v.a, v.b", "{ a = 1, b = 1, c = 1 }", "{ a = 2, b = 2, c = 2 }", "{ a = 1, b = 1, c = 2 }"],
    ["v[1]", "tolist([1, 1])", "tolist([2, 2])", "tolist([2, 1])"],
    ["v[0]", "[1, 1]", "[2, 2]", "[1, 2]"],
    ["v[0]", "tolist([1])", 'tolist(["x"])', "tolist([1])"],
    ["v[0]", "tolist([1])", 'tolist(["x", "y"])', '[1, "y"]'],
    [
      'v["k"].a',
      "tomap({ k = { a = 1, b = 1 } })",
      "tomap({ k = { a = 2, b = 2 } })",
      "tomap({ k = { a = 1, b = 2 } })",
    ],
  ])("%s keeps its prior value when %s becomes %s", check);

  it.each([
    ["v[1]", "tolist([1])", "tolist([2, 2])", "tolist([2, 2])"],
    ["v[1]", "tolist([1, 1])", "tolist([2])", "tolist([2])"],
    ["v.a", "null_object", '{ a = "new" }', '{ a = "new" }'],
    ["v.a", '{ a = "old" }', "null_object", "null_object"],
    ["v.a", '{ a = "old" }', "unknown_object", "unknown_object"],
    ["v[0]", "toset([0, 1])", "toset([0, 2])", "toset([0, 2])"],
  ])("%s has no effect when %s becomes %s", check);

  it.each([
    ['v["k"]', "tomap({ k = 1, o = 1 })", "tomap({ k = 2, o = 2 })", "tomap({ k = 1, o = 2 })"],
    ['v["k"]', "tomap({ k = 1, o = 1 })", "tomap({ o = 2 })", "tomap({ k = 1, o = 2 })"],
    ['v["k"]', "tomap({ o = 1 })", "tomap({ k = 2, o = 2 })", "tomap({ o = 2 })"],
    ['v["k"]', "null_map", 'tomap({ k = "new" })', "empty_map"],
    ['v["k"]', 'tomap({ k = "old", o = "old" })', "null_map", 'tomap({ k = "old" })'],
    ['v["k"]', 'tomap({ o = "old" })', "null_map", "null_map"],
    ['v["k"]', 'tomap({ k = "old" })', "unknown_map", "unknown_map"],
    ['v["k"]', "{ k = 1 }", "tomap({ k = 2, o = 2 })", "tomap({ k = 1, o = 2 })"],
    ['v["k"]', '"text"', "tomap({ k = 2, o = 2 })", "tomap({ o = 2 })"],
    ['v["k"]', "tomap({ k = 1 })", 'tomap({ k = "x", o = "y" })', '{ k = 1, o = "y" }'],
    ['v.a["k"]', "{ a = tomap({ o = 1 }) }", "{ a = tomap({ k = 2, o = 2 }) }", "{ a = tomap({ o = 2 }) }"],
    // As in Terraform, a key of something that is no map stands for the whole value.
    ['v["k"]', "{ k = 1, o = 1 }", "{ k = 2, o = 2 }", "{ k = 1, o = 1 }"],
  ])("the key %s is as before when %s becomes %s", check);

  it.each([
    ["v", "sensitive(1)", "2", "sensitive(1)"],
    ["v.a", "sensitive({ a = 1 })", "{ a = 2 }", "{ a = sensitive(1) }"],
    ["v.a", "sensitive({ a = 1 })", "sensitive({ a = 1 })", "sensitive({ a = 1 })"],
    ["v[0]", "tolist([1, 1])", "sensitive(tolist([2, 2]))", "sensitive(tolist([1, 2]))"],
    ['v["k"]', "tomap({ k = 1 })", "sensitive(tomap({ k = 2 }))", "sensitive(tomap({ k = 1 }))"],
  ])("%s stays sensitive when %s becomes %s", check);
});

describe("ignoring all attributes", () => {
  const schema = blockOf({
    id: attribute("computed"),
    name: attribute("required"),
    zone: attribute("optional computed"),
    disk: nested("single", { id: attribute("computed"), size: attribute("optional") }),
  });
  const prior = evaluated('{ id = "i", name = "old", zone = "z", disk = { id = "d", size = "1" } }');
  const config = evaluated('{ name = "new" }');

  it("gives the prior arguments, without what only the provider sets", () => {
    expect(inFull(ignoreChanges("all", prior, config, schema))).toBe(
      inFull('{ id = tostring(null), name = "old", zone = "z", disk = { id = tostring(null), size = "1" } }'),
    );
  });

  it("gives the whole prior object in place of a provider's response", () => {
    expect(ignoreChanges("all", prior, config, undefined)).toEqual(prior);
  });

  it("leaves a new object as it is configured", () => {
    expect(ignoreChanges("all", evaluated("null_object"), config, schema)).toEqual(config);
  });
});

describe("paths", () => {
  it("follow the steps of a traversal", () => {
    expect(formatPath(pathOf(traversal('rule[0].tags["Name"]')))).toBe('.rule[0].tags["Name"]');
  });

  it("name the whole value if they are empty", () => {
    const config = evaluated("2");
    expect(inFull(keepPrior([], evaluated("1"), config, config))).toBe("1");
  });

  it.each(['toset(["a"])', "null_list", "unknown_list", "tolist([])"])("lead to no element of %s", (value) => {
    expect(inFull(updateAt(evaluated(value), [indexStep(0)], () => evaluated('"new"')))).toBe(inFull(value));
  });
});

it.each([
  { before: '"x"', after: "tomap({ a = 1, b = 2 })", ignored: 'value["a"]', want: '{"b":2}' },
  { before: "tomap({ a = 1 })", after: 'tomap({ a = "x" })', ignored: 'value["a"]', want: '{"a":1}' },
  {
    before: "tomap({ a = 1 })",
    after: 'tomap({ b = "x", c = "y" })',
    ignored: 'value["a"], value["b"]',
    want: '{"a":1,"c":"y"}',
  },
  {
    before: "tolist([{ a = 1 }])",
    after: 'tolist([{ a = "x" }, { a = "y" }])',
    ignored: "value[0].a",
    want: '[{"a":1},{"a":"y"}]',
  },
])("ignores $ignored when $before becomes $after", async ({ before, after, ignored, want }) => {
  const config = (value: string) => `resource "test_object" "a" {
    value = ${value}
    lifecycle { ignore_changes = [${ignored}] }
  }`;
  const cloud = new TestCloud();
  const { state: priorState } = await applied(config(before), { cloud });
  const { state, diagnostics } = await applied(config(after), { cloud, priorState });
  expect(diagnostics).toBe("");
  expect(formatState(state)).toContain(`"value":{"value":${want},`);
});
