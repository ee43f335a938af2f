import { isWhollyKnown, stringValue, valueToJson, withoutMarksDeep } from "@landform/cty";
import { parseExpression } from "@landform/hcl";
import { expect, it } from "vitest";
import { loadValues } from "../testdata/load-values.js";

const call = (name, body) => `module "${name}" {\nsource = "./m"\n${body}\n}\n`;
const files = {
  "main.tf": [
    'variable "given" { type = number }\nvariable "preset" { default = "x" }\nvariable "missing" {}\n',
    'resource "a_b" "c" {}\nlocals {\nloop = local.loop\nbroken = 1 + "a"\nmixed = { id = a_b.c.id, n = 1 }\n',
    "back = module.mutual.directory\n}\n",
    'resource "a_b" "two" { count = 2 }\nresource "a_b" "none" { count = 0 }\ndata "a_b" "none" { count = 0 }\n',
    'resource "a_b" "off" {\nlifecycle { enabled = false }\n}\n',
    call("off", 'name = "x"\nlifecycle { enabled = false }'),
    call("one", "name = var.preset"),
    call("counted", 'count = 2\nname = "n${count.index}"'),
    call("keyed", 'for_each = { a = "p" }\nname = each.value'),
    call("late", 'for_each = a_b.c.tags\nname = "p"'),
    call("named", 'for_each = toset(["a"])\nname = each.value'),
    call("many", 'count = 1001\nname = "n${count.index}"'),
    call("mutual", "name = local.back"),
    call("cyclic", "count = length(module.cyclic)\nname = module.cyclic[0].upper"),
  ].join(""),
  "m/main.tf":
    'variable "name" {}\noutput "upper" { value = upper(var.name) }\noutput "directory" { value = path.module }',
};

it.each([
  ["[var.given + 1, var.preset, terraform.workspace, tofu.workspace]", [3, "x", "prod", "prod"]],
  ["local.mixed.n", 1],
  ["[local.broken, 2][1]", 2],
  ["module.one", { directory: "m", upper: "X" }],
  ["module.counted[*].upper", ["N0", "N1"]],
  ['module.keyed["a"].upper', "P"],
  ["module.mutual.upper", "M"],
  ["[length(a_b.two), try(a_b.none[0].id, null), data.a_b.none[*].id]", [2, null, []]],
  ["[module.off, a_b.off]", [null, null]],
  ["a_b.two[0].id", undefined],
  ['try(provider::p::f(), "fallback")', undefined],
  ['try(landform::compute(0, []), "fallback")', undefined],
  ['try(terraform.applying, "fallback")', undefined],
  ["var.missing", undefined],
  ["local.mixed.id", undefined],
  ["local.loop", undefined],
  ['try(local.broken, "fallback")', undefined],
  ['module.late["a"].upper', undefined],
  ["module.cyclic[0].upper", undefined],
  ["timestamp()", undefined],
])("%s is %j", async (source, want) => {
  const values = await loadValues(files, { given: stringValue("2") });
  expect(plain(values.evaluate(parseExpression(source, "test").value))).toEqual(want);
});

it.each([
  ["one", undefined, "X"],
  ["off", undefined, "X"],
  ["keyed", "a", "P"],
  ["keyed", "gone", undefined],
  ["keyed", undefined, undefined],
  ["named", "gone", "GONE"],
  ["counted", 5, "N5"],
  ["many", 1000, "N1000"],
  ["late", "a", "P"],
])("module %s has an instance with the key %s, whose output is %s", async (name, key, want) => {
  const child = (await loadValues(files)).at([{ name, key }]);
  expect([child.address, plain(child.output("upper"))]).toEqual([[{ name, key }], want]);
});

it("gives the nearest module for a call that has been removed", async () => {
  const path = ["one", "removed"].map((name) => ({ name, key: undefined }));
  expect((await loadValues(files)).at(path).address).toEqual(path.slice(0, 1));
});

it.each([
  [40, "X"],
  [1000, undefined],
])("the end of a chain of %i modules is %s", async (length, want) => {
  const calls = Array.from({ length }, (_, at) => call(`m${at + 1}`, `name = module.m${at}.upper`));
  const values = await loadValues({ ...files, "main.tf": call("m0", 'name = "x"') + calls.join("") });
  expect(plain(values.at([{ name: `m${length}`, key: undefined }]).output("upper"))).toBe(want);
});

/** Undefined unless it is wholly known. */
function plain(marked) {
  const { value } = withoutMarksDeep(marked);
  return isWhollyKnown(value) ? JSON.parse(valueToJson(value, value.type)) : undefined;
}
