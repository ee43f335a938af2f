// @module-tag long
import { spawnSync } from "node:child_process";
import { expect, it } from "vitest";
import { inProcessSandbox } from "../../support/in-process-sandbox.js";
import { cleanEnvironment, haveTerraform, landform } from "../../support/sandbox.js";

const terragrunt = process.env.LANDFORM_TERRAGRUNT_1_0;

const unit = (name, dependency) => `include "root" {
  path = find_in_parent_folders("root.hcl")
}
dependencies {
  paths = ${JSON.stringify(dependency ? [dependency] : [])}
}
inputs = { name = get_env("NAME_OF_${name}", "${name}") }
`;

const files = {
  "root.hcl": `terraform {
  source = "\${get_parent_terragrunt_dir()}/module"
  after_hook "note" {
    commands = ["plan", "apply", "validate"]
    execute  = ["sh", "-c", "echo ran \${path_relative_to_include()} >> \${get_parent_terragrunt_dir()}/seen"]
  }
}
`,
  "module/main.tf": `variable "name" {
      validation {
        condition     = var.name != "bad"
        error_message = "Choose another name."
      }
    }
    resource "terraform_data" "it" { input = var.name }
    output "name" { value = var.name }`,
  "shared/dns/terragrunt.hcl": unit("dns"),
  "live/app/terragrunt.hcl": unit("app", "../../shared/dns"),
  "live/db/terragrunt.hcl": unit("db"),
};

/** Each step, with its exit code and the sorted lines that it and the hooks add to `$SEEN`. */
const steps = [
  ["$TG hcl validate --inputs --strict", 0, []],
  ["$TG hcl fmt --check --filter './app/**'", 0, []],
  ["$TG find --filter 'app...' --filter ./nothing >> $SEEN", 0, ["../shared/dns", "app"]],
  ["$TG run --all --queue-include-units-reading none.hcl -- validate", 0, []],
  [
    "$TG run --all --queue-include-external --queue-exclude-dir db --out-dir ../o/p --json-out-dir ../j/p -- plan",
    0,
    ["ran live/app", "ran shared/dns"],
  ],
  ['grep -ho \'"input":"[a-z]*"\' ../j/*/*/tfplan.json | uniq >> $SEEN', 0, ['"input":"app"', '"input":"dns"']],
  ["$TG run --all --filter 'app...' --out-dir ../o/p -- apply", 0, ["ran live/app", "ran shared/dns"]],
  ["$TG output -raw name --working-dir ../shared/dns >> $SEEN", 0, ["dns"]],
  [
    "NAME_OF_dns=bad $TG run --all --filter 'app...' --fail-fast --report-file r.json -- plan || grep -E 'Re(sult|ason)' r.json | tr -d ' ,\"' >> $SEEN",
    0,
    ["Reason:ancestorerror", "Reason:runerror", "Result:earlyexit", "Result:failed"],
  ],
  ["echo 'unknown = 1' >> db/terragrunt.hcl; $TG hcl validate", 1, []],
];

function runSteps(program) {
  const box = inProcessSandbox(files);
  const env = { TG: program, SEEN: `${box.directory}/seen`, TG_NON_INTERACTIVE: "true", TG_TF_PATH: "terraform" };
  return steps.map(([line]) => {
    box.write({ seen: "" });
    const { status } = spawnSync("sh", ["-c", line], { cwd: `${box.directory}/live`, env: cleanEnvironment(env) });
    return [line, status, box.read("seen").split("\n").filter(Boolean).sort()];
  });
}

it("runs a pipeline that was written for Terragrunt", () => expect(runSteps(landform)).toEqual(steps));

it.skipIf(!terragrunt || !haveTerraform)(
  "expects what Terragrunt does (needs LANDFORM_TERRAGRUNT_1_0 and terraform)",
  () => expect(runSteps(terragrunt)).toEqual(steps),
);

it("starts no root after a failure with -fail-fast, and reports no values", async () => {
  const failing = 'resource "terraform_data" "r" {\nprovisioner "local-exec" { command = "exit 1" }\n}';
  const box = inProcessSandbox({
    "a/main.tf": failing,
    "b/main.tf": 'variable "v" {}\nresource "terraform_data" "r" {}',
  });
  const line = "apply -all -auto-approve -fail-fast -root-parallelism=1 -report-file=r.csv -var v=secret";
  expect((await box.run(line.split(" "))).code).toBe(1);
  expect(
    box
      .read("r.csv")
      .replaceAll(/,\d{4}-[\dT:-]+Z/g, "")
      .split("\n")
      .slice(1),
  ).toEqual([
    "a,failed,run error,local-exec provisioner error,,apply,-auto-approve|-var|v=(hidden)",
    "b,early exit,ancestor error,a,,apply,-auto-approve|-var|v=(hidden)",
    "",
  ]);
});

it("selects with the files that Terragrunt reads by itself", async () => {
  const box = inProcessSandbox({
    ...files,
    ".terragrunt-excludes": "# Not yet\nlive/db\n",
    ".terragrunt-filters": "./live/*\n",
  });
  expect((await box.run(["run", "--all", "validate"])).stdout).toContain("Validated 1 root: live/app");
  expect((await box.run(["validate", "-all"])).stdout).toContain("Validated 1 root: live/app");
});
