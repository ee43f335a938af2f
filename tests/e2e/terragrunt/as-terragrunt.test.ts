// @module-tag long
import { describe, expect, it } from "vitest";
import { openAll } from "../../../packages/apps/landform/src/index.js";
import { sandbox } from "../../support/sandbox.js";

const passes = 'variable "v" { default = "unset" }\nresource "terraform_data" "r" {}\noutput "v" { value = var.v }';
const unit = (name, config = "", module = passes) => ({
  [`${name}/terragrunt.hcl`]: config,
  [`${name}/main.tf`]: module,
});
const roots = (files) => openAll({ directory: sandbox(files).directory });
const mocked = (setting, mock) => `dependency "a" {\nconfig_path = "../a"\n${setting}\nmock_outputs = { m = ${mock} }\n}
  inputs = { v = "got ${"$"}{jsonencode(dependency.a.outputs.m)}" }`;
const extra = (words) =>
  `terraform {\nextra_arguments "x" {\ncommands = ["apply"]\narguments = ${JSON.stringify(words)}\n}\n}`;

describe("apply -all", () => {
  it.each([
    [mocked("enabled = false", 1), "got 1"],
    [mocked("skip_outputs = true", 1), "got 1"],
    [mocked('mock_outputs_merge_strategy_with_state = "shallow"', null), "got null"],
    [extra(["-auto-approve", "-out", "plan", "-var=v=given"]), "given"],
    ["skip = false", "unset"],
    ["skip = true", undefined],
    ['retryable_errors = ["busy"]\nretry_max_attempts = 2', "unset"],
    ['terragrunt_version_constraint = "= 1.0.8"', "unset"],
    ['terragrunt_version_constraint = "> 1.0.8, < 1.1"', "unset"],
  ])("takes %j", async (config, want) => {
    const { outputs, warnings } = await (await roots({ ...unit("a"), ...unit("b", config) })).apply();
    expect([outputs.b?.v, warnings]).toEqual([want, []]);
  });

  it("starts programs although an input is too long for their environment", async () => {
    const module = `variable "v" {}\noutput "v" { value = length(var.v) }
      resource "terraform_data" "r" {\nprovisioner "local-exec" { command = "true" }\n}`;
    const tree = await roots({ ...unit("a", 'inputs = { v = file("big") }', module), "a/big": "x".repeat(200_000) });
    expect((await tree.apply()).outputs.a).toEqual({ v: 200_000 });
  });
});

it("names the line of an input as the cause of a change, unless the environment overrides it", async () => {
  const module = 'variable "v" {}\nresource "terraform_data" "r" { input = var.v }';
  const inputs = (value) => `inputs = {\nother = 1\nv = "${value}"\n}`;
  const box = sandbox(unit("a", inputs("one"), module));
  await (await openAll({ directory: box.directory })).apply();
  box.write({ "a/terragrunt.hcl": inputs("two") });
  const summary = async (args, env) => (await box.run([...args, "-summary", "-no-color"], { env })).stdout;
  expect(await summary(["plan", "-all"])).toContain("terragrunt.hcl:3  sets v");
  expect(await summary(["-chdir=a", "plan"])).toContain("terragrunt.hcl:3  sets v");
  expect(await summary(["plan", "-all"], { TF_VAR_v: "three" })).toContain("TF_VAR_v sets v");
});

const after = (name) => `dependencies { paths = ["../${name}"] }`;
const chain = { ...unit("a"), ...unit("b", `${after("a")}\nprevent_destroy = true`), ...unit("c", after("b")) };

it("destroys all but a protected unit and what it needs", async () => {
  const tree = await roots(chain);
  await tree.apply();
  const { warnings } = await tree.destroy();
  expect(warnings.map(({ detail }) => detail)).toEqual([
    "These units set prevent_destroy, so they stay: b. So do their dependencies: a.",
  ]);
  expect(await tree.outputs()).toEqual({ a: { v: "unset" }, b: { v: "unset" }, c: {} });
});

it.each([
  [{ roots: ["!b"] }, ["a", "c"]],
  [{ roots: ["c", "!a"], withDependencies: true }, ["b", "c"]],
])("selects %j", async (selection, want) => {
  expect((await (await roots(chain)).plan(selection)).roots.map(({ name }) => name)).toEqual(want);
});

it("reports a mistake in a shared file once", async () => {
  const include = 'include "root" { path = "../root.hcl" }';
  const tree = await roots({ "root.hcl": "inputs = { v = local.nope }", ...unit("a", include), ...unit("b", include) });
  const { diagnostics } = await tree.plan().catch((error) => error);
  expect(diagnostics.map(({ detail }) => detail)).toEqual([expect.stringContaining("The same holds for b.")]);
});
