// @module-tag long
import { rmSync } from "node:fs";
import path from "node:path";
import { memoryBackend, open } from "landform";
import { expect, it, onTestFinished } from "vitest";
import { temporaryDirectory, writeFiles } from "../../../../../tests/support/directories.mjs";

const files = {
  "nets/web.yaml": "# web\nrange: 10.0.1.0/24\nsize: small\n",
  "nets/jobs.yaml": "range: 10.0.2.0/24\nsize: small\n",
  "users.csv": "name,role\nann,admin\nbob,reader\n",
  "many.csv": `name,role\n${Array.from({ length: 300 }, (_, at) => `u${at},r${at % 2}\n`).join("")}`,
  "app.json": '{\n"debug": true,\n"cache": false,\n"small": 1,\n"large": 8,\n"zones": ["a", "b"]\n}',
  "run.tftpl": `#!/bin/sh\nstart --size \${size}\n%{ if size == "large" }\ngrow\n%{ endif }\nwait 5\n`,
  "init.tftpl": "ssh_keys: [${key}]\nfiles:\n  - content: |\n      Port 22\n      Forward yes\n",
  "values.yaml": "script: |\n  set -e\n  echo one\n  exit 0\nconfig: |\n  server:\n    port: 80\nnote: >\n  a\n  b\n",
  "defaults.yaml": "size: small\nzone: a\n",
  "prod.yaml": "size: large\nowner: ann\n",
  "anchors.yaml": "base: &base\n  size: small\ndb:\n  <<: *base\n  size: large\n",
  "ports.yaml": Array.from({ length: 100 }, (_, at) => `p${at}: old${at}\n`).join(""),
  "flags.yaml": Array.from({ length: 2500 }, (_, at) => `f${at}: ${at % 2 === 0}\n`).join(""),
  "teams/dev.csv": "name\nann\n",
  "teams/ops.csv": "name\nbob\n",
  "terraform.tfvars": 'size = "small"\na = "one"\nb = "two"\nc = "three"\nkey = "rsa"',
};

const overrides = 'tier = "large"\noverrides = { size = "large" }\na = "six"\n';

const common = `
variable "folder" { default = "nets" }
variable "size" {}
variable "a" {}
variable "b" {}
variable "c" {}
variable "key" {}
variable "tier" { default = "" }
variable "overrides" { default = {} }
locals {
  defaults = yamldecode(file("defaults.yaml"))
  prod = yamldecode(file("prod.yaml"))
  size = "small"
  nets = { for name in fileset(var.folder, "*.yaml") : trimsuffix(name, ".yaml") => yamldecode(file("\${var.folder}/\${name}")) }
  users = { for row in csvdecode(file("\${path.module}/users.csv")) : row.name => row }
  app = jsondecode(file("app.json"))
  prefix = "shop-\${var.b}"
  big = true
}`;

/** The summary after `old` has become `next` in one file. Without them, the file is deleted. */
async function summaryAfter(body, name, old, next) {
  const all = { ...files, "common.tf": common, "main.tf": `resource "terraform_data" "a" {\n${body}\n}` };
  if (name === "prod.auto.tfvars") all[name] = overrides;
  const options = { directory: temporaryDirectory(all, onTestFinished), backend: memoryBackend() };
  await (await open(options)).apply();
  if (old === undefined) rmSync(path.join(options.directory, name));
  else writeFiles(options.directory, { [name]: (all[name] ?? "").replace(old, next) });
  return (await (await (await open(options)).plan()).summaryText()).split("\n").slice(3).join("\n");
}

const nets = "for_each = local.nets\ntriggers_replace = each.value.range";
const users = "for_each = local.users\ninput = each.value.role";
const script = 'input = base64encode(templatefile("run.tftpl", { size = var.size }))';

it.each([
  ["an edited file of a set", nets, "nets/web.yaml", "0.1.0", "9.1.0"],
  ["a deleted file", nets, "nets/web.yaml"],
  ["a new file", nets, "nets/mail.yaml", "", "range: 10.0.3.0/24"],
  [
    "a file by each.key",
    `for_each = fileset(".", "nets/*")\ninput = yamldecode(file(each.key))`,
    "nets/web.yaml",
    "small",
    "large",
  ],
  ["an edited row", users, "users.csv", "reader", "admin"],
  [
    "a row among hundreds",
    'input = { for row in csvdecode(file("many.csv")) : row.name => row }["u250"].role',
    "many.csv",
    "u250,r0",
    "u250,r1",
  ],
  ["a deleted row", users, "users.csv", "bob,reader\n", ""],
  ["a new row", users, "users.csv", "bob", "cy,reader\nbob"],
  ["a value that another line has too", "input = yamlencode(local.app)", "app.json", "false", "true"],
  ["a deleted element", 'input = file("app.json")', "app.json", ', "b"', ""],
  ["a comment", 'input = file("nets/web.yaml")', "nets/web.yaml", "# web", "# shop"],
  ["a digest", 'input = filemd5("users.csv")', "users.csv", "bob", "bo"],
  ["a line of a template", script, "run.tftpl", "wait 5", "wait 9"],
  ["a secret", "input = sensitive(local.app.large)", "app.json", "8", "9"],
  [
    "a replacement that creates first",
    `${nets}\nlifecycle { create_before_destroy = true }`,
    "nets/web.yaml",
    "24",
    "25",
  ],
])("names %s", async (_, ...edit) => {
  expect(await summaryAfter(...edit)).toMatchSnapshot();
});

it.each([
  ["a template's variable", script, "terraform.tfvars", "small", "large"],
  ["a variable that is a key", "input = local.app[var.size]", "terraform.tfvars", "small", "large"],
  [
    "a variable in a path",
    'input = file(var.size == "small" ? "nets/web.yaml" : "nets/jobs.yaml")',
    "terraform.tfvars",
    "small",
    "large",
  ],
  ["another file that has the key", "input = local.app[local.nets.web.size]", "nets/web.yaml", "small", "large"],
  [
    "the code beside an equal value",
    "input = jsonencode({ a = local.app.debug, b = false })",
    "main.tf",
    "false",
    "true",
  ],
  ["the code around a value", "input = local.app.large * 2", "main.tf", "* 2", "* 3"],
  [
    "the code that filters rows",
    'for_each = { for k, v in local.users : k => v if k != "x" }',
    "main.tf",
    '"x"',
    '"bob"',
  ],
])("blames no data file for %s", async (_, body, name, ...edit) => {
  const summary = await summaryAfter(body, name, ...edit);
  expect(summary).toContain(`${name}:`);
  expect(summary).not.toMatch(/^ +\S+\.(?:yaml|json|csv|tftpl)(?!.*a cause if this changed since the last apply)/m);
});

const init = 'triggers_replace = templatefile("init.tftpl", { key = var.key })';
const members = `for_each = toset(flatten([for name in fileset("teams", "*.csv") :
  [for row in csvdecode(file("teams/\${name}")) : "\${trimsuffix(name, ".csv")}-\${row.name}"]]))`;

it("doubts a variable that has nothing new, and shows the value of each replaced instance", async () => {
  const body = 'count = 2\ntriggers_replace = "${var.a} ${var.b} ${count.index}"';
  const summary = await summaryAfter(body, "terraform.tfvars", "two", "six");
  expect(summary).toMatch(/sets b\n.*sets a \(a cause if this changed since the last apply\)/);
  expect(summary).toContain('a[1]: triggers_replace "one two 1" → "one six 1"');
});

it("names every variable of a file that may be behind a secret", async () => {
  const body = 'triggers_replace = sensitive(join("", [var.size, var.a, var.b, var.c, var.key]))';
  const summary = await summaryAfter(body, "terraform.tfvars", "rsa", "dsa");
  expect(summary).toContain("triggers_replace (sensitive value)");
  expect(summary).toContain("terraform.tfvars  sets size, a, b, c, key (a cause if this changed since the last apply)");
});

it("names the pattern of a deleted file whose rows were instances", async () => {
  expect(await summaryAfter(members, "teams/dev.csv")).toContain(
    "teams/*.csv  (a cause if this changed since the last apply)",
  );
});

it("finds a new key only in the file that it is named after", async () => {
  const summary = await summaryAfter(members, "teams/dev.csv", "ann", "ann\nbob");
  expect(summary.match(/teams\S+/g)).toEqual(["teams/dev.csv:3"]);
});

it("finds a line inside a block of a YAML template", async () => {
  expect(await summaryAfter(init, "init.tftpl", "yes", "no")).toContain("init.tftpl:5  has the new value");
});

it("does not take a word of a template's key for the new value", async () => {
  expect(await summaryAfter(init, "terraform.tfvars", "rsa", "ssh-dsa")).not.toContain("init.tftpl:");
});

it.each([
  ["an edited line", "one", "two", 3],
  ["a repeated line", "exit 0", "set -e\n  exit 0", 4],
  ["a value of an inner document", "80", "81", 7],
  ["the block that has lost a line", "  echo one\n", "", 1],
  ["a folded block", "  b", "  c", 8],
])("names %s in a YAML file with blocks of text", async (_, old, next, line) => {
  for (const value of ['[file("values.yaml")]', 'yamldecode(file("values.yaml"))']) {
    const summary = await summaryAfter(`input = ${value}`, "values.yaml", old, next);
    expect(summary.match(/values\.yaml\S*/g)).toEqual([`values.yaml:${line}`]);
  }
});

const placesIn = (summary) => summary.match(/\S+\.(?:yaml|tfvars|tf)\b.*/g);

it.each([
  "merge(local.defaults, local.prod).size",
  "merge(local.defaults, local.prod)",
  "jsonencode(merge(local.defaults, local.prod))",
  'merge([for name in ["defaults", "prod"] : yamldecode(file("${name}.yaml"))]...).size',
  "try(local.prod.size, local.defaults.size)",
  'lookup(local.prod, "size", local.defaults.size)',
  "coalesce(try(local.prod.size, null), local.defaults.size)",
  "can(local.prod.size) ? local.prod.size : local.defaults.size",
])("names the fallback and the file that has lost an override in %s", async (value) => {
  const summary = await summaryAfter(`triggers_replace = ${value}`, "prod.yaml", "size: large\n", "");
  expect(placesIn(summary)).toEqual([
    "defaults.yaml:1  has the new value (a cause if this changed since the last apply)",
    "prod.yaml  (a cause if this changed since the last apply)",
  ]);
});

it.each([
  ["try(local.prod.size, local.size)", "prod.yaml", "size: large\n", "prod.yaml"],
  ["merge(local.defaults, var.overrides).size", "prod.auto.tfvars", 'size = "large"', "sets overrides"],
  ["coalesce(var.tier, var.size)", "prod.auto.tfvars", 'tier = "large"', "sets size"],
  ['var.tier == "" ? local.defaults.size : var.tier', "prod.auto.tfvars", 'tier = "large"', "defaults.yaml:1"],
  ["var.a", "prod.auto.tfvars", 'a = "six"', "terraform.tfvars:2"],
  ["var.tier", "prod.auto.tfvars", 'tier = "large"', "default of tier"],
  ['merge(local.defaults, { size = "large" })', "main.tf", 'size = "large"', "defaults.yaml:1"],
  ['file("anchors.yaml")', "anchors.yaml", "  size: large\n", "anchors.yaml:2"],
  ['yamldecode(file("anchors.yaml")).db.size', "anchors.yaml", "  size: large\n", "anchors.yaml:2"],
])("has no certain cause for a deleted override in %s", async (value, name, deleted, named) => {
  const summary = await summaryAfter(`input = ${value}`, name, deleted, "");
  expect(summary).toContain(named);
  expect(
    placesIn(summary).filter((place) => !place.endsWith("(a cause if this changed since the last apply)")),
  ).toEqual([]);
});

it.each([
  ["an override", "merge(local.defaults, local.prod)", "prod.yaml", "large", "huge", 1],
  ["an anchor", 'file("anchors.yaml")', "anchors.yaml", "small", "tiny", 2],
  ["one of many equal values", 'file("flags.yaml")', "flags.yaml", "f7: false", "f7: true", 8],
])("is certain of %s", async (_, value, name, old, next, line) => {
  expect(placesIn(await summaryAfter(`input = ${value}`, name, old, next))).toEqual([
    `${name}:${line}  has the new value`,
  ]);
});

it("counts all the places that it leaves out", async () => {
  expect(await summaryAfter('input = file("ports.yaml")', "ports.yaml", /old/g, "new")).toContain("and 97 more places");
});

it("names only the file if the search exceeds its budget", async () => {
  const summary = await summaryAfter('input = file("flags.yaml")', "flags.yaml", /false/g, "true");
  expect(summary.match(/flags\.yaml\S* {2}.*/g)).toEqual([
    "flags.yaml  (a cause if this changed since the last apply)",
  ]);
});

it.each(["input", "triggers_replace"])("names the constant that %s is computed from", async (name) => {
  const summary = await summaryAfter(`${name} = md5(local.size)`, "common.tf", '"small"', '"large"');
  expect(summary).toMatch(/common\.tf:\d+ {2}local\.size \(a cause if this changed since the last apply\)/);
});

it.each([
  ['local.big ? "a" : "b"', "big = false"],
  ['sensitive(local.big) ? "a" : "b"', "local.big"],
])("quotes a literal bool, unless it is made sensitive: %s", async (value, line) => {
  const summary = await summaryAfter(`input = ${value}`, "common.tf", "big = true", "big = false");
  expect(summary).toContain(`common.tf:18  ${line} (a cause if this changed since the last apply)`);
});

it.each([
  ['triggers_replace = "${local.prefix}-db"', "shop", "store", "sets b (a cause if this changed since the last apply)"],
  ["input = md5(local.prefix)", "shop", "store", "sets b (a cause if this changed since the last apply)"],
  ["triggers_replace = local.prefix", "var.b", "var.c", "sets c\n"],
  ["input = local.prefix", "var.b", "var.c", "sets c\n"],
])("names the local value between a variable file and %s", async (body, old, next, setting) => {
  const summary = await summaryAfter(body, "common.tf", old, next);
  expect(summary).toContain(setting);
  expect(summary).toMatch(/common\.tf:17 .*\(a cause if this changed since the last apply\)/);
});
