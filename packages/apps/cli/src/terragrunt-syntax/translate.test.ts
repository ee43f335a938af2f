import { expect, it } from "vitest";
import { translateTerragrunt } from "./translate.js";

const translate = (line, env = {}) => translateTerragrunt(line.split(" "), env);

it.each([
  ["run --all -- plan -lock=false", "plan -all -each -lock=false"],
  ["run -a plan", "plan -all -each"],
  ["plan -all -out=x --non-interactive", "plan -all -out=x"],
  ["run-all apply --terragrunt-non-interactive", "apply -all -each -auto-approve"],
  ["run-all apply tfplan -lock-timeout 1m", "apply -all -each -lock-timeout 1m tfplan"],
  ["--non-interactive run --all --no-auto-approve apply", "apply -all -each"],
  ["apply --non-interactive", "apply"],
  ["destroy --all --non-interactive", "destroy -all -auto-approve"],
  ["stack run apply --non-interactive --parallelism 2", "apply -all -root-parallelism=2 -each -auto-approve"],
  ["run --all --working-dir live --no-color -- state list", "-chdir=live state list -all --no-color"],
  ["--no-color --working-dir=live plan", "-chdir=live plan --no-color"],
  [
    "run-all init --terragrunt-include-dir prod/** --terragrunt-exclude-dir **/db",
    "init -all -filter={prod/**} -filter=!{**/db} -filter=!{db}",
  ],
  ["init --filter ...db --filter !./dev/*", "init -all -filter=...db -filter=!./dev/*"],
  ["init --all --queue-include-external", "init -all -filter={./**}..."],
  ["init --all --queue-include-external --queue-include-dir a", "init -all -filter={a} -filter={./**}..."],
  [
    "run-all init --terragrunt-include-external-dependencies --terragrunt-include-dir a",
    "init -all -filter={a} -filter={a}...",
  ],
  ["init --all --queue-include-units-reading env.hcl", "init -all -filter=reading=env.hcl"],
  ["plan --all --out-dir o --json-out-dir j --fail-fast", "plan -all -out-dir=o -json-out-dir=j -fail-fast -each"],
  ["init --all --out-dir o --report-file r.csv", "init -all -report-file=r.csv"],
  ["find --format json --filter a --working-dir live", "-chdir=live find -filter=a -format=json"],
  ["hclvalidate --terragrunt-hclvalidate-json", "hcl validate -json"],
  ["validate-inputs --terragrunt-strict-validate", "hcl validate -inputs -filter=. -strict"],
  ["hcl fmt --filter ./a/**", "fmt -filter=./a/** -hcl"],
  ["stack generate --filter ./a|type=stack", "stack generate -filter=./a|type=stack"],
  ["run --all --filter a -- fmt -check", "fmt -all -filter=a -check"],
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
    argv: ["-chdir=live", "apply", "-all", "-filter=!{a}", "-filter=!{b}", "-each", "-auto-approve"],
    env: { HOME: "/", TG_SOURCE: "../m", TG_FEATURE: "a=1,b=2" },
  });
  expect((await translate("apply -all", env)).argv).toEqual(["apply", "-all"]);
});

it.each([
  ["run-all apply --terragrunt-non-interactive", { TERRAGRUNT_NO_AUTO_APPROVE: "true" }, "apply -all -each"],
  ["run-all apply --terragrunt-non-interactive", { TERRAGRUNT_AUTO_APPROVE: "false" }, "apply -all -each"],
  ["run-all apply", { TERRAGRUNT_NON_INTERACTIVE: "true" }, "apply -all -each -auto-approve"],
  ["run-all plan", { TERRAGRUNT_PARALLELISM: "1" }, "plan -all -root-parallelism=1 -each"],
  ["run-all plan", { TERRAGRUNT_EXCLUDE_DIR: "a" }, "plan -all -filter=!{a} -each"],
  ["hclfmt", { TERRAGRUNT_CHECK: "true" }, "fmt -check -hcl"],
  ["hcl fmt", { TG_CHECK: "true", TG_DIFF: "false" }, "fmt -check -hcl"],
  ["stack output --filter ./a", { TG_JSON: "1" }, "stack output -filter=./a -json"],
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

it("gives a former variable its present name, also in our own form of a command", async () => {
  expect(await translate("plan", { TERRAGRUNT_TFPATH: "tofu" })).toEqual({
    argv: ["plan"],
    env: { TERRAGRUNT_TFPATH: "tofu", TG_TF_PATH: "tofu" },
  });
});

it("refuses a file of filters that it cannot read", async () => {
  expect((await translate("run --all plan --filters-file missing")).error).toMatch(/missing selects the units/);
});

it("runs a refresh of all units as an apply, which the units see as a refresh", async () => {
  expect(await translateTerragrunt(["run", "--all", "refresh", "-lock=false"], {})).toEqual({
    argv: ["apply", "-all", "-refresh-only", "-auto-approve", "-lock=false"],
    env: {},
    unitCommand: { command: "refresh", args: ["-lock=false"] },
  });
});
