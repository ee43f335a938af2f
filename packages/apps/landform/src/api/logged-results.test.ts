// @module-tag long
import { readdirSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { inspect } from "node:util";
import { SchemaCatalog } from "@landform/project";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { useOwnFolders } from "../../../../../tests/own-folder.js";
import { temporaryDirectory } from "../../../../../tests/support/directories.mjs";
import { open, openAll } from "../index.js";

useOwnFolders();

const env = { TF_CLI_CONFIG_FILE: undefined };
const secret = "hunter2-4711";
const logged = (result) => inspect(result, { depth: null });
const app = (key) => `resource "terraform_data" "a" { input = upper(${key}) }
resource "terraform_data" "b" { input = "plain-1" }
output "key" { value = terraform_data.a.output }
output "size" { value = "plain-1" }\n`;
const db = `output "key" {\n  value = "${secret}"\n  sensitive = true\n}\n`;
const variable = 'variable "key" {}\n';
const fromRootsFile = {
  "landform.roots.hcl": `root "app" { variables = { key = sensitive("${secret}") } }`,
  "app/main.tf": variable + app("var.key"),
};
const fromInput = {
  "landform.roots.hcl": 'root "app" {\n  input "key" {\n    root = "db"\n    output = "key"\n  }\n}\n',
  "app/main.tf": variable + app("var.key"),
  "db/main.tf": db,
};
const fromRemoteState = {
  "landform.roots.hcl": 'root "app" {}',
  "app/main.tf": `data "terraform_remote_state" "db" {
  backend = "local"
  config = { path = "../db/terraform.tfstate" }
}\n${app("data.terraform_remote_state.db.outputs.key")}`,
  "db/main.tf": db,
};

/** Applies all roots. `project` has run nothing, so it knows only what is stored. */
async function applied(files) {
  const directory = temporaryDirectory(files, onTestFinished);
  const roots = await openAll({ directory, env });
  const outcome = await roots.apply();
  const project = await open({ directory, root: "app", env });
  onTestFinished(() => project.close());
  const record = readdirSync(path.join(directory, "app")).find((name) => name.includes("marks")) ?? "";
  return { roots, outcome, project, record: path.join(directory, "app", record) };
}

function expectHidden(results) {
  for (const [name, result] of Object.entries(results)) {
    expect.soft(logged(result), name).not.toMatch(/hunter2/i);
    expect.soft(JSON.stringify(result), name).toContain(secret.toUpperCase());
  }
}

describe.each([
  ["the roots file", fromRootsFile],
  ["an input block", fromInput],
  ["a remote state", fromRemoteState],
])("logging hides what is computed from a secret of %s", (_, files) => {
  it("in every result", async () => {
    const { roots, outcome, project } = await applied(files);
    const results = {
      outcome,
      resources: await project.state.resources(),
      outputs: await project.outputs(),
      allOutputs: await roots.outputs(),
    };
    expectHidden(results);
    for (const [name, result] of Object.entries(results)) expect.soft(logged(result), name).toContain("plain-1");
  });

  it("if the record of marks is damaged", async () => {
    const { roots, project, record } = await applied(files);
    writeFileSync(record, "{");
    expectHidden({
      resources: await project.state.resources(),
      outputs: await project.outputs(),
      allOutputs: await roots.outputs(),
    });
  });
});

it("follows the references of a state without a record of marks", async () => {
  const { roots, project, record } = await applied(fromRootsFile);
  rmSync(record);
  expectHidden({
    resources: await project.state.resources(),
    outputs: await project.outputs(),
    allOutputs: await roots.outputs(),
  });
});

it.each([
  ["project", { targets: ["terraform_data.b"] }],
  ["project", { mode: "refresh-only" }],
  ["roots", { targets: ["app:terraform_data.b"] }],
  ["roots", { mode: "refresh-only" }],
])("hides the stored outputs that an apply of the %s with %j leaves, even without a record", async (name, options) => {
  const opened = await applied(fromRootsFile);
  rmSync(opened.record);
  expectHidden({ outcome: await opened[name].apply(options) });
});

it("hides the outputs of a plan that was saved before the roots file marked the value", async () => {
  const roots = fromRootsFile["landform.roots.hcl"];
  const files = { "landform.roots.hcl": roots.replace("sensitive", ""), "app/main.tf": variable };
  const output = { "app/key.tf": 'output "key" { value = upper(var.key) }' };
  const directory = temporaryDirectory({ ...files, ...output }, onTestFinished);
  await using earlier = await open({ directory, root: "app", env });
  const bytes = await (await earlier.plan()).bytes();
  writeFileSync(path.join(directory, "landform.roots.hcl"), roots);
  await using project = await open({ directory, root: "app", env });
  const savedAgain = await (await project.loadPlan(bytes)).bytes();
  expectHidden({ outcome: await project.apply(savedAgain), outputs: await project.outputs() });
});

it("keeps a concealed attribute an ordinary property", async () => {
  const { project } = await applied(fromRootsFile);
  const [{ values }] = await project.state.resources();
  const upper = secret.toUpperCase();
  expect({ ...values }).toEqual({ id: expect.any(String), input: upper, output: upper, triggers_replace: null });
  expect(logged(values)).toContain(values.id);
});

it("logs no instance key that comes from a secret", async () => {
  const repeated = 'resource "terraform_data" "a" { for_each = toset([upper(var.key)]) }';
  const { project } = await applied({ ...fromRootsFile, "app/main.tf": variable + repeated });
  expectHidden({ resources: await project.state.resources(), list: await project.state.list() });
});

it("reads outputs without the providers' schemas if the state has a record of marks", async () => {
  const { roots, project } = await applied(fromRootsFile);
  const load = vi.spyOn(SchemaCatalog, "load");
  onTestFinished(() => load.mockRestore());
  expectHidden({ outputs: await project.outputs(), allOutputs: await roots.outputs() });
  expect(load).not.toHaveBeenCalled();
});
