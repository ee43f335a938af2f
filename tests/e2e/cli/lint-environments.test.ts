// @module-tag long
import { describe, expect, it } from "vitest";
import { inProcessSandbox } from "../../support/in-process-sandbox.js";

const versions = 'terraform {\n  required_version = ">= 1.0"\n}\n';
const size = `variable "size" {
  type = number
  validation {
    condition     = var.size < 5
    error_message = "Too large."
  }
}
output "size" { value = var.size }
`;
const pool = `variable "pool" {
  type    = object({ spot = optional(bool) })
  default = {}
}
output "pool" { value = var.pool }
`;
const unit = (rest) => `terraform {\n  source = "../../modules//app"\n}\n${rest}\n`;
const generate = (name, text) =>
  `generate "${name}" {\n  path = "${name}"\n  if_exists = "overwrite"\n  contents = <<E\n${text}\nE\n}\n`;

async function findings(box, ...argv) {
  const { stdout } = await box.run([...argv.slice(0, 1), "lint", "-json", ...argv.slice(1)].filter(Boolean));
  return JSON.parse(stdout).diagnostics.map(({ code, range }) => `${range.filename}:${range.start.line} ${code}`);
}

describe("lint and the environments of a root", () => {
  it("tries variable files in folders, and reports a mistake that they share once", async () => {
    const box = inProcessSandbox({
      ".git/HEAD": "",
      "app/main.tf": versions + size + pool,
      "app/common.auto.tfvars": "pool = { sopt = true }",
      "app/envs/dev.tfvars": "size = 1",
      "app/envs/prod.tfvars": "size = 7",
      "app/env/test/terraform.tfvars": 'size = "many"',
      "app/envs/backend.tfvars": 'sizes = "a"\nbucket = "b"',
      ".hidden/main.tf": versions + size,
      ".hidden/prod.tfvars": "size = 7",
    });
    expect(await findings(box, "-chdir=app", ".", "../.hidden")).toEqual([
      "common.auto.tfvars:1 landform_unusable_value",
      "env/test/terraform.tfvars:1 landform_unusable_value",
      "envs/prod.tfvars:1 landform_rejected_value",
      "../.hidden/prod.tfvars:1 landform_rejected_value",
    ]);
  });

  it("tries the workspaces of a roots file", async () => {
    const box = inProcessSandbox({
      "landform.roots.hcl": `root "app" {\n  for_each = toset(["dev", "prod", "prod2"])\n  workspace = each.key\n}\n`,
      "app/main.tf": `${versions}module "m" {\n  source = "../m"\n  size = terraform.workspace == "dev" ? 1 : 7\n}\n`,
      "m/main.tf": versions + size,
    });
    const { stdout } = await box.run(["lint", "-recursive", "-json"]);
    expect(JSON.parse(stdout).diagnostics).toMatchObject([
      { detail: "var.size of module.m rejects its value in app@prod. Too large." },
    ]);
  });

  it("tries the inputs of units, without showing their secrets", async () => {
    const shared = 'include "root" {\n  path = find_in_parent_folders("root.hcl")\n}';
    const box = inProcessSandbox({
      ".git/HEAD": "",
      "modules/app/main.tf": versions + size + pool,
      "live/root.hcl": `${generate("zones.tf", 'variable "zones" { type = list(string) }')}inputs = {\n  size = 7\n}\n`,
      "live/a/terragrunt.hcl": unit(shared),
      "live/b/terragrunt.hcl": unit(`${shared}\ninputs = {\n  pool = { sopt = true }\n  zones = "a"\n}`),
      "live/c/terragrunt.hcl": unit('inputs = { size = "many", db_password = "hunter2" }'),
      "live/d/terragrunt.hcl": unit("inputs = {\n  size = 9 # tflint-ignore: landform_rejected_value\n}"),
      "live/e/terragrunt.hcl": unit(
        'locals {\n  size = get_env("SIZE", "")\n}\ninputs = {\n  size = local.size\n  pool = 1\n}',
      ),
      "live/f/terragrunt.hcl": unit("locals {\n  size = 8\n}\ninputs = {\n  size = local.size\n}"),
      "live/g/terragrunt.hcl": unit(`inputs = { size = 1, pool = jsonencode({ spot = true, user = "$\${name}" }) }`),
    });
    expect(await findings(box, "", "-recursive")).toEqual([
      "live/b/terragrunt.hcl:8 landform_unusable_value",
      "live/b/terragrunt.hcl:9 landform_unusable_value",
      "live/c/terragrunt.hcl:4 landform_unusable_value",
      "live/e/terragrunt.hcl:9 landform_unusable_value",
      "live/f/terragrunt.hcl:8 landform_rejected_value",
      "live/root.hcl:9 landform_rejected_value",
    ]);
    const { stdout } = await box.run(["lint", "-recursive", "-no-color"]);
    expect(stdout).toContain("size = 7");
    expect(stdout).not.toContain("hunter2");
  });

  it("reports a misspelt input, and leaves the inputs of other modules alone", async () => {
    const including = (name, rest) => unit(`include "root" {\n  path = "../${name}.hcl"\n}\n${rest}`);
    const cases = [
      ["required", unit("inputs = { szie = 1 }"), 'live/required/terragrunt.hcl: Did you mean "size"?'],
      ["optional", unit("inputs = { size = 1, pol = {} }"), 'live/optional/terragrunt.hcl: Did you mean "pool"?'],
      ["set", unit("inputs = { size = 1, sizes = [1] }")],
      ["unlike", unit('inputs = { size = 1, owner = "a" }')],
      ["in-file", unit("inputs = { size = 1, pools = [] }")],
      ["shared", including("pools", "inputs = { size = 1 }")],
      ["shared-required", including("sise", ""), 'live/sise.hcl: Did you mean "size"?'],
    ];
    const box = inProcessSandbox({
      ".git/HEAD": "",
      "modules/app/main.tf": versions + size + pool,
      "live/pools.hcl": "inputs = { pools = [] }",
      "live/sise.hcl": "inputs = { sise = 1 }",
      "live/in-file/terraform.tfvars": "pool = {}",
      ...Object.fromEntries(cases.map(([name, text]) => [`live/${name}/terragrunt.hcl`, text])),
    });
    const { diagnostics } = JSON.parse((await box.run(["lint", "-recursive", "-json"])).stdout);
    const found = diagnostics.map(({ range, detail }) => `${range.filename}: ${detail.split("ignored. ")[1]}`);
    expect(found).toEqual(cases.flatMap(([, , want]) => want ?? []).sort());
  });

  it("removes only the local values that no environment uses", async () => {
    const locals = (...names) => `locals {\n${names.map((name) => `  ${name} = 1\n`).join("")}}\n`;
    const kept = {
      "live/a/terragrunt.hcl": unit(generate("a.tf", `${versions}output "a" { value = local.a }`)),
      "live/b/terragrunt.hcl": unit(generate("b.tf", '${file("../../common/versions.tf")}')),
      "live/b/own.tf": `${locals("x")}output "b" { value = local.b }\n`,
      "common/versions.tf": versions + locals("y"),
      "live/remote/terragrunt.hcl": 'terraform {\n  source = "git::https://example.test/m.git?ref=v1"\n}\n',
      "live/remote/own.tf": locals("z"),
    };
    const box = inProcessSandbox({ ".git/HEAD": "", ...kept, "modules/app/main.tf": locals("a", "b", "c") });
    expect(await findings(box, "", "-recursive", "-fix")).toEqual([]);
    expect(box.read("modules/app/main.tf")).toBe(locals("a", "b"));
    for (const [name, text] of Object.entries(kept)) expect(box.read(name)).toBe(text);
  });
});

describe("lint and Terragrunt's files", () => {
  it("checks a repository that has only units", async () => {
    const remote = 'terraform { source = "tfr:///a/b/c?version=1.0.0" }\n';
    const box = inProcessSandbox({
      "live/a/terragrunt.hcl": `${remote}inputs = { a = { x = 1 }[get_env("KEY", "")] }`,
    });
    expect(await box.run(["lint", "-recursive"])).toMatchObject({ code: 0, stderr: "" });
    box.write({ "live/b/terragrunt.hcl": `${remote}inputs = { a = local.absent }` });
    const { code, stdout, stderr } = await box.run(["lint", "-recursive"]);
    expect([code, stdout + stderr]).toEqual([1, expect.stringContaining("live/b/terragrunt.hcl line 2")]);
  });

  it("checks a template with the values of each place, also from a directory without modules", async () => {
    const placing = (values) =>
      `unit "app" {\n  source = "../../catalog/app"\n  path = "app"\n  values = ${values}\n}\n`;
    const box = inProcessSandbox({
      ".git/HEAD": "",
      "modules/app/main.tf": size,
      "catalog/app/terragrunt.hcl": 'terraform { source = "${get_repo_root()}/modules//app" }\ninputs = values\n',
      "live/dev/terragrunt.stack.hcl": placing("{}"),
      "live/prod/terragrunt.stack.hcl": placing("{ size = 7 }"),
    });
    expect(await findings(box, "", "catalog/app")).toEqual([
      "catalog/app/terragrunt.hcl:2 landform_rejected_value",
      "modules/app/main.tf:1 landform_missing_value",
    ]);
  });
});

it.each([
  { input: 'owner = "team-${values.owner}"', shows: true },
  { input: 'password = "hunter2-${values.owner}"', shows: false },
  { input: 'hidden = "hunter2-${values.owner}"', shows: false },
])("names the value that a stack does not set, unless the line is secret: $input", async ({ input, shows }) => {
  const box = inProcessSandbox({
    ".git/HEAD": "",
    "catalog/terragrunt.hcl": `inputs = {\n  ${input}\n}`,
    "catalog/main.tf": 'variable "owner" { default = "" }\nvariable "hidden" {\ndefault = ""\nsensitive = true\n}',
    "dev/terragrunt.stack.hcl": 'unit "a" {\nsource = "../catalog"\npath = "a"\nvalues = { size = 1 }\n}',
  });
  const { code, stdout, stderr } = await box.run(["lint", "-recursive", "-no-color"]);
  const output = stdout + stderr;
  expect([code, output.includes(input), output.includes('attribute "owner"')]).toEqual([1, shows, shows]);
});
