// @module-tag long
import { describe, expect, it } from "vitest";
import { type CompletionItem, CompletionRequest, CompletionResolveRequest } from "vscode-languageserver";
import { openEditor } from "../testdata/open-editor.js";

const files = {
  "next/landform.hcl": 'dialect = "terraform-1.16"',
  "variables.tf": `
terraform {
  required_providers {
    time = { source = "hashicorp/time" }
  }
}
variable "region" {}
variable "servers" {
  type    = map(object({ size = number, disks = optional(list(object({ gb = number, kind = string }))) }))
  default = {}
}
locals {
  names  = { web = "w", db = { port = 1 } }
  first  = values(var.servers)[0]
  hidden = sensitive(jsondecode("{\\"key\\": 1}"))
  cycle  = local.cycle.x
}
resource "random_pet" "one" {}
resource "random_pet" "many" { count = 2 }
data "local_file" "notes" { filename = "a" }
module "net" { source = "./modules/net" }
provider "random" { alias = "west" }
output "url" { value = "a" }
`,
  "modules/net/main.tf": `
variable "about" { default = "" }
variable "cidr" { type = object({ base = string, bits = optional(number) }) }
resource "random_pet" "inner" {}
output "pet" { value = random_pet.inner }
`,
  "app/terragrunt.hcl": "",
  "db/main.tf": 'variable "size" {}\noutput "endpoint" { value = 1 }',
};

async function complete(text: string, name = "main.tf", capabilities = {}) {
  const editor = await openEditor(files, {}, capabilities);
  const items = await editor.connection.sendRequest(CompletionRequest.type, await editor.type(name, text));
  return { editor, items: items as CompletionItem[] };
}

const output = (value: string): string => `output "o" {\n  value = ${value}\n}\n`;
const resource = (type: string, body: string): string => `resource "${type}" "r" {\n  ${body}\n}\n`;
const net = (body: string): string => `module "m" {\n  source = "./modules/net"\n  ${body}\n}\n`;
const pet = "id keepers length prefix separator";

/** `want` is the whole list. If it ends in `…` it is the start, and `+a -b` means that it has `a` and lacks `b`. */
async function expectLabels(text: string, want: string, name?: string): Promise<void> {
  const labels = (await complete(text, name)).items.map(({ label }) => label);
  const words = want.split(" ").filter(Boolean);
  if (/^[+-]/.test(want))
    expect(words.map((word) => (labels.includes(word.slice(1)) ? "+" : "-") + word.slice(1))).toEqual(words);
  else if (want.endsWith("…")) expect([...labels.slice(0, words.length - 1), "…"]).toEqual(words);
  else expect(labels).toEqual(words);
}

describe("bodies and labels", () => {
  it.each([
    ["res‸", "resource data variable …"],
    ['resource "‸', "+random_pet +time_sleep +terraform_data -null_resource"],
    ['resource "null_‸" "a" {}', "+null_resource"],
    ['data "‸" "a" {}', "+local_file -random_pet"],
    ['resource "random_pet" "‸" {}', ""],
    ['provider "‸" {}', "time random local"],
    ['terraform {\n  backend "‸\n}', "azurerm consul cos gcs http kubernetes local oci oss pg remote s3"],
    ['terraform {\n  backend "s3" {\n    ‸\n  }\n}', "+bucket +key -dynamic"],
    [resource("random_integer", "‸"), "max min keepers seed count for_each …"],
    [resource("random_integer", "mi‸\n  max = 1"), "+min -max -result -id"],
    [resource("random_integer", "ma‸x = 1"), "+max"],
    [resource("unknown_thing", "‸"), "count for_each provider depends_on lifecycle provisioner connection"],
    [resource("random_pet", 'provisioner "local-exec" {\n    ‸\n  }'), "command …"],
    [resource("random_pet", "lifecycle { ignore_changes = [‸] }"), "keepers length prefix separator"],
    [resource("random_pet", "provider = ‸"), "+random.west -var.region"],
    [resource("random_pet", "provider = random.‸"), "west"],
    [resource("random_pet", "depends_on = [‸]"), "+module.net -random_pet.r -upper"],
    [resource("random_string", "upper = ‸"), "true false …"],
    [resource("random_pet", "# a‸"), ""],
    [net("‸"), "cidr about version …"],
    [net("cidr = {\n    ‸\n    bits = 1\n  }"), "base"],
    [net("cidr = merge({ b‸ })"), "base bits"],
    ['module "m" {\n  source = "./modules/‸"\n}', "./modules/net"],
    ['variable "v" {\n  type = list(‸)\n}', "+string +object -optional -var.region"],
    ['variable "v" {\n  type = object({ a = ‸ })\n}', "+optional"],
    ['variable "v" {\n  type = list(object({ a = bool }))\n  default = [{ ‸ }]\n}', "a"],
  ])("%j: %s", (text, want) => expectLabels(text, want));
});

describe("expressions", () => {
  it.each([
    ["‸", "+var.region +local.names +random_pet.one +data.local_file.notes +path.module +upper -each.key -self"],
    ["provider::ti‸", "+provider::time::rfc3339_parse"],
    ["var.‸", "region servers"],
    ['var.servers["a"].‸', "disks size"],
    ["var.servers.a.disks[*].‸", "gb kind"],
    ["1 + var.servers[var.region].disks[0].k‸", "gb kind"],
    ["local.names.‸", "web db"],
    ["local.names.db.‸", "port"],
    ["local.first.‸", "disks size"],
    ["merge(local.names, { more = 1 }).‸", "web db more"],
    ["merge({ a = {} }, var.servers).b.‸", "disks size"],
    ["local.hidden.‸", ""],
    ["local.cycle.‸", ""],
    ["random_pet.‸", "one many"],
    ["random_pet.one.‸", pet],
    ["random_pet.many.‸", ""],
    ["random_pet.many[0].‸", pet],
    ["one(random_pet.many).‸", pet],
    ["module.net.pet.‸", pet],
    ["data.local_file.notes.‸", "+content"],
    ["[for name, s in var.servers : s.‸]", "disks size"],
    ["{ for name, s in var.servers : ‸", "+name +s"],
    ["[for ‸", ""],
    ["[for s in ‸]", "+var.servers -s"],
    ['"é ${upper(var.‸', "region servers"],
    ['"%{ for s in var.servers }${s.‸}%{ endfor }"', "disks size"],
    ["<<EOT\n  ${var.‸\n  EOT", "region servers"],
    ['"var.‸"', ""],
    ["var.region ‸", ""],
  ])("%j: %s", (value, want) => expectLabels(output(value), want));

  it.each([
    [resource("random_pet", "for_each = var.servers\n  length = each.value.‸"), "disks size"],
    [resource("random_pet", "length = ‸\n  count = 1"), "count.index …"],
    [resource("random_pet", "count = ‸"), "-count.index"],
    [resource("random_pet", "lifecycle {\n postcondition {\n condition = self.‸\n }\n }"), pet],
    [resource("a_b", 'dynamic "d" {\n for_each = var.servers\n content {\n x = d.value.‸\n }\n }'), "disks size"],
  ])("%j: %s", (text, want) => expectLabels(text, want));
});

it.each([
  'output "o" {\n  value = local.‸\n',
  'output "o" {\n  value = "${local.‸\n}\n',
  'output "o" {\n  value = concat([{\n    a = local.‸\n}\n',
  'output "o" {\n  description = "open\n  value = local.‸\n}\n',
  'output "o" {\n  value = local.‸\n  description = <<EOT\n}\n',
  'output "o" {\n  value = local.‸ + provider::time::\n}\n',
  'output "o" {\n  value = local.‸\n}\n}\n',
  'resource "a\noutput "o" {\n  value = local.‸\n}\n',
])("sees what is declared after %j", (text) => expectLabels(`${text}\nlocals {\n  later = 1\n}\n`, "+later +names"));

it.each([
  ["prod.tfvars", 'region = "a"\n‸', "servers"],
  ["environments/prod.tfvars", "servers = {\n  a = {\n    ‸", "size disks"],
  ["prod.tfvars", "region = ‸", ""],
  ["tests/a.tftest.hcl", 'run "a" {\n  variables {\n    ‸\n  }\n}', "region servers"],
  ["tests/a.tftest.hcl", 'run "a" {\n  command = ‸\n}', "plan apply"],
  ["tests/a.tftest.hcl", 'run "a" {\n  assert {\n    condition = ‸', "+output.url +random_pet.one"],
  [
    "tests/a.tftest.hcl",
    'run "a" {\n module { source = "./db" }\n}\nrun "b" {\n variables {\n x = run.a.‸',
    "endpoint",
  ],
  ["landform.hcl", 'lint "‸', "+all +core:unused-variable"],
  ["landform.hcl", 'lint "terraform_naming_convention" {\n  ‸\n}', "format custom custom_formats enabled"],
  ["landform.hcl", 'features = ["‸"]', "+actions +enabled"],
  ["landform.hcl", 'dialect = "‸"', "+terraform-1.11.4"],
  [
    "landform.roots.hcl",
    'root "a" {\n  for_each = []\n  workspace = ‸\n}',
    "each.key each.value root.path root.name …",
  ],
  ["app/terragrunt.hcl", "‸", "+dependency +inputs +locals -skip -resource"],
  ["app/terragrunt.hcl", "locals {\n  a = 1\n}\ninputs = { x = ‸ }", "+local.a +get_env +upper -templatestring"],
  [
    "app/terragrunt.hcl",
    'dependency "db" {\n  config_path = "../db"\n}\ninputs = { x = dependency.db.outputs.‸ }',
    "endpoint",
  ],
  ["app/terragrunt.hcl", 'terraform {\n  source = "..//db"\n}\ninputs = {\n  ‸\n}', "size"],
  ["next/main.tf", resource("terraform_data", "store {\n    ‸\n  }"), "input replace sensitive version"],
  ["next/main.tf", resource("terraform_data", "store {}\n  ‸"), "+dynamic -store"],
  ["next/main.tf", resource("terraform_data", 'dynamic "‸" {}'), "store"],
  ["next/main.tf", resource("terraform_data", 'dynamic "store" {\n content {\n ‸\n }\n }'), "input replace …"],
  ["main.tofu", resource("a_b", "lifecycle {\n    ‸\n  }"), "+enabled -action_trigger"],
])("in %s, %j: %s", (name, text, want) => expectLabels(text, want, name));

it.each([
  ["res‸", "resource", "resource", 'resource "${1:type}" "${2:name}" {\n\t$0\n}'],
  [resource("random_pet", "len‸"), "length", "length = ", "length = "],
  [resource("random_pet", "len‸ = 1"), "length", "length", "length"],
  [output("up‸"), "upper", "upper", "upper($0)"],
  ["resource ‸", "random_pet", '"random_pet"', '"random_pet"'],
])("inserts for %j", async (text, label, plain, snippet) => {
  const withSnippets = { textDocument: { completion: { completionItem: { snippetSupport: true } } } };
  const inserted = async (capabilities: object) =>
    (await complete(text, "main.tf", capabilities)).items.find((item) => item.label === label)?.textEdit?.newText;
  expect([await inserted({}), await inserted(withSnippets)]).toEqual([plain, snippet]);
});

it("replaces the typed word, and describes a type only when it is shown", async () => {
  const { editor, items } = await complete('# é\nresource "random_p‸\n');
  const item = items.find(({ label }) => label === "random_pet") as CompletionItem;
  const range = { start: { line: 1, character: 10 }, end: { line: 1, character: 18 } };
  expect(item.textEdit).toEqual({ range, newText: "random_pet" });
  expect(item.documentation).toBeUndefined();
  const { documentation } = await editor.connection.sendRequest(CompletionResolveRequest.type, item);
  expect(documentation).toMatchObject({ value: expect.stringContaining("/docs/resources/pet)") });
});
