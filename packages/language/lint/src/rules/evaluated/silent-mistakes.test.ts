import { describe, expect, it } from "vitest";
import { findingsOf } from "../../testdata/lint-text.js";
import { droppedAttribute } from "./dropped-attribute.js";
import { idleTrigger } from "./idle-trigger.js";

// tests/conformance/evaluated-rules.test.ts compares the triggers with Terraform's plans.

const detailsOf = async (rule, texts) => (await findingsOf(rule, texts)).map(({ detail }) => detail);

describe("an attribute that a variable's type drops", () => {
  const pool = "object({ size = optional(number), spot = optional(bool) })";
  const locals = "locals {\ntypo = { sopt = true }\nwider = { region = 1 }\nloop = local.loop\n}\n";
  const called = (type, value) => ({
    "main.tf": `${locals}module "m" {\nsource = "./m"\nv = ${value}\n}\n`,
    "m/main.tf": `variable "v" { type = ${type} }`,
  });

  it.each([
    [pool, "{ sopt = true }", 1],
    [pool, "{ region = 1, zone = 2 }", 2],
    [`list(${pool})`, "[{ size = 1 }, { sopt = true }]", 1],
    [`map(object({ pool = ${pool} }))`, "{ a = { pool = { sopt = true } } }", 1],
    [`set(${pool})`, "[for n in [1] : { sise = n }]", 1],
    [`map(${pool})`, '{ for n in ["a"] : n => { sopt = true } }', 1],
    [pool, "(true ? { sopt = true } : null)", 1],
    [pool, "merge({ size = 1 }, { sopt = true })", 1],
    [pool, "local.typo", 1],
    [`list(${pool})`, "[local.typo, local.typo]", 1],
    [pool, "local.wider", 0],
    [pool, "local.loop", 0],
    [pool, "{ size = 1, (path.module) = 2 }", 0],
    [`map(list(${pool}))`, '{ for n in ["a"] : n => { size = 1 }... }', 0],
    [pool, "merge([{ size = 1 }]...)", 0],
    [pool, "each.value\nfor_each = { a = { sopt = true }, b = local.typo, c = { region = 1 } }", 2],
    [pool, "each.value.pool\nfor_each = { a = { pool = { sopt = true }, pools = 1, sise = 1 } }", 1],
    [pool, "each.value[0]\nfor_each = { a = { sopt = true } }", 0],
    [pool, "each.value\nfor_each = each.value", 0],
    ["map(any)", "{ a = { sopt = true } }", 0],
    ["any", "{ sopt = true }", 0],
  ])("%s given %s", async (type, value, count) => {
    expect(await detailsOf(droppedAttribute, called(type, value))).toHaveLength(count);
  });

  it("names the variable and the attribute that may be meant", async () => {
    const texts = {
      ...called(pool, "{ sopt = true }"),
      "v.tf": `variable "w" {\ntype = ${pool}\ndefault = { zone = 1 }\n}`,
    };
    expect(await detailsOf(droppedAttribute, texts)).toEqual([
      'The type of var.v of module.m has no such attribute, so its value is dropped. Did you mean "spot"?',
      "The type of var.w has no such attribute, so its value is dropped. Correct its name, or remove it.",
    ]);
  });
});

describe("a trigger that never fires", () => {
  const watched = `
variable "map" { type = map(string) }
variable "any" { default = { a = 1 } }
resource "random_pet" "a" { keepers = { release = var.any } }
resource "null_resource" "many" {
  count    = 2
  triggers = var.any
}
resource "a_b" "c" {
  options = var.map
  body    = { size = 1 }
  metadata { labels = { app = "web" } }
}
resource "terraform_data" "object" { input = { release = 1, inner = var.map } }
resource "terraform_data" "map" { triggers_replace = var.map }
resource "terraform_data" "any" { input = var.any }
`;
  it.each([
    ["random_pet.a.keepers.release", 'Write ["release"] in place of .release.'],
    ['random_pet.a.keepers["relase"]', 'Did you mean "release"?'],
    ["null_resource.many[0].triggers.a", 'Write ["a"]'],
    ["a_b.c.options.a", 'Write ["a"]'],
    ["a_b.c.tags.Name", 'Write ["Name"]'],
    ["a_b.c.metadata[0].labels.app", 'Write ["app"]'],
    ['terraform_data.object.input["release"]', "Write .release"],
    ["terraform_data.object.output[each.key]", "tomap"],
    ["terraform_data.object.input.relase", 'Did you mean "release"?'],
    ["terraform_data.object.input.inner.a", "from input.inner, which is a map"],
    ["terraform_data.object.ouput", 'Did you mean "output"?'],
    ["terraform_data.map.triggers_replace.a", 'Write ["a"]'],
    ["data.a_b.c.id", "Only managed resources"],
    ["random_pet.a", undefined],
    ["random_pet.a.keepers", undefined],
    ['random_pet.a.keepers["release"]', undefined],
    ['null_resource.many[0].triggers["b"]', undefined],
    ['a_b.c.metadata[0].labels["other"]', undefined],
    ["a_b.c.body.size", undefined],
    ["a_b.c.body.tags.a", undefined],
    ["terraform_data.object.input.release", undefined],
    ["terraform_data.map.triggers_replace[each.key]", undefined],
    ['terraform_data.any.input["b"]', undefined],
  ])("%s", async (trigger, advice) => {
    const text = `${watched}resource "a_b" "d" {\nfor_each = var.map\nlifecycle { replace_triggered_by = [${trigger}] }\n}\n`;
    expect(await detailsOf(idleTrigger, text)).toEqual(advice ? [expect.stringContaining(advice)] : []);
  });
});
