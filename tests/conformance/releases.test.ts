// @module-tag long
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import path from "node:path";
import process from "node:process";
import { describe, expect, it, onTestFinished } from "vitest";
import { runInProcess } from "../run-tofu.js";

/** Changes to a new directory with these files, and returns a function that runs a command line there. */
function inDirectory(files) {
  const [previous, directory] = [process.cwd(), mkdtempSync(path.join(tmpdir(), "landform-releases-"))];
  process.chdir(directory);
  onTestFinished(() => {
    process.chdir(previous);
    rmSync(directory, { recursive: true });
  });
  for (const [name, text] of Object.entries<string>(files)) {
    mkdirSync(path.dirname(name), { recursive: true });
    writeFileSync(name, text);
  }
  return async (line) => {
    const { code, stdout, stderr } = await runInProcess(line.split(" "), { PATH: process.env.PATH });
    return { code, text: `${stdout}${stderr}`.replaceAll(/\s+/g, " "), stdout };
  };
}

describe("planned values by release", () => {
  it.each([
    ["terraform_data.a.id != null", "terraform-1.5", "unknown"],
    ["terraform_data.a.id != null", "terraform-1.7", true],
    ['startswith("ab${terraform_data.a.id}", "a")', "terraform-1.5", "unknown"],
    ['format("%v", null)', "terraform-1.5", "null"],
    ["element(tolist([1, 2]), -1)", "terraform-1.9", "error"],
    ["element(tolist([1, 2]), -1)", "terraform-1.10", 2],
    ["element([1, 2], -1)", "tofu-1.9", "error"],
    ['jsondecode("{\\"a\\":1,\\"a\\":2}").a', "tofu-1.9", 2],
    ["log(0, 10) < 0", "terraform-1.16", true],
    ["log(0, 10) < 0", "terraform-1.17", "error"],
    ["pow(0, -1) > 0", "terraform-1.17", "error"],
    ["pow(-1, 0.5)", "terraform-1.17", "error"],
    ['cidrsubnets("fd00::/16", 40)[0]', "tofu", "error"],
    ['cidrsubnets("fd00::/16", 40)[0]', "tofu-1.13", "fd00::/56"],
    ["contains([null], null)", "tofu-1.13", true],
    ['yamldecode("+")', "terraform-1.9", "error"],
    ['yamldecode("1_0: 1_000")', "terraform-1.9", { 10: 1000 }],
    ['yamldecode("1_000")', "terraform-1.10", "1_000"],
    ['nonsensitive("a")', "terraform-1.5", "error"],
    ['nonsensitive("a")', "terraform-1.7", "a"],
    ["can([terraform_data.a.id, 1][1])", "terraform-1.5", "unknown"],
    ["can([terraform_data.a.id, 1][1])", "terraform-1.7", true],
    ["issensitive(terraform_data.a.id)", "terraform-1.9", false],
    ['formatdate("Z", "2020-01-01T00:00:00+24:00")', "terraform-1.5", "+24:00"],
    ['timeadd("2020-01-01T1:00:00Z", "1h")', "terraform-1.5", "2020-01-01T02:00:00Z"],
    ['length("a\\u1ac1")', "terraform-1.9", 1],
    ['length("क्ष")', "tofu-1.12", 2],
    ['format("%s", "क्ष")', "tofu-1.13", "क्ष"],
  ])("%s in %s is %s", async (expression, dialect, want) => {
    const run = inDirectory({
      "a.tf": `resource "terraform_data" "a" {}\noutput "o" { value = try(${expression}, "error") }`,
    });
    await run(`${dialect} plan -out=p`);
    const { after, after_unknown } = JSON.parse((await run(`${dialect} show -json p`)).stdout).output_changes.o;
    expect(after_unknown ? "unknown" : after).toEqual(want);
  });
});

describe("planned actions by release", () => {
  const resource = (value, lifecycle = "") =>
    `resource "terraform_data" "a" {\ntriggers_replace = ${value}\nlifecycle {\n${lifecycle}\n}\n}\n`;
  const importing = `${resource(1)}resource "terraform_data" "b" {}\nimport {\nto = terraform_data.b\nid = "b"\n}`;
  it.each([
    ["terraform-1.5 plan", resource(2, "prevent_destroy = true"), []],
    ["terraform-1.7 plan", resource(2, "prevent_destroy = true"), ["delete,create"]],
    ["terraform-1.8 plan -destroy", importing, ["delete", "delete"]],
    ["terraform-1.9 plan -destroy", importing, ["delete"]],
    ["terraform-1.16.3 plan", resource(2, "destroy = false"), ["forget,create"]],
    ["terraform-1.16.3 plan", resource(2, "destroy = false\ncreate_before_destroy = true"), ["create,forget"]],
  ])("%s of %j", async (line, config, want) => {
    const [dialect] = line.split(" ");
    const run = inDirectory({ "a.tf": resource(1) });
    await run(`${dialect} apply -auto-approve`);
    writeFileSync("a.tf", config);
    const { code } = await run(`${line} -out=p`);
    const { resource_changes = [] } = JSON.parse((await run(`${dialect} show -json p`)).stdout);
    expect(resource_changes.map(({ change }) => String(change.actions))).toEqual(want);
    expect((await run(`${dialect} apply p`)).code).toBe(code);
  });
});

it("counts forgotten objects as OpenTofu 1.12.6 does", async () => {
  const run = inDirectory({ "a.tf": 'resource "terraform_data" "a" {\nlifecycle { destroy = false }\n}' });
  await run("tofu apply -auto-approve");
  const replaced = await run("tofu apply -auto-approve -no-color -replace=terraform_data.a");
  expect(replaced.text).toContain("Apply complete! Resources: 1 added, 0 changed, 0 destroyed.");
  const destroyed = await run("tofu destroy -auto-approve -no-color -suppress-forget-errors");
  expect(destroyed.text).toContain("Destroy complete! Resources: 0 destroyed.");
});

describe("what later releases add", () => {
  const platform = `${process.platform}_${process.arch === "x64" ? "amd64" : process.arch}`;
  const winrm =
    'resource "terraform_data" "a" {\nprovisioner "remote-exec" {\ninline = []\nconnection {\ntype = "winrm"\nhost = "h"\n}\n}\n}';
  const requirement = "terraform {\nrequired_providers {\nnull = { version = var.v }\n}\n}";
  it.each([
    ["terraform-1.16 apply -policies=p", "", "Unsupported option -policies"],
    ["terraform-1.17 apply -policies=p", "", "Failed to read policies"],
    ["tofu-1.13 plan", 'output "o" { value = base64gzip(format("%65536s", "a")) }', "compresses more than 65535 bytes"],
    [
      "tofu-1.13 plan",
      'output "o" { value = try(base64gzip(format("%65536s", "a")), "") }',
      "compresses more than 65535 bytes",
    ],
    ["tofu-1.13 plan", 'output "o" { value = try(templatefile("t", {}), "") }', "compresses more than 65535 bytes"],
    ["tofu-1.13 plan", 'output "o" { value = can(length("क्ष")) }', "follows Unicode 17"],
    ["tofu-1.13 plan", 'output "o" { value = format("%5s", "क्ष") }', "follows Unicode 17"],
    ["terraform-1.5 plan", 'output "o" { value = length("a\\u1ac1") }', "later Unicode versions"],
    ["terraform plan", 'output "o" { value = upper("ƛ") }', "later Unicode versions"],
    ["tofu-1.13 validate", "language { experiments = [symbol_libraries] }", 'no experiment "symbol_libraries"'],
    ["terraform-1.16 validate", requirement, "-dialect=terraform-1.17"],
    ["tofu-1.9 validate", 'terraform { required_version = "> 9" }', "Unsupported OpenTofu Core version"],
  ])("%s refuses %j", async (line, config, want) => {
    const run = inDirectory({ "a.tf": config, t: '${try(base64gzip(format("%65536s", "a")), "")}' });
    expect(await run(line)).toMatchObject({ code: 1, text: expect.stringContaining(want) });
  });

  it("takes a provider's source and version from variables", async () => {
    const mirrored = (version) => `mirror/registry.terraform.io/acme/p/${version}/${platform}/terraform-provider-p`;
    const run = inDirectory({
      "a.tf": `
        variable "org" { const = true }
        variable "release" { const = true }
        terraform {
          required_providers {
            p = { source = "\${var.org}/p", version = var.release }
          }
        }`,
      [mirrored("1.0.0")]: "old",
      [mirrored("2.0.0")]: "new",
    });
    const init = "terraform-1.17 init -input=false -plugin-dir=mirror";
    expect(await run(init)).toMatchObject({ code: 1, text: expect.not.stringContaining("hashicorp/p") });
    expect(await run(`${init} -var=org=acme -var=release=1.0.0`)).toMatchObject({ code: 0 });
    expect(readFileSync(".terraform.lock.hcl", "utf8")).toMatch(
      /acme\/p" {\s+version += "1.0.0"\s+constraints = "1.0.0"/,
    );
    const given = "-var=org=acme -var=release";
    expect((await run(`terraform-1.17 providers ${given}=1.0.0`)).text).toContain("acme/p] 1.0.0");
    expect((await run(`terraform-1.17 plan ${given}=2.0.0`)).text).toContain("Inconsistent dependency lock file");
  });

  it("keeps a provider's computed source in a saved plan, and lints it without a value", async () => {
    const required = "terraform {\nrequired_providers {\nnull = { source = var.from, version = local.release }\n}\n}";
    const variable = 'variable "from" {\nconst = true\n}';
    const run = inDirectory({
      "a.tf": `${variable}\nmodule "m" {\nsource = "./m"\nfrom = var.from\n}\n${required}\nlocals { release = ">= 3" }`,
      "m/a.tf": `${variable}\n${required}\nlocals { release = ">= 3" }\nresource "null_resource" "a" {}`,
    });
    const given = "-var=from=hashicorp/null";
    for (const line of [`init ${given}`, `validate ${given}`, `plan -out=p ${given}`, "show p", "apply p"])
      expect(await run(`terraform-1.17 ${line}`)).toMatchObject({ code: 0 });
    expect(readFileSync("terraform.tfstate", "utf8")).toContain("hashicorp/null");
    const { text } = await run("terraform-1.17 lint");
    expect(text).not.toMatch(/Error|terraform_required_providers|terraform_unused_declarations/);
  });

  it.each(["tofu-1.12", "tofu-1.13"])("%s plans a WinRM connection, with a warning", async (dialect) => {
    const run = inDirectory({ "a.tf": winrm });
    expect(await run(`${dialect} plan`)).toMatchObject({
      code: 0,
      text: expect.stringContaining("WinRM connection type is deprecated"),
    });
  });

  it.each([
    {
      dialect: "terraform-1.30.2",
      rules: "Terraform 1.30.2 is newer than this landform, so this run follows the rules of Terraform 1.17.",
    },
    {
      dialect: "tofu-1.30.2",
      rules: "OpenTofu 1.30.2 is newer than this landform, so this run follows the rules of OpenTofu 1.13.",
    },
  ])("runs $dialect with the newest rules, and says so once", async ({ dialect, rules }) => {
    const run = inDirectory({
      "a.tf": 'terraform { required_version = "1.30.2" }\noutput "o" { value = contains([1], null) }',
    });
    expect(await run(`${dialect} plan -out=p`)).toMatchObject({ code: 0 });
    const { code, text } = await run(`${dialect} apply p`);
    expect([code, text.split(rules).length - 1]).toEqual([0, 1]);
    expect(JSON.parse(readFileSync("terraform.tfstate", "utf8"))).toMatchObject({
      terraform_version: "1.30.2",
      outputs: { o: { value: false } },
    });
  });

  it("versions the document of version -json", async () => {
    expect(JSON.parse((await inDirectory({})("terraform-1.17 version -json")).stdout).format_version).toBe("1.0");
  });
});

describe("an error that a later release would not give", () => {
  const nothing = 'variable "v" {\ntype = object({ n = number })\ndefault = null\n}\n';
  it.each([
    ["terraform-1.11", "var.v == null || var.v.n > 0", "Terraform 1.12"],
    ["tofu-1.9", "var.v != null && var.v.n > 0", "OpenTofu 1.10"],
    ["terraform-1.9", "element(tolist([1]), -1)", "Terraform 1.10"],
    ["terraform-1.11", "element([1, 2], -1)", "Terraform 1.12"],
    ["terraform-1.2", "nonsensitive(1)", "Terraform 1.7"],
    ["tofu", "contains([1], var.v)", "OpenTofu 1.13"],
    ["terraform-1.11", "var.v != null || var.v.n > 0", undefined],
  ])("in %s, %s names %s", async (dialect, expression, want) => {
    const { code, text } = await inDirectory({ "a.tf": `${nothing}output "o" { value = ${expression} }` })(
      `${dialect} plan -no-color`,
    );
    expect([code, /(\S+ \S+) and later accept this/.exec(text)?.[1]]).toEqual([1, want]);
  });
});

describe("a team's files", () => {
  it("apply a saved plan as the release that made it, unless another is named", async () => {
    const run = inDirectory({ "a.tf": 'resource "terraform_data" "a" {}', ".terraform-version": "1.9.8" });
    await run("terraform-1.15 plan -out=p");
    expect((await run("terraform-1.14 apply p")).text).toContain("made by version 1.15.5");
    expect((await run("landform apply p")).code).toBe(0);
    expect(JSON.parse(readFileSync("terraform.tfstate", "utf8")).terraform_version).toBe("1.15.5");
  });

  it("move providers to another registry only on request, and say so", async () => {
    const run = inDirectory({ "a.tf": 'resource "null_resource" "a" {}' });
    await run("terraform init");
    await run("terraform apply -auto-approve");
    rmSync(".terraform.lock.hcl", { force: true });
    expect((await run("landform init")).text).toContain(
      "Using the dialect terraform (Terraform 1.11.4), because the state is",
    );
    writeFileSync(".terraform.lock.hcl", '# This file is maintained automatically by "tofu init".\n');
    await run("landform init");
    expect((await run("landform apply -auto-approve")).text).toContain("Error: State belongs to another tool");
    expect(readFileSync("terraform.tfstate", "utf8")).toContain("registry.terraform.io");
    writeFileSync("landform.hcl", 'dialect = "tofu"');
    expect((await run("landform apply -auto-approve")).text).toContain(
      "Warning: Providers will move to another registry",
    );
    expect(readFileSync("terraform.tfstate", "utf8")).toContain("registry.opentofu.org");
  });

  it("do not move providers while they contradict each other about the tool", async () => {
    const run = inDirectory({ "a.tf": 'resource "null_resource" "a" {}', ".opentofu-version": "1.11.5" });
    await run("landform init");
    await run("landform apply -auto-approve");
    writeFileSync(".terraform-version", "1.9.8");
    expect((await run("landform init")).text).toContain("Warning: Files pin different tools");
    expect((await run("landform apply -auto-approve")).code).toBe(1);
    expect(readFileSync("terraform.tfstate", "utf8")).not.toContain("registry.terraform.io");
  });

  it("give the release of a module that init -all downloads", async () => {
    const run = inDirectory({
      "m/a.tf": 'terraform { required_version = "~> 1.14.0" }',
      "roots/a/a.tf": 'terraform {\nbackend "local" {}\n}\nmodule "m" { source = "../m" }',
    });
    execFileSync("tar", ["czf", "m.tgz", "-C", "m", "a.tf"]);
    const source = JSON.stringify(path.resolve("m.tgz"));
    writeFileSync("roots/a/a.tf", readFileSync("roots/a/a.tf", "utf8").replace('"../m"', source));
    process.chdir("roots");
    expect(await run("terraform init -all")).toMatchObject({ code: 0 });
  });
});

describe("the release of a state", () => {
  const stateOf = (version, indent = 2) =>
    JSON.stringify({ version: 4, terraform_version: version, serial: 1, lineage: "l" }, null, indent);

  it.each([
    [stateOf("1.5.7"), 'output "o" { value = [element(tolist([1]), -1), nonsensitive(1)] }', "1.5.7"],
    [stateOf("1.8.11", 0), 'resource "terraform_data" "a" {\nlifecycle { enabled = true || [][0] }\n}', "1.8.11"],
  ])("%#: rejects nothing that a team may have upgraded for", async (state, config, want) => {
    const run = inDirectory({ "terraform.tfstate": state, "a.tf": config });
    expect(await run("landform plan -out=p")).toMatchObject({ code: 0 });
    expect(await run("landform apply p")).toMatchObject({ code: 0 });
    expect(JSON.parse(readFileSync("terraform.tfstate", "utf8")).terraform_version).toBe(want);
  });

  it("is not replaced by a guess if the first read fails", async () => {
    let [stored, failures] = [stateOf("1.13.5"), 0];
    const server = createServer((_, response) => response.writeHead(failures-- > 0 ? 403 : 200).end(stored));
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    onTestFinished(() => void server.close());
    const address = `http://127.0.0.1:${Object(server.address()).port}`;
    const run = inDirectory({ "a.tf": `terraform {\nbackend "http" { address = "${address}" }\n}` });
    await run("landform init");
    failures = 1;
    expect(await run("landform plan")).toMatchObject({ code: 0 });
    [stored, failures] = [stateOf("1.15.5"), 1];
    expect((await run("landform plan")).text).toContain("Error: State selects another dialect");
    expect(await run("landform plan")).toMatchObject({ code: 0 });
  });
});

// As Terraform 1.9.8, 1.11.4 and 1.15.5 do.
it.each([
  ["terraform", "resource", "module.m.terraform_data.a", "false"],
  ["terraform", "resource", "module.m[0].terraform_data.a", "true"],
  ["terraform", "module", "module.m.module.n", "false"],
  ["terraform", "module", "module.m.module.n[0]", "false"],
  ["terraform", "module", "module.m[0].module.n", "true"],
  ["tofu", "resource", "module.m.terraform_data.a", "true"],
  ["tofu", "module", "module.m.module.n", "true"],
])("in %s, that override_%s of %s reaches a repeated module is %s", async (dialect, kind, target, want) => {
  const repeated = (name) => `module "${name}" {\nsource = "./${name}"\ncount = 1\n}\n`;
  const run = inDirectory({
    "a.tf": repeated("m"),
    "m/a.tf": `${repeated("n")}resource "terraform_data" "a" {}\noutput "ids" { value = [terraform_data.a.id, module.n[0].id] }`,
    "m/n/a.tf": 'output "id" { value = "real" }',
    "a.tftest.hcl": `override_${kind} {\ntarget = ${target}\n${kind === "module" ? "outputs" : "values"} = { id = "x" }\n}
      run "a" {\nassert {\ncondition = contains(module.m[0].ids, "x") == ${want}\nerror_message = "Wrong."\n}\n}`,
  });
  await run(`${dialect} init`);
  expect((await run(`${dialect} test`)).text).toContain("1 passed, 0 failed");
});
