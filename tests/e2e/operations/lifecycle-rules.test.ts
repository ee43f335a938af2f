// @module-tag long
import { rmSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { afterEach, expect, it, vi } from "vitest";
import { runInProcess } from "../../run-tofu.js";
import { cleanEnvironment, haveTerraform, sandbox } from "../../support/sandbox.js";

vi.setConfig({ testTimeout: 120_000 });
const startDirectory = process.cwd();
afterEach(() => process.chdir(startDirectory));

const main = 'variable "v" { default = "1" }\nresource "terraform_data" "x" { input = { a = var.v, b = var.v } }\n';
const protecting = 'lifecycle "terraform_data.*" { prevent_destroy = true }\n';
const ignoring = 'lifecycle "terraform_data.*" { ignore_changes = [input.a] }\n';

function project(files: Record<string, string>) {
  const here = sandbox({ ".git/HEAD": "", ...files });
  const run = async (command: string, wantedCode = 0) => {
    process.chdir(here.directory);
    const { code, stdout, stderr } = await runInProcess(["terraform", ...command.split(" ")], cleanEnvironment());
    expect(code, stdout + stderr).toBe(wantedCode);
    return (stdout + stderr).replaceAll(/[\s│]+/g, " ");
  };
  return { here, run };
}

it("a saved plan names its rules and is applied by them", async () => {
  const { here, run } = project({ "main.tf": main, "landform.hcl": ignoring, targets: "*.x # all\n" });
  expect(await run("validate")).not.toContain("Warning");
  await run("apply -auto-approve");
  expect(await run("plan -var=v=2 -target-file=targets -out=saved")).not.toContain("lifecycle rule");
  rmSync(path.join(here.directory, "landform.hcl"));
  expect(await run("why *.x saved")).toContain(
    "the lifecycle rule terraform_data.* applies: ignore_changes = [input.a]",
  );
  await run("apply saved");
  expect(JSON.parse(here.read("terraform.tfstate")).resources[0].instances[0].attributes.input.value).toEqual({
    a: "1",
    b: "2",
  });
  expect(await run("state list *data.*")).toBe("terraform_data.x ");
  expect(await run("state list *.y", 1)).toContain("Pattern matches nothing");
});

it("a saved plan is refused once a rule has been added or edited", async () => {
  const { here, run } = project({ "main.tf": main, "landform.hcl": ignoring });
  await run("plan -out=saved");
  for (const rules of [ignoring + protecting, ignoring.replace("input.a", "input.b")]) {
    here.write({ "landform.hcl": rules });
    expect(await run("apply saved", 1)).toContain("Saved plan ignores the lifecycle rules");
  }
  here.write({ "landform.hcl": `# A comment\r\n${ignoring.replace(" = ", "   = ")}` });
  await run("apply saved");
});

it.skipIf(!haveTerraform)("neither tool applies a plan without its rules (needs terraform)", async () => {
  const { here, run } = project({ "main.tf": main, "landform.hcl": ignoring });
  await run("plan -out=ours");
  expect(here.terraform(["apply", "-no-color", "ours"]).stderr).toContain("+landform-rules");
  here.terraform(["plan", "-out=theirs"]);
  expect(await run("apply theirs", 1)).toContain("Saved plan ignores the lifecycle rules");
});

it("each root of -all has its own rules, and those above the roots are refused", async () => {
  const { here, run } = project({ "a/main.tf": main, "a/landform.hcl": ignoring + protecting, "b/main.tf": main });
  await run("apply -all -auto-approve");
  await run("plan -all -var=v=2 -out=saved");
  const explained = async (address: string) => (await run(`why -all ${address} saved`)).match(/\w: terraform_data.x/g);
  expect(await explained("*.x")).toEqual(["a: terraform_data.x", "b: terraform_data.x"]);
  expect(await explained("b:terraform_data.*")).toEqual(["b: terraform_data.x"]);
  expect(await run("why -all b:terraform_dta.x saved")).toContain("Did you mean b:terraform_data.x?");
  await run("apply -all saved");
  expect(here.read("a/terraform.tfstate")).toMatch(/"a": ?"1",\s*"b": ?"2"/);
  expect(await run("destroy -all -auto-approve", 1)).toContain("which the lifecycle rule terraform_data.* protects");
  here.write({ "landform.hcl": protecting });
  expect(await run("-chdir=b plan", 1)).toContain("Lifecycle rules outside the root module");
});

it.each([
  ["a/landform.hcl.json", '"landform.hcl.json" is not read'],
  ["a/Landform.hcl", '"Landform.hcl" is not read'],
  ["landform.hcl.json", '"../landform.hcl.json" is not read'],
])("%s is refused", async (name, want) => {
  const { run } = project({ "a/main.tf": main, ".git/HEAD": "", [name]: "{}" });
  expect(await run("-chdir=a plan", 1)).toContain(want);
});

it("a plan that read nothing says so in the reviews and in why, also once it is saved", async () => {
  const { run } = project({ "main.tf": main });
  await run("apply -auto-approve");
  expect(await run("plan -refresh=false -out=saved")).toContain("Your infrastructure matches the configuration.");
  for (const command of ["show -summary", "show -markdown", "show -html", "why *.x", "why -json *.x"])
    expect(await run(`${command} saved`)).toContain("No object was read");
  expect(await run("why *.x")).not.toContain("No object was read");
});

it("why -all names the roots of which nothing was read", async () => {
  const { run } = project({ "a/main.tf": main });
  await run("plan -all -refresh=false -out=saved");
  for (const command of ["why -all -refresh=false", "why -all -json *.x saved"])
    expect(await run(command)).toContain("a: No object was read");
  expect(await run("why -all")).not.toContain("No object was read");
});

it("rules apply to TypeScript and to tests, and those of a called module warn", async () => {
  const { here, run } = project({
    "main.tf": 'module "m" { source = "./m" }',
    "main.tf.ts": 'import { resource } from "landform/config";\nresource("terraform_data", "x", {});\n',
    "m/main.tf": "",
    "m/landform.hcl": ignoring,
    "landform.hcl": protecting,
    "a.tftest.hcl": 'run "a" {}\nrun "b" {\nplan_options { replace = [terraform_data.x] }\n}\n',
  });
  expect(await run("init")).toContain("Lifecycle rules ignored");
  here.write({ "landform.hcl": `${protecting}\nlifecycle "module.m.*" { prevent_destroy = true }` });
  expect(await run("init")).not.toContain("Lifecycle rules ignored");
  expect(await run("test", 1)).toMatch(
    /run "a"... pass.*run "b"... fail.*the lifecycle rule terraform_data.\* protects/,
  );
});

const protect = (label: string, value = "true") => `lifecycle "${label}" { prevent_destroy = ${value} }\n`;
const leaves = "Object moves out of a lifecycle rule";

it("state mv keeps an object under a rule, and asks for no variable", async () => {
  const rule = protect("terraform_data.x", 'var.stage == "prod"');
  const { here, run } = project({ "main.tf": `${main}variable "stage" {}`, "landform.hcl": rule, "b/main.tf": main });
  await run("apply -auto-approve -var=stage=dev");
  expect(await run("state mv terraform_data.x terraform_data.y", 1)).toContain("Rename the rule");
  expect(await run("state mv -dry-run terraform_data.x module.m.terraform_data.x", 1)).toContain(leaves);
  await run("state mv -dry-run terraform_data.x terraform_data.x[0]");
  const toOtherRoot = "state mv -dry-run -state-out=b/terraform.tfstate terraform_data.x terraform_data.x";
  expect(await run(toOtherRoot, 1)).toContain("Copy the rule");
  here.write({ "b/landform.hcl": protecting });
  await run(toOtherRoot);
  here.write({ "landform.hcl": protect("terraform_data.x", "false") });
  await run("state mv -dry-run terraform_data.x terraform_data.y");
  here.write({ "landform.hcl": rule + protect("terraform_data.y") });
  await run("state mv terraform_data.x terraform_data.y");
});

it.each([
  ["true", undefined, 1],
  ["true", "false", 1],
  ["true", 'var.v == "2"', 1],
  ['var.v == "1"', undefined, 1],
  ['var.v == "1"', 'var.v == "2"', 1],
  ['var.v == "2"', undefined, 0],
  ["true", 'var.v == "1"', 0],
])("a move from a root with prevent_destroy = %s to one with %s exits with %i", async (source, destination, code) => {
  const variable = 'variable "v" { default = "1" }\n';
  const { here, run } = project({
    "a/main.tf": main,
    "a/landform.hcl": protect("terraform_data.x", source),
    "b/main.tf": variable,
    "landform.roots.hcl": "",
  });
  await run("apply -all -auto-approve");
  here.write({
    "a/main.tf": variable,
    "b/main.tf": main,
    "b/landform.hcl": destination === undefined ? "" : protect("terraform_data.x", destination),
    "landform.roots.hcl": 'moved {\nfrom = "a:terraform_data.x"\nto = "b:terraform_data.x"\n}\n',
  });
  const output = await run("apply -all -auto-approve", code);
  expect(output.includes("Copy the rule to the landform.hcl of b")).toBe(code === 1);
  expect(here.read("a/terraform.tfstate").includes('"terraform_data"')).toBe(code === 1);
});

it("only a destroy removes the objects of a module that has only .tofu files", async () => {
  const { here, run } = project({
    "main.tf": 'module "m" { source = "./m" }',
    "m/main.tf": main,
    "landform.hcl": 'dialect = "terraform"',
  });
  await run("init");
  await run("apply -auto-approve");
  rmSync(path.join(here.directory, "m/main.tf"));
  here.write({ "m/main.tofu": main });
  expect(await run("apply -auto-approve", 1)).toContain("would destroy module.m.terraform_data.x. This run follows");
  await run("plan -refresh-only");
  expect(await run("destroy -auto-approve")).toContain("1 destroyed");
  await run("plan");
});

it("keeps an object protected that one root forgets and another imports", async () => {
  const rule = 'lifecycle "terraform_data.db" { prevent_destroy = true }';
  const db = 'resource "terraform_data" "db" {}\n';
  const box = sandbox({ "old/main.tf": db, "old/landform.hcl": rule, "new/main.tf": "" });
  await box.run(["apply", "-all", "-auto-approve"]);
  const { id } = JSON.parse(box.read("old/terraform.tfstate")).resources[0].instances[0].attributes;
  box.write({
    "old/main.tf": "removed {\n from = terraform_data.db\n lifecycle { destroy = false }\n}",
    "new/main.tf": `${db}import {\n to = terraform_data.db\n id = "${id}"\n}`,
  });
  const refused = await box.run(["apply", "-all", "-auto-approve"]);
  expect([refused.code, refused.stderr]).toEqual([1, expect.stringContaining("Object moves out of a lifecycle rule")]);
  expect(box.read("old/terraform.tfstate")).toContain(id);
  box.write({ "new/landform.hcl": rule });
  expect(await box.run(["apply", "-all", "-auto-approve"])).toMatchObject({ code: 0 });
});
