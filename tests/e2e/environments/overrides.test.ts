// @module-tag long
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
