// @module-tag long
import { readdirSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { sandbox } from "../../support/sandbox.js";

const repository = (files) => sandbox({ ".git/HEAD": "", ...files });
const taking = (name, value) => `resource "terraform_data" "${name}" { input = ${value} }\n`;
const backend = (key) => `terraform {\n  backend "s3" {\n    bucket = "b"\n    key = "${key}"\n  }\n}\n`;
const reading = (key, more = "") =>
  `data "terraform_remote_state" "up" {\n  backend = "s3"\n  config = { bucket = "b", key = ${key} }\n  ${more}\n}\n`;
const outputs = "data.terraform_remote_state.up.outputs";

async function ask(box, ...argv) {
  const { code, stdout, stderr } = await box.run(["uses", "-json", ...argv]);
  expect([code, stderr]).toEqual([0, ""]);
  return JSON.parse(stdout);
}

/** Each block once, with `?` if it is only possible. */
async function users(box, ...argv) {
  const { uses } = await ask(box, ...argv);
  const nameOf = ({ root, address }) => `${root}:${address}`.replace(/^\.:|terraform_data\./g, "");
  const certain = new Set(uses.filter((use) => use.certain).map(nameOf));
  return [...new Set(uses.map(nameOf))].map((name) => (certain.has(name) ? name : `${name}?`)).sort();
}

describe("uses without a root's name", () => {
  const files = {
    "landform.roots.hcl": 'root "net" {\n  for_each = ["dev", "prod"]\n  workspace = each.key\n}\n',
    "net/main.tf": `variable "cidr" {}\nvariable "name" {}\n${taking("vpc", "var.cidr")}`,
    "app/main.tf": 'variable "name" {}\n',
    "docs/index.md": "",
  };

  it("finds the only root that has the address, with all its environments", async () => {
    const box = repository(files);
    expect(await ask(box, "var.cidr")).toEqual(await ask(box, "net:var.cidr"));
    expect(await users(box, "var.cidr")).toEqual(["net@dev:vpc", "net@prod:vpc"]);
    expect((await box.run(["-chdir=docs", "uses", "var.cidr"])).stdout).toContain("2 blocks use ../net:var.cidr:");
  });

  it.each([
    [".", "var.name", "2 roots have var.name. Write one of these instead: app:var.name net:var.name"],
    [".", "var.cdir", 'No root has var.cdir. Did you mean "var.cidr"?'],
    [".", "local.none", "No root has local.none. For a value of a called module"],
    [".", "var[var.a]", "Invalid address"],
    ["app", "var.cidr", "does not declare var.cidr"],
  ])("in %s refuses %s", async (directory, address, message) => {
    const { code, stderr } = await repository(files).run([`-chdir=${directory}`, "uses", "-no-color", address]);
    expect([code, stderr.replace(/\s+/g, " ")]).toEqual([1, expect.stringContaining(message)]);
  });
});

describe("uses within a root", () => {
  const declarations = `variable "key" {}
resource "terraform_data" "s" { for_each = toset(["a", "b"]) }
resource "terraform_data" "other" {}
locals {
  id    = terraform_data.s["a"].id
  ids   = { first = local.id, second = terraform_data.s["b"].id }
  list  = [terraform_data.other.id, local.id]
  items = [{ id = local.id, name = "x" }]
}
`;
  const expressions = {
    certain: [
      "terraform_data.s",
      "local.ids.first",
      'lookup(local.ids, "first", null)',
      'lookup(local.ids, "third", local.id)',
      "local.list[1]",
      "element(local.list, 1)",
      "local.items[*].id",
      "local.ids[*].first",
      '{ for k, v in terraform_data.s : k => v.id }["a"]',
      "[for v in terraform_data.s : v.id]",
      "[for v in local.list : upper(v)][1]",
      '[for v in local.items : v.name if v.id != ""]',
      "values(terraform_data.s)[*].id",
      "merge({ first = 1 }, local.ids).first",
      "merge([local.ids, {}]...).first",
      "merge({ for k, v in local.ids : k => v }, { second = 1 })",
      "flatten([[local.items], []])[*].id",
      "concat(local.list, [])",
      "keys({ (local.id) = 1 })",
      "length(toset(local.list))",
      "local.id != null",
      'split(",", local.id)[0]',
      "jsonencode(local.ids)",
      '"%{for v in local.list}${v}%{endfor}"',
      "true ? local.ids.second : local.ids.first",
      "{ x = 1 }[local.id]",
      "try(local.ids.none, local.id)",
    ],
    possible: [
      "terraform_data.s[var.key].id",
      "local.ids[var.key]",
      "element(local.list, 3)",
      "merge({ for k, v in local.ids : k => v }, { first = 1 })",
      "values(local.ids)[0]",
      "concat(local.list, [])[0]",
      "{ for v in local.items : v.name => v.id }.x",
      "jsondecode(jsonencode(local.ids)).second",
    ],
    neither: [
      'terraform_data.s["b"].id',
      'terraform_data.s["a"].input',
      "terraform_data.s[var.key].input",
      "local.list[0]",
      "local.items[*].name",
      "local.ids[*].second",
      '{ for k, v in terraform_data.s : k => v.id }["b"]',
      "[for v in terraform_data.s : v.input]",
      "merge(local.ids, { first = 1 })",
      "flatten([[local.items], []])[*].name",
      "keys(local.ids)",
      "length(local.list)",
      "local.ids != null",
      "[for local in [{ id = 1 }] : local.id]",
    ],
  };

  it("follows the parts of a value through expressions", async () => {
    const all = Object.entries(expressions).flatMap(([kind, texts]) => texts.map((text) => ({ kind, text })));
    const box = repository({ "main.tf": declarations + all.map(({ text }, at) => taking(`r${at}`, text)).join("") });
    const found = await users(box, 'terraform_data.s["a"].id');
    const kindOf = (at) => (found.includes(`r${at}`) ? "certain" : found.includes(`r${at}?`) ? "possible" : "neither");
    expect(all.map(({ text }, at) => ({ kind: kindOf(at), text }))).toEqual(all);
  });

  it("lists each kind of block, at the line of the reference", async () => {
    const box = repository({
      "main.tf": `resource "terraform_data" "s" {}
provider "aws" { region = terraform_data.s.id }
import {
  to = terraform_data.later
  id = terraform_data.s.id
}
check "up" {
  assert {
    condition     = terraform_data.s.id != ""
    error_message = "No."
  }
}
variable "v" {
  validation {
    condition     = var.v != terraform_data.s.id
    error_message = "No."
  }
}
output "o" {
  value = 1
  precondition {
    condition     = true
    error_message = terraform_data.s.id
  }
}
resource "terraform_data" "later" { depends_on = [terraform_data.s] }
resource "aws_thing" "dynamic" {
  dynamic "rule" {
    for_each = [{ id = terraform_data.s.id, port = 1 }]
    iterator = it
    content {
      port = it.value.port
      id   = it.value.id
    }
  }
  lifecycle { replace_triggered_by = [terraform_data.s] }
  provisioner "local-exec" { command = terraform_data.s.id }
}
resource "terraform_data" "overridden" { input = terraform_data.s.id }
`,
      "override.tf": taking("overridden", "1"),
      "more.tf.json": JSON.stringify({
        resource: {
          aws_thing: {
            json: {
              outer: { dynamic: { rule: { for_each: "${[terraform_data.s]}", content: { id: "${rule.value.id}" } } } },
            },
            not: { dynamic: { rule: { for_each: "${[terraform_data.s]}", content: { id: "${rule.value.input}" } } } },
          },
        },
      }),
    });
    const { uses } = await ask(box, "terraform_data.s.id");
    expect(uses.map(({ address, line, certain }) => `${address} ${line} ${certain}`)).toEqual([
      "provider.aws 2 true",
      "import.terraform_data.later 5 true",
      "check.up 9 true",
      "var.v 15 true",
      "output.o 23 true",
      "terraform_data.later 26 true",
      "aws_thing.dynamic 33 true",
      "aws_thing.dynamic 36 true",
      "aws_thing.dynamic 37 true",
      "aws_thing.json 1 true",
    ]);
  });

  it("tells the instances of a module apart, and follows the types of its variables", async () => {
    const box = repository({
      "m/main.tf": `variable "in" { type = object({ id = string }) }
${taking("inner", "var.in")}output "out" { value = var.in.id }
output "own" { value = terraform_data.inner.id }\n`,
      "main.tf": `variable "x" {}
variable "y" {}
module "m" {
  source   = "./m"
  for_each = { a = var.x, b = "fixed" }
  in       = { id = each.value, dropped = var.y }
}
${taking("a", 'module.m["a"].out')}${taking("b", 'module.m["b"].out')}${taking("own_b", 'module.m["b"].own')}
resource "terraform_data" "after" { depends_on = [module.m] }\n`,
    });
    expect(await users(box, "var.x")).toEqual(["a", "module.m.inner"]);
    expect(await users(box, "m:terraform_data.inner")).toEqual(["after", "own_b"]);
    expect(await users(box, "var.y")).toEqual([]);
    expect(await users(box, 'module.m["a"].terraform_data.inner')).toEqual(["after"]);
    expect(await users(box, "module.m.terraform_data.inner")).toEqual(["after", "own_b"]);
    expect(await users(box, 'module.m["b"].out')).toEqual(["after", "b"]);
  });

  it("answers in a root that -all leaves out, and for variables that select code", async () => {
    const box = repository({
      "main.tf": "",
      "examples/a/main.tofu": `variable "at" { default = "../.." }\nmodule "m" { source = var.at }
locals { base = { p = 1 } }\n${taking("hidden", "merge(local.base, { q = 2 }).q")}`,
    });
    expect(await users(box, "examples/a:var.at")).toEqual(["examples/a:module.m"]);
    expect(await users(box, "examples/a:local.base")).toEqual([]);
  });

  it("follows TypeScript, and takes a component for its members", async () => {
    const box = repository({
      "main.tf.ts": `import { component, output, resource } from "landform/config";
const api = component("api", () => resource("terraform_data", "token", {}));
const other = resource("terraform_data", "api_other", {});
resource("terraform_data", "client", { input: \`id-\${api.id}\` });
output("other", other.id);\n`,
    });
    const before = readdirSync(box.directory, { recursive: true });
    expect((await ask(box, "component.api")).uses).toEqual([
      { root: ".", address: "terraform_data.client", file: "main.tf.ts", line: 4, certain: true },
    ]);
    expect(readdirSync(box.directory, { recursive: true })).toEqual(before);
  });

  it("ends on cycles, on values that double, and on long chains", async () => {
    const chain = (name, length, next) =>
      Array.from({ length }, (_, at) => `${name}${at + 1} = ${next(`local.${name}${at}`)}`);
    const locals = [
      "a = [local.b[0], var.x]\nb = [for v in local.a : local.b[0].c]\nd0 = var.x\nl0 = var.x",
      ...chain("d", 60, (last) => `var.x == null ? { a = ${last}, b = ${last} } : merge(${last}, ${last})`),
      ...chain("l", 5000, (last) => last),
    ];
    const blocks = taking("cycle", "local.a") + taking("doubled", "local.d60.a.b") + taking("long", "local.l5000");
    const box = repository({ "main.tf": `variable "x" {}\nlocals {\n${locals.join("\n")}\n}\n${blocks}` });
    expect(await users(box, "var.x")).toEqual(["cycle", "doubled", "long"]);
  });

  it("takes any key that other variables, another workspace or a missing module could give", async () => {
    const box = repository({
      "main.tf": `variable "names" { default = { a = 1 } }
module "far" { source = "acme/far/aws" }
resource "terraform_data" "named" { for_each = var.names }
resource "terraform_data" "staged" { for_each = toset([terraform.workspace]) }
locals { far = try(module.far.ids, {}) }
${taking("all", "[terraform_data.named, terraform_data.staged, local.far]")}`,
    });
    for (const address of ['terraform_data.named["b"]', 'terraform_data.staged["prod"]', "local.far.b"])
      expect(await users(box, address)).toEqual(["all"]);
  });

  it.each([
    ["terraform_data.othre", "Did you mean"],
    ["terraform_data.other[0]", "neither count nor for_each"],
    ['terraform_data.s["c"].id', 'terraform_data.s has no instance "c".'],
    ["local.ids.frist", 'local.ids has no key "frist". Did you mean "first"?'],
    ["output.none", "does not declare output.none"],
    ["aws", "hashicorp/aws"],
    ["terraform_data.s[var.key]", "Invalid address"],
    ["nowhere:var.key", "matches no root"],
    ["./nowhere", "no directory"],
  ])("refuses %s", async (subject, message) => {
    const { code, stdout, stderr } = await repository({ "main.tf": declarations }).run(["uses", subject]);
    expect([code, stdout, stderr.replace(/\s+/g, " ")]).toEqual([1, "", expect.stringContaining(message)]);
  });
});

describe("uses across roots", () => {
  const network = `${taking("vpc", "1")}output "id" { value = terraform_data.vpc.id }\noutput "zone" { value = "z" }\n`;

  it("follows states, input blocks and environments, and names what it cannot know", async () => {
    const box = repository({
      "landform.roots.hcl": `root "net" {
  for_each       = toset(["dev", "prod"])
  backend_config = { key = "net-\${each.key}" }
}
root "wired" {
  input "vpc" {
    root   = "net@prod"
    output = "id"
  }
}\n`,
      "net/main.tf": backend("x") + network,
      "wired/main.tf": `variable "vpc" {}\n${taking("w", "var.vpc")}`,
      "middle/main.tf": `${backend("middle")}${reading('"net-dev"')}output "passed" { value = ${outputs}.id }`,
      "last/main.tf": reading('"middle"') + taking("l", `${outputs}.passed`),
      "both/main.tf":
        reading('"net-${each.key}"', 'for_each = toset(["dev", "prod"])') +
        taking("dev", 'data.terraform_remote_state.up["dev"].outputs.id'),
      "unclear/main.tf": `${backend("unclear")}variable "k" {}\n${reading("var.k")}output "again" { value = ${outputs}.id }`,
      "behind/main.tf": reading('"unclear"') + taking("b", `${outputs}.again`),
      "foreign/main.tf": reading('"elsewhere"') + taking("f", `${outputs}.id`),
      "broken/main.tf": `${backend("broken")}resource {`,
    });
    const possible = ["behind:b?", "unclear:output.again?"];
    expect(await users(box, "net@dev:terraform_data.vpc")).toEqual(
      [...possible, "both:dev", "last:l", "middle:output.passed", "net@dev:output.id"].sort(),
    );
    expect(await users(box, "-root=net@prod", "output.id")).toEqual([...possible, "wired:w"]);
    expect((await ask(box, "net:output.zone")).not_fully_searched).toEqual([
      { root: "broken", reasons: ["its configuration has errors"] },
    ]);
    expect((await box.run(["-chdir=net", "uses", "output.zone"])).stdout).toBe(
      `Found no use of output.zone in 10 roots. Code outside this repository was not searched.

Not fully searched: 1 of 10 roots: ../broken (its configuration has errors).\n`,
    );
  });

  it("does not answer as if a roots file with mistakes were complete", async () => {
    const box = repository({
      "landform.roots.hcl": 'root "app" {\n  input "vpc" {\n',
      "net/main.tf": backend("net") + network,
      "app/main.tf": `${backend("app")}variable "vpc" {}\n${taking("w", "var.vpc")}`,
    });
    const { code, stdout, stderr } = await box.run(["uses", "net:output.id"]);
    expect([code, stdout, stderr]).toEqual([1, "", expect.stringContaining("Unclosed configuration block")]);
    box.write({
      "landform.roots.hcl": 'root "app" {\n  input "vpc" {\n    root = "nett"\n    output = "id"\n  }\n}\n',
    });
    expect((await ask(box, "net:output.id")).not_fully_searched).toEqual([
      { root: "app", reasons: ["its root block names a root that is not found"] },
    ]);
  });

  it("follows tfe_outputs, with a doubt if tags select the workspace", async () => {
    const cloud = (workspaces) =>
      `terraform {\n  cloud {\n    organization = "o"\n    workspaces { ${workspaces} }\n  }\n}\n`;
    const read = (name) =>
      `data "tfe_outputs" "${name}" {\n  organization = "o"\n  workspace = "${name}"\n}\n${taking(name, `data.tfe_outputs.${name}.nonsensitive_values.id`)}`;
    const box = repository({
      "named/main.tf": cloud('name = "named"') + network,
      "tagged/main.tf": cloud('tags = ["t"]') + network,
      "app/main.tf": read("named") + read("tagged"),
    });
    expect(await users(box, "named:output.id")).toEqual(["app:named"]);
    expect((await ask(box, "tagged:output.id")).uses).toMatchObject([
      { address: "terraform_data.tagged", reason: "unknown-upstream", detail: expect.stringContaining("root block") },
    ]);
  });

  it("follows Terragrunt's dependencies, runs no program and writes nothing", async () => {
    const source = (text) => `terraform {\n  source = "${text}"\n}\n`;
    const dependency = 'dependency "net" {\n  config_path = "../net"\n}\n';
    const box = repository({
      "modules/net/main.tf": network,
      "modules/app/main.tf": `variable "vpc" {}\nvariable "zone" {}\n${taking("server", "var.vpc")}${taking("logs", "var.zone")}`,
      "live/net/terragrunt.hcl": source("../../modules//net"),
      "live/common.hcl": `${dependency}inputs = { vpc = dependency.net.outputs.id, zone = dependency.net.outputs.id }`,
      "live/a/terragrunt.hcl": `${source("../../modules//app")}include "common" {\n  path = "../common.hcl"\n}
inputs = { zone = run_cmd("touch", "ran") }`,
      "live/b/terragrunt.hcl": `${source("../../modules//app")}${dependency}inputs = merge(dependency.net.outputs, { vpc = 1 })
generate "g" {\n  path = "g.txt"\n  if_exists = "skip"\n  contents = dependency.net.outputs.id\n}`,
      "live/c/terragrunt.hcl": `${source("git::https://me:secret@example.test/m.git//c?ref=v1")}${dependency}inputs = { vpc = dependency.net.outputs.id }`,
      "live/d/terragrunt.hcl": `${source("../../modules//app")}dependency "c" {\n  config_path = "../c"\n}\ninputs = { vpc = dependency.c.outputs.any }`,
    });
    const files = () => readdirSync(box.directory, { recursive: true }).sort();
    const before = files();
    const { stdout } = await box.run(["-chdir=live/net", "uses", "terraform_data.vpc"]);
    expect(stdout).toBe(`4 blocks use terraform_data.vpc:
  ../a:terraform_data.server  ../../modules/app/main.tf:3
  ../b:generate.g             ../b/terragrunt.hcl:11
  ../c:inputs.vpc             ../c/terragrunt.hcl:7
  output.id                   ../../modules/net/main.tf:2

The search ends at resources and data sources. What uses those in turn is not listed, and may change too.

Not fully searched: 1 of 5 roots: ../c (its source has not been fetched).\n`);
    expect(await users(box, "modules/app:var.zone")).toEqual(["live/a:logs", "live/b:logs", "live/d:logs"]);
    expect(await users(box, "live/c:output.any")).toEqual(["live/d:server"]);
    expect((await ask(box, "./modules/app")).uses.map(({ root }) => root)).toEqual(["live/a", "live/b", "live/d"]);
    expect((await ask(box, "git::ssh://git@example.test/m")).uses).toMatchObject([
      { root: "live/c", source: "git::https://example.test/m.git//c", constraint: "v1" },
    ]);
    expect(files()).toEqual(before);
  });

  it("names the roots that use a provider or a module", async () => {
    const lock = 'provider "registry.terraform.io/hashicorp/random" {\n  version = "3.6.2"\n}\n';
    const pet = 'resource "random_pet" "a" {}\n';
    const box = repository({
      "modules/pet/main.tf": `terraform {\n  required_providers {\n    random = { version = "~> 3.0" }\n  }\n}\n${pet}`,
      "a/main.tf":
        'module "pet" { source = "../modules/pet" }\nmodule "vpc" {\n  source = "acme/vpc/aws"\n  version = "4.1.7"\n}\n',
      "b/terragrunt.hcl": "",
      "b/main.tf": pet,
      "b/.terraform.lock.hcl": lock,
      "landform.roots.hcl": 'root "a" {}\n',
    });
    const lines = async (source) => (await box.run(["uses", source])).stdout.split("\n\n")[0];
    expect(await lines("hashicorp/random")).toBe(`2 roots use hashicorp/random:
  a:provider.random  asks for ~> 3.0  modules/pet/main.tf:3
  b:provider.random  locked 3.6.2     b/main.tf:1`);
    expect(await lines("acme/vpc/aws")).toBe("1 root uses acme/vpc/aws:\n  a:module.vpc  asks for 4.1.7  a/main.tf:2");
    expect(await lines("modules/pet")).toBe("1 root uses modules/pet:\n  a:module.pet  local  a/main.tf:1");
  });
});

it("lists a block that may take an output from the state of its own root", async () => {
  const partial = 'terraform {\n  backend "s3" { bucket = "b" }\n}\n';
  const own = `${reading('"app"')}output "image" { value = "x" }\n${taking("rollback", `${outputs}.image`)}`;
  expect(await users(repository({ "main.tf": partial + own }), "output.image")).toEqual(["rollback?"]);
  expect(await users(repository({ "main.tf": backend("other") + own }), "output.image")).toEqual([]);
});
