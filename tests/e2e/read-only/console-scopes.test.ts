// @module-tag long
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { sandbox } from "../../support/sandbox.js";

const secret = "planted-Secret-4711";

const declarations = `terraform {
  required_providers {
    random    = { source = "hashicorp/random" }
    terraform = { source = "terraform.io/builtin/terraform" }
  }
}
variable "token" { sensitive = true }
resource "terraform_data" "holder" { input = var.token }
locals {
  template = "$\${nonsensitive(x)}"
  length   = nonsensitive(length(var.token))
}
`;

const files = {
  "main.tf": `${declarations}module "inner" {\n  source = "./inner"\n  token  = var.token\n}\n`,
  "inner/main.tf": declarations,
  "unmark.tftpl": "${nonsensitive(x)}",
};

const unmarking = [
  "nonsensitive(var.token)",
  "core::nonsensitive(var.token)",
  "nonsensitive(terraform_data.holder.output)",
  "nonsensitive([var.token]...)",
  "try(nonsensitive(var.token), 1)",
  "[for each in [var.token] : nonsensitive(each)][0]",
  "provider::terraform::encode_expr(nonsensitive(var.token))",
  "nonsensitive(provider::terraform::encode_expr(var.token))",
  'templatefile("unmark.tftpl", { x = var.token })',
  "templatestring(local.template, { x = var.token })",
  "core::templatestring(local.template, { x = terraform_data.holder.output })",
];

describe.each(["terraform", "tofu"])("the console of %s, in a module with required_providers", (dialect) => {
  const box = sandbox(files, afterAll);
  const run = (args, env = {}, input = "") => box.run(args, { env: { TF_VAR_token: secret, ...env }, dialect, input });

  beforeAll(async () => {
    for (const args of [["init"], ["apply", "-auto-approve"]]) expect(await run(args)).toMatchObject({ code: 0 });
  });

  it.each([[[]], [["-plan"]], [["-scope=module.inner"]], [["-plan", "-scope=module.inner"]]])(
    "removes no mark in read-only mode, with the options %j",
    async (options) => {
      const plain = ["local.length", 'templatestring(local.template, { x = "size-1" })', 'nonsensitive("size-2")'];
      const input = `[${[...unmarking, ...plain].join(", ")}]\n`;
      const { stdout, stderr } = await run(["console", ...options], { LANDFORM_READ_ONLY: "1" }, input);
      const want = [...unmarking.map(() => "(sensitive value)"), secret.length, '"size-1"', '"size-2"'];
      expect(stdout + stderr).toBe(`[\n${want.map((each) => `  ${each},\n`).join("")}]\n`);
    },
  );

  it("obeys nonsensitive otherwise", async () => {
    expect(await run(["console"], {}, "nonsensitive(var.token)\n")).toMatchObject({ stdout: `"${secret}"\n` });
  });
});
