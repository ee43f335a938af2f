// @module-tag long
import { rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { sandbox } from "../../support/sandbox.js";

const exact = { "landform.hcl": "exact = true\n" };
const site = `
  variable "owner" { default = "a" }
  resource "terraform_data" "site" { input = { zone = "north", owner = var.owner } }
  output "zone" { value = terraform_data.site.output.zone }\n`;
const disk = (zone) => `resource "terraform_data" "disk" { triggers_replace = ${zone} }\n`;

function project(files) {
  const box = sandbox(files);
  const run = async (...argv) => {
    const { code, stdout, stderr } = await box.run([...argv], { env: { NO_COLOR: "1" } });
    return { code, text: stdout + stderr };
  };
  return { run, at: (name) => path.join(box.directory, name) };
}
const ending = (code, text) => ({ code, text: expect.stringContaining(text) });

it("counts for the roots below its file", async () => {
  const { run } = project({ ...exact, "app/main.tf": site + disk("terraform_data.site.output.zone") });
  await run("-chdir=app", "apply", "-auto-approve");
  expect(await run("-chdir=app", "apply", "-auto-approve", "-var=owner=b")).toEqual(
    ending(0, "1 added, 1 changed, 1 destroyed"),
  );
});

it("refuses an invalid value, although a nearer file has chosen the dialect", async () => {
  const { run } = project({
    "landform.hcl": 'exact = "true"',
    "app/landform.hcl": 'dialect = "tofu"',
    "app/main.tf": site,
  });
  expect(await run("-chdir=app", "plan")).toEqual(ending(1, "Invalid exact"));
});

it.for(["planning", "applying"])("makes a saved plan exact if it is set while %s", async (step) => {
  const file =
    'resource "local_file" "a" {\nfilename = "a"\ncontent = "a"\nlifecycle { create_before_destroy = true }\n}';
  const { run, at } = project({ "app/main.tf": file, ...(step === "planning" && exact) });
  await run("-chdir=app", "init");
  await run("-chdir=app", "apply", "-auto-approve");
  await run("-chdir=app", "plan", "-replace=local_file.a", "-out=saved");
  if (step === "planning") rmSync(at("landform.hcl"));
  else writeFileSync(at("app/landform.hcl"), exact["landform.hcl"]);
  expect(await run("-chdir=app", "apply", "saved")).toEqual(ending(0, "Warning: Deletion removed an object"));
});

const roots = { ...exact, "landform.roots.hcl": 'root "*" {}\n' };

it("with -all, replaces nothing only because another root's output is unknown", async () => {
  const reader =
    'data "terraform_remote_state" "net" {\nbackend = "local"\nconfig = { path = "../net/terraform.tfstate" }\n}\n';
  const { run, at } = project({
    ...roots,
    "net/main.tf": site,
    "app/main.tf": reader + disk("data.terraform_remote_state.net.outputs.zone"),
  });
  expect(await run("apply", "-all", "-auto-approve")).toEqual(ending(0, "disk: Creation complete"));
  writeFileSync(at("net/terraform.tfvars"), 'owner = "b"');
  const second = await run("apply", "-all", "-auto-approve");
  expect(second).toEqual(ending(0, "site: Modifications complete"));
  expect(second.text).not.toContain("Destroying");
});

it("with -all, takes rounds within a root only on request", async () => {
  const { run } = project({
    ...roots,
    "app/main.tf": `${site}resource "terraform_data" "n" { count = length(terraform_data.site.output.zone) }`,
  });
  expect(await run("apply", "-all", "-auto-approve")).toEqual(ending(1, "Invalid count argument"));
  expect(await run("apply", "-all", "-auto-approve", "-rounds")).toEqual(ending(0, "n[4]: Creation complete"));
});

it("counts for a Terragrunt unit that runs outside the repository", async () => {
  const { run } = project({
    "repo/landform.hcl": exact["landform.hcl"],
    "repo/module/main.tf": site + disk("terraform_data.site.output.zone"),
    "repo/unit/terragrunt.hcl":
      'download_dir = "${get_terragrunt_dir()}/../../cache"\nterraform { source = "../module" }',
  });
  await run("-chdir=repo/unit", "apply", "-auto-approve");
  expect(await run("-chdir=repo/unit", "apply", "-auto-approve", "-var=owner=b")).toEqual(
    ending(0, "1 added, 1 changed, 1 destroyed"),
  );
});
