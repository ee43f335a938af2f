import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync, rmSync } from "node:fs";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { cleanEnvironment, haveTofu, sandbox } from "../../support/sandbox.js";

const program = process.env.LANDFORM_TERRAGRUNT_1_0;

const files = {
  "root.hcl": `remote_state {
      backend  = "local"
      generate = { path = "backend.tf", if_exists = "overwrite" }
      config   = { path = "\${get_parent_terragrunt_dir()}/states/\${path_relative_to_include()}/state.json" }
    }`,
  "catalog/unit/terragrunt.hcl": `include "root" { path = find_in_parent_folders("root.hcl") }
    locals { stack = read_terragrunt_config(find_in_parent_folders("terragrunt.stack.hcl")) }
    feature "on" { default = true }
    dependency "db" {
      config_path  = try(values.db, ".")
      enabled      = can(values.db)
      mock_outputs = { name = "none" }
    }
    inputs = { name = "\${values.name}-of-\${dependency.db.outputs.name}", all = values }`,
  "catalog/unit/main.tf": `variable "name" {}
    resource "terraform_data" "this" { input = var.name }
    output "name" { value = var.name }
    output "password" {
      value     = "s3cret"
      sensitive = true
    }`,
  "catalog/unit/scripts/old.sh": "",
  "catalog/stack/terragrunt.stack.hcl": `unit "app" {
      source = values.source
      path   = "apps/web"
      values = { name = "app", db = "../../../../db" }
    }`,
  "live/terragrunt.stack.hcl": `locals { source = find_in_parent_folders("catalog/unit") }
    unit "db" {
      source = "../catalog//unit"
      path   = "db"
      values = { name = "db", tags = { "a.b" = "$\${kept}\\n", c = null }, zones = toset([2, 1.5]) }
    }
    stack "shop" {
      source = "../catalog/stack"
      path   = "shop"
      values = { source = local.source }
    }`,
};

describe.skipIf(!program || !haveTofu)("a stack file (needs tofu, and LANDFORM_TERRAGRUNT_1_0)", () => {
  it("gives the files, configurations and outputs of Terragrunt", async () => {
    const box = sandbox(files);
    const live = path.join(box.directory, "live");
    const terragrunt = (line) => {
      const env = cleanEnvironment({ TG_TF_PATH: "tofu", TG_NO_AUTO_PROVIDER_CACHE_DIR: "true" });
      const { status, stdout, stderr } = spawnSync(program, line.split(" "), { cwd: live, env, encoding: "utf8" });
      expect(status, stderr).toBe(0);
      return stdout;
    };
    const landform = async (line) => {
      const { code, stdout, stderr } = await box.run(["-chdir=live", ...line.split(" ")]);
      expect(code, stdout + stderr).toBe(0);
      return stdout;
    };
    const generated = () =>
      readdirSync(live, { recursive: true, withFileTypes: true })
        .filter((entry) => entry.isFile() && entry.name !== ".terragrunt-stack-manifest")
        .map((entry) => path.join(entry.parentPath, entry.name))
        .sort()
        .map((file) => [file, readFileSync(file, "utf8")]);
    const documents = (text) => text.trim().split("\n").map(JSON.parse);

    terragrunt("stack generate");
    const theirs = generated();
    // Each tool removes what the other has copied.
    rmSync(path.join(box.directory, "catalog/unit/scripts/old.sh"));
    await landform("stack generate");
    expect(generated()).toEqual(theirs.filter(([file]) => !file.endsWith("old.sh")));
    await landform("stack clean");
    box.write({ "catalog/unit/scripts/old.sh": "" });
    await landform("stack generate");
    expect(generated()).toEqual(theirs);
    rmSync(path.join(box.directory, "catalog/unit/scripts/old.sh"));
    terragrunt("stack generate");
    expect(generated()).toEqual(theirs.filter(([file]) => !file.endsWith("old.sh")));

    await landform("apply -all -auto-approve");
    const named = documents(terragrunt("render --all --format json")).map((each) => ({
      ...each,
      root: expect.any(String),
    }));
    expect(documents(await landform("render -all -json"))).toEqual(named);
    expect(JSON.parse(await landform("stack output -json"))).toEqual(
      JSON.parse(terragrunt("stack output --format json")),
    );
    expect(await landform("stack output shop")).toBe(
      'shop = {\n  app = {\n    name     = "app-of-db-of-none"\n    password = "<sensitive>"\n  }\n}\n',
    );
    expect(await landform("stack output -raw db.password")).toBe("s3cret");
  });
});

it("renders a unit without secrets, and with null for outputs that do not exist yet", async () => {
  const box = sandbox({
    "a/terragrunt.hcl": "",
    "a/main.tf": "",
    "b/terragrunt.hcl": `dependency "a" { config_path = "../a" }
      inputs = { id = dependency.a.outputs.id, key = sensitive("s3cret") }`,
  });
  const { code, stdout, stderr } = await box.run(["-chdir=b", "render"]);
  expect([code, JSON.parse(stdout).inputs]).toEqual([0, { id: null, key: "(sensitive value)" }]);
  expect(stderr).toContain("inputs.id");
});

it("stack clean deletes a cached copy of another unit's state", async () => {
  const state = (serial) => JSON.stringify({ version: 4, serial, lineage: "l", resources: [{ instances: [{}] }] });
  const box = sandbox({
    "catalog/terragrunt.hcl": 'terraform { source = "../../..//module" }',
    "module/main.tf": "",
    "other/terraform.tfstate": state(2),
    "live/terragrunt.stack.hcl": 'unit "a" {\nsource = "../catalog"\npath = "a"\n}',
  });
  const run = async (line) => (await box.run(`-chdir=live ${line}`.split(" "))).code;
  expect(await run("plan -all")).toBe(0);
  box.write({ "other/terraform.tfstate": state(1) });
  expect(await run("stack clean")).toBe(1);
  box.write({ "other/terraform.tfstate": state(3) });
  expect(await run("stack clean")).toBe(0);
});
