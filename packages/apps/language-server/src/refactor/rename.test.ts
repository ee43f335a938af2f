import { symlink, writeFile } from "node:fs/promises";
import { describe, expect, it } from "vitest";
import { editFiles, withCursor } from "../testdata/edit-files.js";

type Files = Readonly<Record<string, string>>;
const mapped = (files: Files, change: (text: string) => string): Files =>
  Object.fromEntries(Object.entries(files).map(([name, text]) => [name, change(text)]));
const moved = (from: string, to: string): string => `\nmoved {\n  from = ${from}\n  to   = ${to}\n}\n`;
const call = (name: string, more = ""): string => `module "${name}" {\n  source = "./m"\n${more}}\n`;
const output = { "m/main.tf": `output "‸§" {\n  value = 1\n}\n` };

/** `§` stands for the name that changes from `old` to `new`, and `«…»` for text that is added. */
const cases: Readonly<Record<string, Files>> = {
  "a variable, in variable files and tests": {
    "main.tf": `variable "§" {\n  validation {\n    condition = var.‸§ != ""\n  }\n}\nlocals {\n  old = "é \${var.§}"\n  b   = [for var in [] : var.old]\n}\n`,
    "a_override.tf": `variable "§" {}\n`,
    "main.tofu": `variable "§" {}\n`,
    "terraform.tfvars": "§ = { old = 1 }\n",
    "env/prod.tfvars.json": `{"§": "old"}`,
    "other/main.tf": `variable "old" {}\n`,
    "other/a.tfvars": "old = 1\n",
    "tests/a.tftest.hcl": `variables {\n  § = 1\n}\nrun "a" {\n  variables {\n    § = var.§\n  }\n  expect_failures = [var.§]\n}\nrun "b" {\n  module {\n    source = "./third"\n  }\n  variables {\n    b = var.§\n  }\n}\n`,
    "third/main.tf": `variable "b" {}\n`,
    "landform.hcl": `lifecycle "*" {\n  prevent_destroy = var.§\n}\n`,
  },
  "a variable, from a caller's argument": {
    "main.tf": `module "a" {\n  source = "./m"\n\n  ‸§ = var.old\n}\n`,
    "json/main.tf.json": `{"module": {"a": {"source": "../m", "§": 1}}}`,
    "m/main.tf": `variable "§" {}\n`,
    "live/terragrunt.hcl": `terraform {\n  source = "\${get_terragrunt_dir()}/..//m"\n}\ninputs = {\n  § = 1\n}\n`,
  },
  "a variable that a test sets for two modules": {
    "main.tf": `variable "‸§" {}\n`,
    "tests/setup/main.tf": `variable "§" {}\n`,
    "tests/a.tftest.hcl": `variables {\n  § = 1\n}\nrun "a" {\n  module {\n    source = "./tests/setup"\n  }\n}\nrun "b" {}\n`,
  },
  "a local value, but not an iterator": {
    "main.tf": `locals {\n  ‸§ = 1\n}\nresource "a_b" "c" {\n  dynamic "local" {\n    for_each = local.§\n    content {\n      a = local.old\n    }\n  }\n}\n`,
    "a.tf.json": `{"output": {"a": {"//": "\${local.old}", "value": {"\${local.§}": "\\"\\u00e9\\ud83d\\ude00\\n\${f(\\"x\\", local.§)} local.old"}}}}`,
  },
  "an output, however it is read": {
    ...output,
    "main.tf": `${call("one")}${call("counted", "  count  = 2\n")}${call("keyed", "\n  for_each = {}\n")}
locals {
  a = [module.one.§, module.one["§"], lookup(module.one, "§", null), module.other.old]
  b = [module.counted[0].§, module.counted[var.i].§, module.counted[*].§, module.counted.*.§]
  c = [one(module.counted[*]).§, element(module.counted, 1).§, try(module.counted[0], null).§]
  d = [module.keyed.old.§, values(module.keyed)[*].§, [for k, m in module.keyed : m.§ if m.§ != k.old]]
  e = { first = module.one, old = 1 }
  f = [local.e.first.§, local.e.old, length(module.counted), keys(module.keyed)]
}
resource "a_b" "c" {
  for_each   = merge(module.keyed, {})
  a          = each.value.§
  depends_on = [module.one]
}
output "all" {
  value = module.keyed
}
`,
    "up/main.tf": `module "a" {\n  source = "../"\n}\nlocals {\n  a = module.a.all["x"].§\n}\n`,
    "a.tftest.hcl": `override_module {\n  target  = module.counted[0]\n  outputs = { § = 1 }\n}\n`,
    "m/a.tftest.hcl": `run "a" {\n  assert {\n    condition = output.§ == run.a.§\n  }\n}\n`,
    "live/a/terragrunt.hcl": `terraform {\n  source = "../../m"\n}\n`,
    "live/b/terragrunt.hcl": `dependency "a" {\n  config_path  = "../a"\n  mock_outputs = { § = 1 }\n}\ninputs = { a = dependency.a.outputs.§ }\n`,
  },
  "a data source, without a move": {
    "main.tf": `data "a_b" "§" {}\nresource "a_b" "old" {\n  a          = ‸data.a_b.§.id\n  depends_on = ["data.a_b.§"]\n}\n`,
  },
  "a resource, in every kind of address": {
    "m/main.tf": `resource "a_b" "‸§" {} # kept\n«${moved("a_b.old", "a_b.new")}»${moved("a_b.first", "a_b.old")}${moved("a_b.§[0]", 'a_b.§["a"]')}
resource "a_b" "c" {
  lifecycle {
    replace_triggered_by = [a_b.§[each.key].id]
    ignore_changes       = [a_b.old]
  }
}
`,
    "m/a_override.tf": `resource "a_b" "§" {}\n`,
    "m/b.tf.json": `{"resource": {"a_b": {"d": {"depends_on": ["a_b.§"], "lifecycle": {"replace_triggered_by": ["a_b.§"]}}}}}`,
    "main.tf": `${call("a")}import {\n  to = module.a.a_b.§[each.key]\n  id = a_b.old.id\n}\n`,
    "a.tftest.hcl": `mock_provider "a" {\n  override_resource {\n    target = module.a.a_b.§\n  }\n}\nrun "a" {\n  plan_options {\n    replace = [module.a.a_b.§["a"]]\n  }\n}\n`,
    "landform.hcl": `lifecycle "module.a[\\"x-\\"*].a_b.§[*]" {}\nlifecycle "module.a.a_b.old*" {}\n`,
  },
  "a module call": {
    ...mapped(output, (text) => text.replace("‸§", "a")),
    "main.tf": `${call("‸§")}«${moved("module.old", "module.new")}»${moved("a_b.c", "module.§.a_b.c")}removed {\n  from = module.§.a_b.d\n}\n`,
    "landform.hcl": `lifecycle "module.§.*" {}\nlifecycle "a_b.x" {\n  rollout      = 1\n  rollout_with = ["module.§[*].a_b.c"]\n}\n`,
  },
  "a resource in JSON": {
    "main.tf.json": `{"resource": {"a_b": {"‸§": {}}}}`,
    "moved.tf": `«${moved("a_b.old", "a_b.new").slice(1)}»`,
  },
};

describe("rename", () => {
  it.each(Object.entries(cases))("changes %s", async (_, marked) => {
    const before = mapped(marked, (text) => text.replaceAll("§", "old").replace(/«.*»/s, ""));
    const { files, name, start } = withCursor(Object.fromEntries(Object.entries(before).filter(([, text]) => text)));
    const { rename, texts } = await editFiles(files);
    await rename(name, start, "new");
    expect(texts).toEqual(mapped(marked, (text) => text.replaceAll("§", "new").replace(/[‸«»]/g, "")));
  });

  it("aligns the lines around a change, and keeps line ends and other paragraphs", async () => {
    const text = "locals {\r\n  a  = 1 # one\r\n  bb = 2\r\n\r\n  c=3\r\n}\r\n";
    const { rename, texts } = await editFiles({ "main.tf": text });
    await rename("main.tf", text.indexOf("a  ="), "long");
    expect(texts["main.tf"]).toBe("locals {\r\n  long = 1 # one\r\n  bb   = 2\r\n\r\n  c=3\r\n}\r\n");
  });

  it("leads every earlier name to the last one, without a cycle", async () => {
    const { rename, texts } = await editFiles({ "main.tf": `resource "t_t" "a" {}` });
    for (const name of ["b", "c", "a"]) await rename("main.tf", 16, name);
    expect(texts["main.tf"]).toBe(`resource "t_t" "a" {}\n${moved("t_t.b", "t_t.a")}${moved("t_t.c", "t_t.b")}`);
  });

  it("renames in every module that links to the file", async () => {
    const files = { "a/v.tf": `variable "old" {}\n`, "b/main.tf": "", "b/b.tfvars": "old = 1\n" };
    const { rename, texts, editor } = await editFiles(files);
    await symlink("../a/v.tf", `${editor.folder}/b/v.tf`);
    await rename("a/v.tf", 10, "new");
    expect(texts).toEqual(mapped(files, (text) => text.replace("old", "new")));
  });

  it("names the places that it cannot tie to the module", async () => {
    const files = {
      "m/main.tf": `variable "old" {}\n`,
      "env/a.tfvars": "old = 1\nb = 1\nc = 1\n",
      "root.hcl": "inputs = {\n  old = 1\n}\n",
    };
    const { rename, messages } = await editFiles(files);
    await rename("m/main.tf", 10, "new");
    expect(messages).toEqual([expect.stringMatching(/^"old" also appears at root.hcl:2, env\/a.tfvars:1\./)]);
  });

  const declarations = `variable "v" {}\noutput "o" {\n  value = 1\n}\nresource "a_b" "r" {}\n`;
  it.each([
    ["v", ".github/workflows/deploy.yml", "env:\n  TF_VAR_v: 6\n", 2],
    ["v", ".gitlab-ci.yml", "script:\n  - terraform plan -var 'v=6'\n", 2],
    ["v", "cloudbuild.yaml", "args:\n  - -var\n  - v=6\n", 3],
    ["v", "Makefile", 'plan:\n\ttofu plan -var="v=6"\n', 2],
    ["v", "ci/plan.py", 'run(["terraform", "plan", "-var", "v=6"])\n', 1],
    ["v", ".envrc", "export TF_VAR_v=6\n", 1],
    ["v", ".env.prod", "TF_VAR_v=6\n", 1],
    ["v", "plan.ps1", "\ufeff$env:TF_VAR_v = 6\r\n", 1],
    ["o", "deploy.sh", "url=$(terraform -chdir=a output -raw o)\n", 1],
    ["r", "deploy.sh", "terraform apply -target='a_b.r[0]'\n", 1],
    ["v", "deploy.sh", "TF_VAR_v2=1 terraform plan -var vv=1 -var-file v\n", undefined],
    ["v", ".terraform/modules/a/test.sh", "TF_VAR_v=1\n", undefined],
  ])("names what still uses %s in %s: %j", async (name, file, text, line) => {
    const { rename, messages, texts } = await editFiles({ "main.tf": declarations, [file]: text });
    await rename("main.tf", declarations.indexOf(`"${name}"`) + 1, "new");
    expect(messages).toEqual(line ? [expect.stringContaining(`also appears at ${file}:${line}. `)] : []);
    expect(texts[file]).toBe(text);
  });

  it.each([
    ["v.tf", `variable "old" {}\n`, "utf8"],
    ["v.tf", `variable "old" {}\n`, "utf16le"],
    ["v.tf.json", `{"variable": {"old": {}}}`, "utf8"],
  ] as const)("counts no byte order mark in the closed file %s (%j, %s)", async (name, text, encoding) => {
    const { rename, texts, editor } = await editFiles({ "main.tf": "locals {\n  a = var.old\n}\n", [name]: text });
    await writeFile(`${editor.folder}/${name}`, `\ufeff${text}`, encoding);
    await rename("main.tf", 20, "new");
    expect(texts[name]).toBe(text.replace("old", "new"));
  });

  const variable = `variable "‸a" {}\n`;
  const passed = (value: string): Files => ({
    ...output,
    "main.tf": `${call("a")}resource "a_b" "c" {\n  a = ${value}\n}\n`,
  });
  it.each<[string, Files, string]>([
    ["1b", { "main.tf": variable }, "is not a valid name"],
    ["count", { "main.tf": variable }, "module blocks use that name"],
    ["b", { "main.tf": `${variable}variable "b" {}\n` }, "var.b is already declared at main.tf:2"],
    ["b", { "main.tf": variable, "a.tfvars": "b = 1\n" }, "already gets a value at a.tfvars:1"],
    ["b", { "main.tf": variable, "b.tf": "locals {\n  b = [var.a +\n" }, "syntax error at b.tf"],
    ["b", { "main.tf": "locals {\n  b = var.‸a\n}\n" }, "var.a is not declared"],
    ["b", { "main.tf": `resource "t_t" "‸a" {}\n${moved("t_t.b", "t_t.c")}` }, "for another object"],
    ["b", { "main.tf": `resource "t_t" "‸a" {}\nremoved {\n  from = t_t.b\n}\n` }, "for another object"],
    ["b", passed("jsonencode(module.a)"), "passed on together at main.tf:5"],
    ["b", passed("module.a[var.key]"), "passed on together"],
    ["b", passed("(var.x ? module.a : var.other).old"), "passed on together"],
    [
      "b",
      {
        "main.tf": `module "a" {\n  source = "git::https://example.com/a.git"\n  ‸a = 1\n}\n`,
        ".terraform/modules/a/main.tf": `variable "a" {}\n`,
        ".terraform/modules/modules.json": `{"Modules": [{"Key": "a", "Source": "git::https://example.com/a.git", "Dir": ".terraform/modules/a"}]}`,
      },
      "installed module",
    ],
  ])("refuses %s in case %#", async (newName, marked, message) => {
    const { files, name, start } = withCursor(mapped(marked, (text) => text.replace("§", "old")));
    await expect((await editFiles(files)).rename(name, start, newName)).rejects.toThrow(message);
  });
});
