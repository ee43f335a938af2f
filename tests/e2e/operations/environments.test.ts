// @module-tag long
import { execFileSync } from "node:child_process";
import { existsSync, rmSync } from "node:fs";
import path from "node:path";
import { open } from "landform";
import { describe, expect, it } from "vitest";
import { sandbox } from "../../support/sandbox.js";

const files = {
  ".git/HEAD": "",
  "landform.roots.hcl": `
root "stacks/*" {
  for_each  = ["dev", "prod"]
  variables = { env = each.key, only_in_network = true }
}
root "stacks/network" {
  workspace = each.key == "prod" ? "default" : each.key
}
root "stacks/app" {
  backend_config = { path = "\${each.key}.state" }
  var_files      = ["\${each.key}.tfvars"]
  input "token" {
    root   = "stacks/network"
    output = "token"
  }
}`,
  "stacks/network/main.tf": `
variable "env" {}
variable "only_in_network" {}
resource "terraform_data" "net" { input = var.env }
output "token" {
  value     = "hunter2-\${var.env}"
  sensitive = true
}`,
  "stacks/app/main.tf": `
terraform {
  backend "local" {}
}
variable "env" {}
variable "size" {}
variable "token" {}
module "m" { source = "../../modules/m" }
resource "terraform_data" "app" { input = "\${var.env}-\${var.size}" }
resource "terraform_data" "login" { input = var.token }`,
  "stacks/app/dev.tfvars": "size = 1",
  "stacks/app/prod.tfvars": "size = 3",
  "modules/m/main.tf": "",
};

function setUp(more = {}) {
  const box = sandbox({ ...files, ...more });
  const run = async (line, options = {}) => {
    const result = await box.run([...line.split(" ")], { ...options, env: { NO_COLOR: "1", ...options.env } });
    return { ...result, text: (result.stdout + result.stderr).replaceAll(/\s+/g, " ") };
  };
  const succeed = async (line, options = {}) => {
    const result = await run(line, options);
    expect(result.code, result.text).toBe(0);
    return result;
  };
  return { box, run, succeed };
}

describe("-root", () => {
  it("gives a command the directory, backend, variables and inputs of one environment", async () => {
    const { box, run, succeed } = setUp();
    expect((await run("-root=stacks/app@dev state list")).text).toContain('"landform -root=stacks/app@dev init"');
    await succeed("-root=stacks/app@dev init");
    expect((await run("-root=stacks/app@dev plan")).text).toContain("Apply stacks/network@dev first");
    await succeed("-chdir=stacks/network apply -root=@dev -auto-approve");
    const plan = await succeed("-chdir=stacks/network -root=stacks/app@dev plan -out=dev.plan");
    expect(plan.text).toContain('"dev-1"');
    expect(plan.text).not.toMatch(/hunter2|Warning/);
    await succeed("-root=stacks/app@prod init");
    await succeed("-root=stacks/network@prod apply -auto-approve");
    expect((await run("-root=stacks/app@prod apply dev.plan")).text).toContain("Plan file is for another environment");
    await succeed("-root=stacks/app@dev apply dev.plan");
    expect(box.read("stacks/app/dev.state")).toContain("hunter2-dev");
    expect(existsSync(path.join(box.directory, "stacks/app/prod.state"))).toBe(false);
    await succeed("plan -all -root=@dev -detailed-exitcode");
    expect(
      (await succeed("-root=stacks/app@prod console -var=size=9", { input: "[var.env, var.size]" })).text,
    ).toContain('"prod", "9"');

    box.write({ "landform.roots.hcl": files["landform.roots.hcl"].replace(".state", ".other") });
    expect((await run("-root=stacks/app@dev state list")).text).toContain(
      "landform -root=stacks/app@dev init -reconfigure",
    );
  });

  it.each([
    { line: "-root=stacks/app output", want: "fits several environments. Name one: stacks/app@dev, stacks/app@prod." },
    { line: "-root=@dev output", want: "Name one: stacks/app@dev, stacks/network@dev." },
    { line: "-chdir=stacks/app -root=@qa output", want: "Name one of these: @dev, @prod." },
    { line: "-root=modules/m apply", want: '"modules/m" is not the name of an environment.' },
    { line: "-root=a plan -root=b", want: "a command works on one environment" },
  ])("refuses $line", async ({ line, want }) => {
    const { code, text } = await setUp().run(line);
    expect([code, text]).toEqual([1, expect.stringContaining(want)]);
  });

  it("offers names that work if a path fits from here and from the top", async () => {
    const { run, succeed } = setUp({ "db/main.tf": "", "envs/db/main.tf": "" });
    expect((await run("-chdir=envs -root=db workspace show")).text).toContain("Name one: ./db, ../db.");
    await succeed("-chdir=envs -root=./db workspace show");
  });

  it("is completed by the shell", async () => {
    const { succeed } = setUp();
    const complete = async (COMP_LINE) => (await succeed("landform", { env: { COMP_LINE } })).stdout;
    expect(await complete("landform -root=stacks/a")).toBe("stacks/app@dev\nstacks/app@prod\n");
    expect(await complete("landform -chdir=stacks/app plan -root=")).toBe("@dev\n@prod\n");
  });

  it("is the option root of the library", async () => {
    const { box } = setUp();
    const apply = async (root) => {
      const project = await open({ directory: box.directory, root, env: { TF_CLI_CONFIG_FILE: undefined } });
      const plan = await project.plan();
      await project.apply(plan);
      await project.close();
      return plan.text();
    };
    await apply("stacks/network@dev");
    expect(await apply("stacks/app@dev")).not.toContain("hunter2");
    expect(box.read("stacks/network/terraform.tfstate.d/dev/terraform.tfstate")).toContain('"dev"');
    expect(box.read("stacks/app/dev.state")).toMatch(/dev-1.*hunter2-dev/s);
    await expect(open({ directory: box.directory, root: "@dev", workspace: "x" })).rejects.toThrow(
      "cannot be combined",
    );
  });
});

it("names the environment whose state a plain command changes", async () => {
  const { succeed } = setUp();
  const apply = "-chdir=stacks/network apply -var=env=x -var=only_in_network=1";
  expect((await succeed(apply, { input: "yes\n" })).stdout).toMatch(
    /perform these actions\?\s+This state belongs to the environment stacks\/network@prod\./,
  );
  expect((await succeed(`${apply} -auto-approve`, { env: { TF_WORKSPACE: "qa" } })).stderr).toContain(
    "belongs to none of the environments stacks/network@dev, stacks/network@prod",
  );
  expect((await succeed("-chdir=stacks/network state list")).stderr).toBe("");
  expect((await succeed("-chdir=stacks/network taint terraform_data.net")).stderr).toBe(
    "This state belongs to the environment stacks/network@prod.\n",
  );
});

it("lets the data directory of an instance select its workspace", async () => {
  const { box, succeed } = setUp();
  const show = async () =>
    (await succeed("-chdir=stacks/network workspace show", { env: { TF_DATA_DIR: ".terraform/instances/dev" } }))
      .stdout;
  await succeed("init -all -root=stacks/network");
  expect(box.read("stacks/network/.terraform/instances/dev/environment")).toBe("dev");
  box.write({ "landform.roots.hcl": 'root "stacks/network" { for_each = ["dev"] }' });
  expect((await succeed("-root=stacks/network@dev workspace show")).stdout).toBe("default\n");
  box.write(files);
  rmSync(path.join(box.directory, "stacks/network/.terraform"), { recursive: true });
  expect(await show()).toBe("dev\n");
});

it("follows the only roots file from a directory above it", async () => {
  const box = sandbox({
    "infra/app/main.tf": 'resource "terraform_data" "a" {}',
    "infra/landform.roots.hcl": 'root "app" { workspace = "blue" }',
  });
  expect((await box.run(["apply", "-all", "-auto-approve"])).stdout).toContain("infra/app");
  expect(box.read("infra/app/terraform.tfstate.d/blue/terraform.tfstate")).toContain("terraform_data");
});

function commitAll({ directory }) {
  for (const line of ["init -q", "add -A", "commit -qm change"])
    execFileSync("git", ["-c", "user.name=t", "-c", "user.email=t@example.test", ...line.split(" ")], {
      cwd: directory,
    });
}

it("guards a single environment whose state has been left behind", async () => {
  const box = sandbox({ ".gitignore": ".terraform*\n*.tfstate*", "app/main.tf": 'resource "terraform_data" "a" {}' });
  const run = async (line) => {
    const { stdout, stderr } = await box.run([...line.split(" "), "-no-color"]);
    return stdout + stderr;
  };
  commitAll(box);
  await run("apply -all -auto-approve");
  const instances = 'root "app" {\n for_each = ["prod"]\n workspace = each.key\n}\n';
  box.write({ "landform.roots.hcl": instances });
  expect(await run("-root=app@prod plan")).toContain("Error: Objects would be created twice");
  for (const line of ["why -all", "moves -all"]) expect(await run(line)).not.toContain("Error");
  box.write({ "landform.roots.hcl": `${instances}moved {\n from = "app"\n to = "app@prod"\n}` });
  expect(await run("-root=app@prod plan")).toContain("Error: Move between roots is pending");
});

it("applies a unit's saved plan, and destroys the unit although its cache is left", async () => {
  const box = sandbox({
    ".gitignore": ".terra*\n*.state*",
    "live/db/terragrunt.hcl": `terraform { source = "../../modules//db" }
remote_state {
  backend  = "local"
  generate = { path = "backend.tf", if_exists = "overwrite" }
  config   = { path = "\${get_repo_root()}/db.state" }
}`,
    "modules/db/main.tf": 'resource "terraform_data" "a" {}',
  });
  const run = async (line) => {
    const { code, stdout, stderr } = await box.run([...line.split(" "), "-no-color"]);
    expect(code, stderr).toBe(0);
    return stdout;
  };
  commitAll(box);
  expect(await run("-root=live/db plan -out=p")).toContain('landform -root=live/db apply "p"');
  expect(await run("-root=live/db apply p")).toContain("1 added");
  rmSync(path.join(box.directory, "live/db/terragrunt.hcl"));
  box.write({ "landform.roots.hcl": 'exclude = ["modules"]\nremoved {\n from = "live/db"\n destroy = true\n}' });
  expect(await run("apply -all -root=live -auto-approve")).toContain("1 destroyed");
  expect(await run("apply -all -root=live -auto-approve")).toContain("No root is selected");
});
