import { expect, it } from "vitest";
import { openAll } from "../../../packages/apps/landform/src/index.js";
import { sandbox } from "../../support/sandbox.js";

const module = 'terraform {\nbackend "local" {}\n}\nvariable "v" {}\nresource "terraform_data" "it" {}';
const state = `remote_state {
  backend = "local"
  config  = { path = "\${get_terragrunt_dir()}/terraform.tfstate" }
}\n`;
const logging = (command) => `
  extra_arguments "${command}" {
    commands  = ["${command}"]
    arguments = ["-var=v=1"]
    env_vars  = { EXTRA = "${command}" }
  }
  after_hook "${command}" {
    commands = ["${command}"]
    execute  = ["sh", "-c", "echo ${command} $EXTRA \${get_terraform_command()} >> \${get_terragrunt_dir()}/../log"]
  }`;
const exclusion = 'exclude {\nif = true\nno_run = true\nactions = ["destroy"]\n}';

async function applied() {
  const box = sandbox({
    "app/main.tf": module,
    "app/terragrunt.hcl": `${state}terraform {${["apply", "destroy", "refresh"].map(logging).join("")}\n}`,
    "db/main.tf": module,
    "db/terragrunt.hcl": `${state}inputs = { v = 1 }\n${exclusion}`,
  });
  const roots = await openAll({ directory: box.directory });
  await roots.apply();
  const result = () => ({
    kept: ["app", "db"].filter((name) => JSON.parse(box.read(`${name}/terraform.tfstate`)).resources.length > 0),
    log: box.read("log").trim().split("\n").slice(1),
  });
  return { box, roots, result };
}

const destroyed = { kept: ["db"], log: ["destroy destroy destroy"] };

it.each([
  ["run --all --non-interactive -- apply -destroy", destroyed],
  ["-chdir=app apply --destroy=true -auto-approve", destroyed],
  ["-chdir=db apply -destroy -auto-approve", { kept: ["app", "db"], log: [] }],
  ["run --all refresh", { kept: ["app", "db"], log: ["refresh refresh refresh"] }],
])("%s has the exclusions, hooks and arguments that it has in Terragrunt", async (line, want) => {
  const { box, result } = await applied();
  expect(await box.run(line.split(" "))).toMatchObject({ code: 0 });
  expect(result()).toEqual(want);
});

it("takes the library's apply in destroy mode for a destroy", async () => {
  const { roots, result } = await applied();
  await roots.apply({ mode: "destroy" });
  expect(result()).toEqual(destroyed);
});

it("lists the units of a destroy for apply -destroy", async () => {
  const box = sandbox({ "app/terragrunt.hcl": "", "db/terragrunt.hcl": exclusion });
  expect((await box.run(["find", "--as", "apply -destroy=1"])).stdout).toBe("app\n");
});

it("keeps a unit with prevent_destroy from a -destroy in extra_arguments", async () => {
  const extra = 'extra_arguments "x" {\ncommands = ["apply"]\narguments = ["--destroy=true"]\n}';
  const box = sandbox({ "main.tf": "", "terragrunt.hcl": `prevent_destroy = true\nterraform {\n${extra}\n}` });
  const { code, stderr } = await box.run(["apply", "-auto-approve"]);
  expect([code, stderr]).toEqual([1, expect.stringContaining("Unit cannot be destroyed")]);
});
