import { realpathSync, symlinkSync } from "node:fs";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { openAll } from "../../../packages/apps/landform/src/index.js";
import { sandbox } from "../../support/sandbox.js";

const passes = 'variable "v" { default = "none" }\noutput "v" { value = var.v }';
const hook = (kind, command, script) =>
  `terraform {\n${kind}_hook "h" {\ncommands = ["${command}"]\nexecute = ["sh", "-c", ${JSON.stringify(script)}]\n}\n}`;
const extra = (setting) => `terraform {\nextra_arguments "x" {\ncommands = ["plan", "apply"]\n${setting}\n}\n}`;
const unit = (name, config, module = passes) => ({ [`${name}/terragrunt.hcl`]: config, [`${name}/main.tf`]: module });
const applied = async (files) => (await (await openAll({ directory: sandbox(files).directory })).apply()).outputs;

describe("what hooks and dependencies change", { tags: ["long"] }, () => {
  it.each([
    ["before", "apply"],
    ["after", "init"],
  ])("uses the workspace that a %s_hook of %s selects", async (kind, command) => {
    const config = hook(kind, command, "mkdir -p .terraform && printf blue > .terraform/environment");
    const outputs = await applied(unit("u", config, 'output "v" { value = terraform.workspace }'));
    expect(outputs.u).toEqual({ v: "blue" });
  });

  it("runs the output hooks of a dependency that is not selected", async () => {
    const { directory } = sandbox({
      ...unit(
        "a",
        hook("before", "output", "mkdir -p .terraform && printf blue > .terraform/environment"),
        'output "v" { value = "unused" }',
      ),
      "a/terraform.tfstate.d/blue/terraform.tfstate": JSON.stringify({
        version: 4,
        serial: 1,
        lineage: "l",
        outputs: { v: { type: "string", value: "of blue" } },
      }),
      ...unit("b", 'dependency "a" { config_path = "../a" }\ninputs = dependency.a.outputs'),
    });
    expect((await (await openAll({ directory })).apply({ roots: ["b"] })).outputs.b).toEqual({ v: "of blue" });
  });

  it("reads a variable file that a hook creates, and misses it otherwise", async () => {
    const config = (script) =>
      `${hook("before", "apply", script).slice(0, -1)}${extra('arguments = ["-var-file=late.tfvars"]').slice(11)}`;
    expect((await applied(unit("u", config("echo v=1 > late.tfvars")))).u).toEqual({ v: 1 });
    await expect(applied(unit("u", config("true")))).rejects.toThrow("Failed to read variables file");
  });

  it("plans a unit again when an unknown output turns out to be null", async () => {
    const outputs = await applied({
      ...unit(
        "a",
        "",
        'resource "terraform_data" "r" {}\noutput "late" { value = terraform_data.r.id == "" ? "set" : null }\noutput "now" { value = 1 }',
      ),
      ...unit("b", 'dependency "a" { config_path = "../a" }\ninputs = { v = join(",", keys(dependency.a.outputs)) }'),
    });
    expect(outputs.b).toEqual({ v: "now" });
  });

  it("plans a unit and its dependents again when a dependency has changed what it reads", async () => {
    const after = 'dependencies { paths = ["../a"] }\n';
    const outputs = await applied({
      ...unit("a", hook("after", "apply", "printf new > ${get_terragrunt_dir()}/text")),
      "a/text": "old",
      ...unit("file", `${after}inputs = { v = file("../a/text") }`),
      ...unit("program", `${after}inputs = { v = run_cmd("cat", "../a/text") }`),
      ...unit("last", 'dependency "d" { config_path = "../file" }\ninputs = dependency.d.outputs'),
    });
    expect(outputs).toEqual({ a: { v: "none" }, file: { v: "new" }, program: { v: "new" }, last: { v: "new" } });
  });
});

describe("files that a dependency writes", () => {
  const after = 'dependencies { paths = ["../a"] }\n';
  const writing = (command, script) => unit("a", hook("after", command, `cd \${get_terragrunt_dir()}/..; ${script}`));
  const shared = "${get_terragrunt_dir()}/../shared";
  const reading = (call) => `variable "v" { default = "" }\noutput "v" { value = trimspace(${call}) }`;

  it("reach its dependents in the same apply, as in Terragrunt", async () => {
    const script = `echo 'inputs = { v = "new" }' > shared/v.hcl
      echo 'v = "new"' | tee shared/v.tfvars shared/late.tfvars auto/v.auto.tfvars
      echo new | tee shared/text copied/text; touch shared/built/new`;
    const { a, ...outputs } = await applied({
      ...writing("apply", script),
      "shared/v.hcl": 'inputs = { v = "old" }',
      "shared/v.tfvars": 'v = "old"',
      "shared/text": "old",
      "shared/built/other": "",
      "shared/module/main.tf": reading('file("../text")'),
      "copied/text": "old",
      ...unit("read", `${after}inputs = read_terragrunt_config("../shared/v.hcl").inputs`),
      ...unit("included", `${after}include { path = "../shared/v.hcl" }`),
      ...unit("required", after + extra(`required_var_files = ["${shared}/v.tfvars"]`)),
      ...unit("optional", after + extra(`optional_var_files = ["${shared}/late.tfvars"]`)),
      ...unit("auto", after),
      ...unit("copied", after, reading('file("text")')),
      ...unit("outside", `${after}inputs = { v = "${shared}/text" }`, reading("file(var.v)")),
      ...unit("listed", `${after}inputs = { v = "${shared}/built" }`, reading('join("", fileset(var.v, "n*"))')),
      "source/terragrunt.hcl": `${after}terraform { source = "../shared//module" }`,
    });
    const names = ["read", "included", "required", "optional", "auto", "copied", "outside", "listed", "source"];
    expect(outputs).toEqual(Object.fromEntries(names.map((name) => [name, { v: "new" }])));
  });

  it("cause no further round if their content stays the same", async () => {
    const box = sandbox({
      ...writing("apply", "printf same > b/text"),
      "b/text": "same",
      ...unit("b", after, reading('file("text")')),
    });
    const { code, stdout, stderr } = await box.run(["apply", "-all", "-auto-approve"]);
    expect([code, stdout + stderr]).toEqual([0, expect.not.stringContaining("planned again")]);
  });

  it("reach a plan after the hooks of the dependency's plan", async () => {
    const box = sandbox({
      ...writing("plan", "printf new > text"),
      text: "old",
      ...unit("b", `${after}inputs = { v = run_cmd("cat", "../text") }`),
    });
    expect((await box.run(["plan", "-all", "-no-color"])).stdout).toContain('v = "new"');
  });
});

describe("mocks that are merged with real outputs", () => {
  const tree = (value, commands = "[]") => ({
    ...unit("a", "", 'output "map" { value = { real = 1 } }'),
    ...unit(
      "b",
      `dependency "a" {
        config_path = "../a"
        mock_outputs = { map = { mocked = 2 }, other = 3 }
        mock_outputs_merge_strategy_with_state = "deep_map_only"
        mock_outputs_allowed_terraform_commands = ${commands}
      }
      inputs = { v = ${value} }`,
    ),
  });

  it.each(["dependency.a.outputs.map", "try(dependency.a.outputs.other, 0)"])("stop an apply of %s", async (value) => {
    await expect(applied(tree(value))).rejects.toThrow("Dependency lacks mocked outputs");
  });

  it.each([
    ["dependency.a.outputs.map.real", "[]", "1"],
    ["try(dependency.a.outputs.other, 0)", '["plan"]', "0"],
  ])("do not matter to %s if allowed for %s", async (value, commands, v) => {
    expect((await applied(tree(value, commands))).b).toEqual({ v });
  });
});

describe("relative paths", () => {
  it("name one local state, also through a link", async () => {
    const { directory } = sandbox({
      "net/main.tf": passes,
      "app/main.tf":
        'data "terraform_remote_state" "n" {\nbackend = "local"\nconfig = { path = "net/terraform.tfstate" }\n}',
    });
    symlinkSync("../net", path.join(directory, "app/net"));
    expect(await (await openAll({ directory })).graph()).toEqual({ net: [], app: ["net"] });
  });

  it("start in each root for a module's abspath", async () => {
    const directory = realpathSync(sandbox({ "a/main.tf": 'output "v" { value = abspath(path.module) }' }).directory);
    expect((await (await openAll({ directory })).apply()).outputs.a).toEqual({ v: path.join(directory, "a") });
  });

  it.each(['inputs = { v = try(abspath("."), "") }', extra('optional_var_files = ["own.tfvars"]')])(
    "are refused where Terragrunt's two modes disagree: %j",
    async (config) => {
      const files = { ...unit("u", config), "u/own.tfvars": "v = 1" };
      await expect(applied(files)).rejects.toThrow("Ambiguous relative path");
    },
  );

  it("do not find an optional file that only the source has", async () => {
    const config = extra('optional_var_files = ["own.tfvars"]').replace("{", '{\nsource = "../m"');
    const outputs = await applied({ "u/terragrunt.hcl": config, "m/main.tf": passes, "m/own.tfvars": "v = 1" });
    expect(outputs.u).toEqual({ v: "none" });
  });
});

it.each([
  ["-chdir=u", "plan"],
  ["plan", "-all"],
])("extra arguments override TF_CLI_ARGS in %s %s", async (...args) => {
  const box = sandbox(unit("u", extra('arguments = ["-var=v=extra"]')));
  const { stdout } = await box.run(args, { env: { TF_CLI_ARGS_plan: "-no-color -var v=preset" } });
  expect(stdout).toContain('v = "extra"');
});

it.each([
  [["-chdir=u", "plan", "-no-color", "-lock=false"], "plan -lock=false -no-color"],
  [["plan", "-all", "-root=u", "-no-color"], "plan -no-color -input=false"],
])("get_terraform_cli_args gives what was typed in %j", async (args, want) => {
  const box = sandbox(unit("u", 'inputs = { v = join(" ", get_terraform_cli_args()) }'));
  const { stdout } = await box.run(args, { env: { TF_CLI_ARGS_plan: "-refresh=false" } });
  expect(stdout).toContain(`v = "${want}"`);
});

describe("an unknown output that turns out to be null", () => {
  const late =
    'resource "terraform_data" "r" {}\noutput "late" { value = terraform_data.r.id == "" ? "set" : null }\noutput "now" { value = 1 }';
  const reading = (name, value) => ({
    [`${name}/main.tf`]: `data "terraform_remote_state" "a" {\nbackend = "local"\nconfig = { path = "../a/terraform.tfstate" }\n}
      locals { outputs = data.terraform_remote_state.a.outputs }
      output "v" { value = ${value} }`,
  });
  const taking = (name, value) =>
    unit(name, `dependency "a" { config_path = "../a" }\ninputs = { v = ${value.replace("local", "dependency.a")} }`);

  it.each([
    ["root", { "a/main.tf": late }, reading],
    ["unit", unit("a", "", late), taking],
  ])("stops the saved plan of a %s only if that has counted on it", async (_, upstream, dependent) => {
    const { directory } = sandbox({
      ...upstream,
      ...dependent("whole", 'join(",", keys(local.outputs))'),
      ...dependent("guarded", 'try(local.outputs.late, "missing")'),
      ...dependent("lookup", 'lookup(local.outputs, "late", "missing")'),
    });
    const saved = await (await (await openAll({ directory })).plan()).bytes();
    const roots = await openAll({ directory });
    const { waiting, outputs } = await roots.apply(await roots.loadPlan(saved));
    expect(waiting).toEqual(["whole"]);
    expect(outputs).toMatchObject({ guarded: { v: "missing" }, lookup: { v: "missing" } });
    expect((await (await openAll({ directory })).apply()).outputs.whole).toEqual({ v: "now" });
  });

  it("gives another round to a root that has counted on it", async () => {
    const outputs = await applied({ "a/main.tf": late, ...reading("b", "length(local.outputs)") });
    expect(outputs.b).toEqual({ v: 1 });
  });
});
