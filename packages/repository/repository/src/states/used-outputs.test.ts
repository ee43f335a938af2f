import { loadConfig } from "@landform/config";
import { dialects } from "@landform/dialect";
import { expect, it } from "vitest";
import { usedOutputs, usesWholeOutputs } from "./used-outputs.js";

const state = "data.terraform_remote_state.net";

it.each([
  {
    code: `output "a" { value = "\${${state}.outputs.cidr}/\${${state}.outputs["zone"].name}" }`,
    want: ["cidr", "zone"],
  },
  { code: `locals {\n a = ${state}\n b = local.a.outputs\n}\noutput "a" { value = local.b.cidr }`, want: ["cidr"] },
  { code: `resource "a_b" "c" {\n rule { cidr = try(${state}.outputs.cidr, "") }\n}`, want: ["cidr"] },
  { code: `module "m" {\n source = "./m"\n depends_on = [${state}]\n}`, want: [] },
  { code: 'output "a" { value = data.terraform_remote_state.other.outputs }', want: [] },
  { meta: "for_each = var.a", code: `output "a" { value = ${state}[var.key].outputs.cidr }`, want: ["cidr"] },
  { meta: "count = 1", code: `output "a" { value = ${state}[0].outputs.cidr }`, want: ["cidr"] },
  { meta: "count = 1", code: `output "a" { value = ${state}[*].outputs.cidr }`, want: undefined, isWhole: true },
  { code: `output "a" { value = ${state}.outputs[var.name] }`, want: undefined },
  { code: `output "a" { value = lookup(${state}.outputs, "cidr") }`, want: undefined },
  { code: `locals { a = ${state}.outputs }\noutput "a" { value = lookup(local.a, var.name, "") }`, want: undefined },
  { code: `output "a" { value = lookup(${state}.outputs.zones, var.name) }`, want: ["zones"] },
  { code: `output "a" { value = lookup(var.a, "b", ${state}.outputs) }`, want: undefined, isWhole: true },
  { code: `output "a" { value = lookup(${state}, "outputs") }`, want: undefined, isWhole: true },
  { code: `output "a" { value = keys(${state}.outputs) }`, want: undefined, isWhole: true },
  { code: `locals { a = "\${${state}.outputs}" }\noutput "a" { value = (local.a).cidr }`, want: ["cidr"] },
  {
    code: `locals { a = ${state}.outputs }\nmodule "m" {\n source = "./m"\n all = local.a\n}`,
    want: undefined,
    isWhole: true,
  },
  {
    code: `locals { a = { net = ${state} } }\noutput "a" { value = local.a.net.outputs.cidr }`,
    want: undefined,
    isWhole: true,
  },
  { json: { output: { a: { value: `\${${state}.outputs.cidr}` } } }, want: ["cidr"] },
  { json: { locals: { a: `\${${state}.outputs}` } }, want: undefined, isWhole: true },
  { json: { resource: { a_b: { c: { rule: [{ cidr: `\${${state}.outputs.cidr}` }] } } } }, want: ["cidr"] },
])("$code $json", async ({ meta = "", code = "", json = {}, want, isWhole = false }) => {
  const files = {
    "main.tf": `data "terraform_remote_state" "net" {\n${meta}\n}\n${code}`,
    "more.tf.json": JSON.stringify(json),
  };
  const { value } = await loadConfig(".", {
    dialect: dialects.terraform,
    files: { list: async () => Object.keys(files), read: async (name) => Buffer.from(files[name] ?? "") },
    resolveModule: () => undefined,
  });
  const [block] = value.root.module.dataResources.values();
  expect(usedOutputs(value.root, block)).toEqual(want);
  expect(usesWholeOutputs(value.root)).toBe(isWhole);
});
