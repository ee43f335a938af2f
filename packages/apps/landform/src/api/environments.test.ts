// @module-tag long
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, renameSync, writeFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { useOwnFolders } from "../../../../../tests/own-folder.js";
import { temporaryDirectory } from "../../../../../tests/support/directories.mjs";
import { open, openAll } from "../index.js";

useOwnFolders();

const rootsFile = `
root "*" {
  for_each  = ["dev"]
  workspace = each.key
}
root "app" {
  on_demand = { "pr-*" = "dev" }
  input "network_name" {
    root   = "network"
    output = "name"
  }
}`;

/** A repository in which `app` takes an output of `network`, with the roots of `applied` applied. */
async function repository(applied: readonly string[], variable = "") {
  const directory = temporaryDirectory({
    "landform.roots.hcl": rootsFile,
    "network/main.tf": 'resource "terraform_data" "network" {}\noutput "name" { value = "n" }',
    "app/main.tf": `variable "network_name" { ${variable} }\nresource "terraform_data" "a" { input = var.network_name }`,
  });
  const roots = await openAll({ directory });
  await roots.apply({ roots: applied });
  const hasStage = (name: string) => existsSync(path.join(directory, "app/terraform.tfstate.d", name));
  return { roots, hasStage, openRoot: (root: string) => open({ directory, root }), directory };
}

describe("an environment whose dependency is destroyed", () => {
  it.each(["", 'default = "none"'])("can only be destroyed, with the variable { %s }", async (variable) => {
    const { openRoot } = await repository(["@dev"], variable);
    const earlier = await (await openRoot("app@dev")).plan();
    const { warnings } = await (await openRoot("network@dev")).destroy();
    expect(warnings.map(({ detail }) => detail)).toEqual([
      "network@dev is destroyed, but these dependents are not selected: app@dev.",
    ]);
    const app = await openRoot("app@dev");
    await expect(app.apply()).rejects.toThrow("Missing output");
    await expect(app.apply(earlier)).rejects.toThrow("Missing output");
    await expect(app.import("terraform_data.a", "x")).rejects.toThrow("Missing output");
    const saved = await (await app.plan({ mode: "destroy" })).bytes();
    expect((await (await openRoot("app@dev")).apply(saved)).summary.destroy).toBe(1);
    expect((await app.destroy()).summary.destroy).toBe(0);
  });

  it.each(["one root", "all roots"])("is destroyed in %s although its instances come from the output", async (how) => {
    const directory = temporaryDirectory({
      "landform.roots.hcl": rootsFile,
      "network/main.tf": 'output "name" { value = "n" }',
      "app/main.tf": `variable "network_name" { default = "" }
resource "terraform_data" "a" { count = length(var.network_name) }
resource "terraform_data" "b" { input = terraform_data.a[0].id }
module "m" {
  source   = "./m"
  for_each = toset([var.network_name])
}`,
      "app/m/main.tf": 'resource "terraform_data" "c" {}',
    });
    const roots = await openAll({ directory });
    await roots.apply({ roots: ["@dev"] });
    await (await open({ directory, root: "network@dev" })).destroy();
    const app = await open({ directory, root: "app@dev" });
    await (how === "one root" ? app.destroy() : roots.destroy({ roots: ["app@dev"] }));
    expect(await app.state.list()).toEqual([]);
  });
});

describe("a stage", () => {
  it("ends with its destroy, and reading does not bring it back", async () => {
    const { openRoot, hasStage } = await repository(["@dev", "@pr-1"]);
    const stage = await openRoot("app@pr-1");
    expect(hasStage("pr-1")).toBe(true);
    await stage.destroy();
    expect(hasStage("pr-1")).toBe(false);
    expect([await stage.outputs(), await stage.state.list()]).toEqual([{}, []]);
    expect(hasStage("pr-1")).toBe(false);
  });

  it("is planned, applied and destroyed by openAll only if it is named", async () => {
    const { roots, hasStage } = await repository(["@dev"]);
    await roots.apply(await roots.plan({ roots: ["app@pr-1"] }));
    await roots.apply(await (await roots.plan({ roots: ["app@pr-2"] })).bytes());
    expect(await roots.graph({ roots: ["app@pr-1"] })).toEqual({ "app@pr-1": ["network@dev"] });
    expect(Object.keys(await roots.outputs())).toEqual(["app@dev", "network@dev"]);
    const { outputs } = await roots.destroy({ roots: ["@pr-*"] });
    expect(Object.keys(outputs).toSorted()).toEqual(["app@pr-1", "app@pr-2"]);
    await roots.outputs({ roots: ["app@pr-1"] });
    expect(["dev", "pr-1", "pr-2"].filter(hasStage)).toEqual(["dev"]);
  });
});

it("refuses to create the objects of a renamed root again, in a plain open", async () => {
  const directory = temporaryDirectory({
    ".gitignore": ".terraform\nstates\n",
    "old/main.tf": 'resource "terraform_data" "a" { input = "x" }',
    "old/backend.tf": 'terraform {\n backend "local" { path = "../states/old" }\n}',
  });
  mkdirSync(path.join(directory, "states"));
  const git = (...args: string[]) =>
    execFileSync("git", ["-c", "user.name=a", "-c", "user.email=a@example.com", ...args], { cwd: directory });
  git("init", "-q");
  await (await open({ directory: path.join(directory, "old") })).apply();
  git("add", "-A");
  git("commit", "-qm", "start");
  const renamed = path.join(directory, "new");
  mkdirSync(renamed);
  renameSync(path.join(directory, "old/main.tf"), path.join(renamed, "main.tf"));
  git("rm", "-q", "old/backend.tf");
  const project = await open({ directory: renamed });
  await expect(project.apply()).rejects.toThrow(/moved \{/);
  expect(await project.state.list()).toEqual([]);
});

it("refuses to create the objects again under a new backend path, at the top of the repository", async () => {
  const states = temporaryDirectory({});
  const backend = (name: string) =>
    `terraform {\n backend "local" { path = ${JSON.stringify(path.join(states, name))} }\n}`;
  const directory = temporaryDirectory({
    ".gitignore": ".terraform\n",
    "main.tf": 'resource "terraform_data" "a" { input = "x" }',
    "backend.tf": backend("old"),
  });
  const git = (...args: string[]) =>
    execFileSync("git", ["-c", "user.name=a", "-c", "user.email=a@example.com", ...args], { cwd: directory });
  git("init", "-q");
  await (await open({ directory })).apply();
  git("add", "-A");
  git("commit", "-qm", "start");
  writeFileSync(path.join(directory, "backend.tf"), backend("new"));
  git("commit", "-qam", "another path");
  git("clean", "-qfdx");
  await expect((await open({ directory })).apply()).rejects.toThrow("Objects would be created twice");
});
