// @module-tag long
import { symlinkSync } from "node:fs";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { landform, sandbox } from "../../support/sandbox.js";

const requiring = (constraint: string) => `terraform {\n  required_version = "${constraint}"\n}\n`;
const call = (source: string) => `module "m" {\n  source = "${source}"\n}\n`;
const installed = {
  ".terraform/modules/modules.json": '{"Modules":[{"Key":"m","Dir":".terraform/modules/m"}]}',
  ".terraform/modules/m/main.tf": requiring(">= 1.13"),
};

describe("the release that required_version selects", () => {
  it.each([
    { name: "1.11.4 is allowed", files: { "main.tf": requiring(">= 1.5") }, want: "1.11.4" },
    { name: "the newest compared one", files: { "main.tf": requiring(">= 1.12") }, want: "1.15.5" },
    { name: "only the newest fits", files: { "main.tf": requiring("~> 1.16.0") }, want: "1.16.7" },
    { name: "a series", files: { "main.tf": requiring("~> 1.13.0") }, want: "1.13.5" },
    { name: "an old series", files: { "main.tf": requiring("~> 1.3.0") }, want: "1.3.10" },
    { name: "none fits", files: { "main.tf": requiring("~> 0.12.0") }, want: "1.11.4" },
    { name: "a comment", files: { "main.tf": `/* ${requiring(">= 1.12")} */` }, want: "1.11.4" },
    { name: "JSON", files: { "a.tf.json": '{"terraform":{"required_version":"\\u003e= 1.12"}}' }, want: "1.15.5" },
    { name: "a local module", files: { "main.tf": call("./m"), "m/a.tf": requiring("> 1.12") }, want: "1.15.5" },
    { name: "an installed module", files: { "main.tf": call("a/b/c"), ...installed }, want: "1.15.5" },
    { name: "a module that is no longer called", files: { "main.tf": "", ...installed }, want: "1.11.4" },
    { name: "-chdir", files: { "d/main.tf": requiring(">= 1.12") }, argv: ["-chdir=d"], want: "1.15.5" },
    { name: "-dialect", files: { "main.tf": requiring(">= 1.12") }, argv: ["-dialect=terraform"], want: "1.11.4" },
  ])("$name: $want", async ({ files, argv = [], want }) => {
    const box = sandbox(files);
    const program = path.join(box.directory, "terraform");
    symlinkSync(landform, program);
    const { stdout } = await box.run([...argv, "version"], { program });
    expect(stdout.split("\n")[0]).toBe(`Terraform v${want}`);
  });
});

describe("-version", () => {
  it.each([
    { argv: ["--version", "-json"], want: '"terraform_version"' },
    { argv: ["-no-color", "-v"], want: "OpenTofu v" },
    { argv: ["--version"], env: { TF_CLI_ARGS: "-no-color" }, want: "OpenTofu v" },
    { argv: ["--version", "-json"], env: { TF_CLI_ARGS: "-no-color" }, want: '"terraform_version"' },
  ])("$argv with $env", async ({ argv, env = {}, want }) => {
    expect(await sandbox().run(argv, { env })).toMatchObject({ code: 0, stdout: expect.stringContaining(want) });
  });
});

describe("a release that only the state names", () => {
  const object = (module?: string) => ({
    module,
    mode: "managed",
    type: "terraform_data",
    name: "a",
    provider: 'provider["terraform.io/builtin/terraform"]',
    instances: [{ attributes: { id: "1", input: { type: "string", value: "x" } } }],
  });
  it.each([
    { what: "YAML integers", source: 'output "o" { value = yamldecode("a: 1_000") }' },
    { what: "issensitive", source: 'output "o" { value = issensitive(timestamp()) }' },
    {
      what: "triggers",
      resources: [object(), { ...object(), name: "b" }],
      source: `resource "terraform_data" "a" { input = sensitive("x") }
        resource "terraform_data" "b" {
          lifecycle { replace_triggered_by = [terraform_data.a.input] }
        }`,
    },
    {
      what: "module moves",
      tool: "tofu",
      resources: [object("module.m")],
      source: 'module "m" {\nsource = "./m"\ncount = 1\n}',
    },
  ])("needs no pin where a later one differs in $what", async ({ source, tool = "terraform", resources = [] }) => {
    const box = sandbox({
      "main.tf": source,
      "m/main.tf": 'resource "terraform_data" "a" { input = "x" }',
      ".terraform.lock.hcl": `# This file is maintained automatically by "${tool} init".\n`,
    });
    const state = { version: 4, terraform_version: "1.9.1", serial: 1, lineage: "l", outputs: {}, resources };
    box.write({ "terraform.tfstate": JSON.stringify(state, null, tool === "tofu" ? 0 : 2) });
    const run = (command: string) => box.run([command, "-no-color"], { env: { LANDFORM_DIALECT: "" } });
    if (tool === "tofu") await run("get");
    const { code, stderr } = await run("plan");
    expect([code, stderr]).toEqual([0, ""]);
  });
});
