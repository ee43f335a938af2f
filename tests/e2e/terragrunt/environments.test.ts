import { spawnSync } from "node:child_process";
import { valueToJson } from "@landform/cty";
import { openRepository } from "@landform/repository";
import { describe, expect, it } from "vitest";
import { cleanEnvironment, haveTofu, sandbox } from "../../support/sandbox.js";

const program = process.env.LANDFORM_TERRAGRUNT_1_0;

const unit = (strategy: string) => `
include "root" {
  path           = find_in_parent_folders("root.hcl")
  merge_strategy = "${strategy}"
}
terraform {
  source = "../../app"
}
inputs = { tags = { own = true }, zones = ["b"], size = get_env("SIZE", "micro") }
`;

describe.skipIf(!program || !haveTofu)("environments of units (needs tofu, and LANDFORM_TERRAGRUNT_1_0)", () => {
  it("have the inputs and generated texts that Terragrunt renders", async () => {
    const box = sandbox({
      "app/main.tf": "",
      "live/common.tfvars": 'owner = "ops"\n',
      "live/root.hcl": `
        generate "name" {
          path              = "name.tf"
          if_exists         = "overwrite"
          disable_signature = true
          contents          = "locals {\\n  name = \\"\${path_relative_to_include()}\\"\\n}\\n"
        }
        inputs = merge(jsondecode(read_tfvars_file(find_in_parent_folders("common.tfvars"))), {
          tags  = { shared = 1 }
          zones = ["a"]
        })`,
      "live/deep/terragrunt.hcl": unit("deep"),
      "live/shallow/terragrunt.hcl": unit("shallow"),
    });
    const env = cleanEnvironment({ SIZE: "large", TG_TF_PATH: "tofu" });
    const environments = await openRepository({ directory: box.directory, env }).environments();
    expect(environments.map(({ name }) => name)).toEqual(["live/deep", "live/shallow"]);
    for (const { directory, values, extraFiles } of environments) {
      const result = spawnSync(program, ["render", "--format", "json"], { cwd: directory, env, encoding: "utf8" });
      expect(result.status, result.stderr).toBe(0);
      const { inputs, generate } = JSON.parse(result.stdout);
      const last = [...values].map(([name, given]) => [name, given.at(-1).value]);
      expect(
        Object.fromEntries(last.map(([name, value]) => [name, JSON.parse(valueToJson(value, value.type))])),
      ).toEqual(inputs);
      expect(extraFiles.map(({ content }) => Buffer.from(content).toString())).toEqual([generate.name.contents]);
    }
  });
});
