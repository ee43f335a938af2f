import { expect, it } from "vitest";
import { translateTerragrunt } from "./translate.js";

const translate = (line, env = {}) => translateTerragrunt(line.split(" "), env);

it.each([
  ["run --all -- plan -lock=false", "plan -all -lock=false"],
  ["run -a plan", "plan -all"],
  ["run-all apply --terragrunt-non-interactive", "apply -all -auto-approve"],
  ["--non-interactive run --all --no-auto-approve apply", "apply -all"],
  ["apply --non-interactive", "apply"],
  ["destroy --all --non-interactive", "destroy -all -auto-approve"],
  ["stack run apply --non-interactive --parallelism 2", "apply -all -root-parallelism=2 -auto-approve"],
  ["run --all --working-dir live --no-color -- state list", "-chdir=live state list -all --no-color"],
  ["--no-color --working-dir=live plan", "-chdir=live plan --no-color"],
  [
    "run-all plan --terragrunt-include-dir prod/** --terragrunt-exclude-dir ./prod/db/",
    "plan -all -root==prod/*/** -root=!=prod/db",
  ],
  ["run --filter ./prod/app... plan", "plan -all -root==prod/app -with-dependencies"],
  ["plan --filter ...db --filter !./dev/*", "plan -all -root==**/db -root=!=dev/* -with-dependents"],
  ["plan --filter [main...HEAD]|./prod/*", "plan -all -root==prod/* -changed-since=main"],
  ["plan --filter ...[HEAD~1]", "plan -all -changed-since=HEAD~1 -with-dependents"],
  ["run --all refresh", "apply -all -refresh-only -auto-approve"],
  ["run --all -- fmt -check", "fmt -recursive -check"],
  ["hcl fmt --check --diff --exclude-dir vendor", "fmt -exclude-dir=vendor -hcl --check --diff"],
  ["hclfmt --terragrunt-check --terragrunt-hclfmt-file a.hcl", "fmt -hcl -check a.hcl"],
  ["render --format json --all", "render -all -json"],
  ["stack output --format raw vpc.id", "stack output -raw vpc.id"],
  ["backend bootstrap --all --non-interactive", "backend bootstrap -all"],
  ["dag graph", "graph -all"],
])("%s", async (line, want) => {
  expect(await translate(line)).toEqual({ argv: want.split(" "), env: {} });
});

it.each(["plan --parallelism 3", "test --filter a.tftest.hcl", "server --config a", "state rm -- run", "--version"])(
  "leaves %s alone",
  async (line) => expect((await translate(line)).argv).toEqual(line.split(" ")),
);

it("reads the variables of options, and passes on the options that it has no counterpart for", async () => {
  const env = { TG_NON_INTERACTIVE: "true", TG_QUEUE_EXCLUDE_DIR: "a,b", TG_WORKING_DIR: "live", HOME: "/" };
  expect(await translate("run --all apply --source ../m --feature a=1 --feature b=2", env)).toEqual({
    argv: ["-chdir=live", "apply", "-all", "-root=!=a", "-root=!=b", "-auto-approve"],
    env: { HOME: "/", TG_SOURCE: "../m", TG_FEATURE: "a=1,b=2" },
  });
  expect((await translate("apply -all", env)).argv).toEqual(["apply", "-all"]);
});

it.each([
  ["run-all apply --terragrunt-non-interactive", { TERRAGRUNT_NO_AUTO_APPROVE: "true" }, "apply -all"],
  ["run-all apply --terragrunt-non-interactive", { TERRAGRUNT_AUTO_APPROVE: "false" }, "apply -all"],
  ["run-all apply", { TERRAGRUNT_NON_INTERACTIVE: "true" }, "apply -all -auto-approve"],
  ["run-all plan", { TERRAGRUNT_PARALLELISM: "1" }, "plan -all -root-parallelism=1"],
  ["run-all plan", { TERRAGRUNT_EXCLUDE_DIR: "a" }, "plan -all -root=!=a"],
  ["hclfmt", { TERRAGRUNT_CHECK: "true" }, "fmt -check -hcl"],
  ["hcl fmt", { TG_CHECK: "true", TG_DIFF: "false" }, "fmt -check -hcl"],
  ["stack output --filter ./a", { TG_JSON: "1" }, "stack output -root==a -json"],
])("honours the variables of %s: %j", async (line, env, want) => {
  expect((await translate(line, env)).argv).toEqual(want.split(" "));
});

it.each([
  ["run-all apply --terragrunt-strict-include", true],
  ["run-all apply --terragrunt-strict-include --terragrunt-include-dir a", false],
  ["run --all apply --queue-strict-include", false],
  ["apply --terragrunt-strict-include", false],
])("%s runs nothing: %s", async (line, want) => {
  expect((await translate(line)).nothingToRun !== undefined).toBe(want);
});

it.each([
  "reading=a.hcl",
  "a --filter b...",
  "[main...HEAD] --filter a",
  "![main]",
  "...^a",
  "a|b",
  "[main...no-such-ref]",
])("refuses the filter %s, which would select other units", async (filter) =>
  expect((await translate(`apply --filter ${filter}`)).error).toMatch(/^Unsupported filter/),
);

it("names our counterpart of a command that we lack", async () => {
  expect((await translate("hcl validate --inputs")).error).toContain('"render -all"');
});
