// @module-tag long
import path from "node:path";
import { open, openAll } from "landform";
import { describe, expect, it } from "vitest";
import { inProcessSandbox } from "../../support/in-process-sandbox.js";

const files = {
  ".git/HEAD": "",
  "landform.roots.hcl": `
root "app" {
  for_each       = ["dev", "prod"]
  backend_config = { path = "\${each.key}.state", workspace_dir = each.key }
  var_files      = ["\${each.key}.tfvars"]
}
root "web" {
  for_each  = ["dev"]
  workspace = each.key
}`,
  "app/main.tf": 'terraform {\n backend "local" {}\n}\nvariable "size" { default = 0 }',
  "app/dev.tfvars": "size = 1",
  "app/prod.tfvars": "size = 3",
  "app/extra.tfvars": "",
  "web/main.tf": "",
};
const sandboxState = 'the state of the workspace "sandbox", instead of "default".';
const ignoredForWeb = "TF_WORKSPACE=sandbox is ignored for web@dev because landform.roots.hcl sets another workspace.";

describe("TF_WORKSPACE and TF_CLI_ARGS", () => {
  it.each([
    ["-root=app@prod init", { TF_WORKSPACE: "sandbox" }, `TF_WORKSPACE gives app@prod ${sandboxState}`],
    [
      "init -all",
      { TF_WORKSPACE: "sandbox" },
      `TF_WORKSPACE gives app@dev, app@prod ${sandboxState}\n${ignoredForWeb}`,
    ],
    ["init -all -root=web", { TF_WORKSPACE: "sandbox" }, ignoredForWeb],
    ["-root=app@prod init", { TF_WORKSPACE: "default" }, ""],
    [
      "-root=app@prod init",
      { TF_CLI_ARGS_init: "-backend-config=path=dev.state" },
      "TF_CLI_ARGS_init gives app@prod another state, with -backend-config.",
    ],
    ["init -all -root=app", { TF_CLI_ARGS_init: "-backend-config=path=dev.state" }, ""],
    [
      "-root=app@prod init",
      { TF_CLI_ARGS: "-var-file dev.tfvars" },
      "TF_CLI_ARGS gives app@prod the variable file dev.tfvars, which belongs to app@dev.",
    ],
    [
      "init -all -root=app",
      { TF_CLI_ARGS_init: "-var-file=app/dev.tfvars" },
      "TF_CLI_ARGS_init gives app@prod the variable file app/dev.tfvars, which belongs to app@dev.",
    ],
    ["init -all -root=app@dev", { TF_CLI_ARGS_init: "-var-file=app/dev.tfvars" }, ""],
    ["-root=app@prod init", { TF_CLI_ARGS_init: "-var-file=extra.tfvars" }, ""],
  ])("%s with %j", async (line, env, said) => {
    const { code, stderr } = await inProcessSandbox(files).run(line.split(" "), { env });
    expect({ code, said: stderr.match(/^TF_.*/gm)?.join("\n") ?? "" }, stderr).toEqual({ code: 0, said });
  });
});

describe("a variable file that the roots file gives to an environment", () => {
  const refusal = "Variable file of another environment";
  const tied = {
    ".git/HEAD": "",
    "landform.roots.hcl": `
root "*" {
  for_each  = ["dev", "prod"]
  workspace = each.key
}
root "app" {
  on_demand = { "pr-*" = "dev" }
  var_files = ["../common.tfvars", each.key == "prod" ? "prod.tfvars" : "dev.tfvars"]
}`,
    "app/main.tf": 'variable "size" { default = 0 }\nresource "terraform_data" "a" {}',
    "app/dev.tfvars": "size = 1",
    "app/prod.tfvars": "size = 3",
    "common.tfvars": "",
    "extra.tfvars": "",
    "web/main.tf": 'variable "size" { default = 0 }',
  };

  it.each([
    ["-chdir=app apply -auto-approve -var-file=dev.tfvars", "prod", true],
    ["-chdir=app destroy -auto-approve -var-file=../app/dev.tfvars -var-file=prod.tfvars", "prod", true],
    ["-chdir=app import -var-file=dev.tfvars terraform_data.a id", "prod", true],
    ["-chdir=app -root=@prod plan -var-file=dev.tfvars", undefined, true],
    ["-chdir=app drift -var-file=dev.tfvars", "prod", true],
    ["-chdir=app -root=@prod drift -var-file=dev.tfvars", undefined, true],
    ["-chdir=app drift -var-file=prod.tfvars", "prod", false],
    ["plan -all -var-file=app/dev.tfvars", undefined, true],
    ["plan -all -root=web@prod -var-file=app/dev.tfvars", undefined, true],
    ["-chdir=app plan -var-file=prod.tfvars -var-file=../common.tfvars -var-file=../extra.tfvars", "prod", false],
    ["-chdir=app plan -var-file=dev.tfvars", "sandbox", false],
    ["-chdir=app plan -state=other.tfstate -var-file=dev.tfvars", "prod", false],
    ["-chdir=app -root=@pr-1 plan -var-file=prod.tfvars", undefined, false],
    ["plan -all -root=@prod -var-file=app/prod.tfvars", undefined, false],
    ["plan -all -var-file=common.tfvars", undefined, false],
  ])("%s in the workspace %s is refused: %s", async (line, TF_WORKSPACE, isRefused) => {
    const env = TF_WORKSPACE ? { TF_WORKSPACE } : {};
    const { code, stderr } = await inProcessSandbox(tied).run(line.split(" "), { env });
    expect([code, stderr.includes(refusal)], stderr).toEqual([isRefused ? 1 : 0, isRefused]);
  });

  it("is refused for another by the library", async () => {
    const { directory } = inProcessSandbox(tied);
    for (const selection of [{ workspace: "prod" }, { root: "@prod" }]) {
      await using project = await open({ directory: path.join(directory, "app"), ...selection });
      await expect(project.plan({ variableFiles: ["dev.tfvars"] })).rejects.toThrow(refusal);
      expect((await project.plan({ variableFiles: ["prod.tfvars"] })).hasChanges).toBe(true);
    }
    const all = await openAll({ directory, variableFiles: ["app/dev.tfvars"] });
    await expect(all.plan()).rejects.toThrow(refusal);
  });
});

describe("the saved plan of one unit", () => {
  const unit = (stage) => ({ [`${stage}/db/terragrunt.hcl`]: "", [`${stage}/db/main.tf`]: 'output "a" { value = 1 }' });

  it.each([
    ["-chdir=prod/db plan -out=TOP/db.plan", "db apply TOP/db.plan"],
    ["-chdir=prod plan -all -out-dir=../plans", ". apply -all -out-dir=../plans"],
  ])("from %s is refused by another", async (plan, apply) => {
    const box = inProcessSandbox({ ".git/HEAD": "", ...unit("dev"), ...unit("prod") });
    const run = (line) => box.run(line.split(" ").map((word) => word.replace("TOP", box.directory)));
    expect((await run(plan)).code).toBe(0);
    expect((await run(`-chdir=dev/${apply}`)).stderr).toContain("Plan file is for another environment");
    expect((await run(`-chdir=prod/${apply}`)).code).toBe(0);
  });
});
