// @module-tag long
// Each root has stored another root's secret without a record of marks, and an edit has then removed its last use.
import { readdirSync, rmSync } from "node:fs";
import path from "node:path";
import { stripVTControlCharacters } from "node:util";
import { open } from "landform";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { sandbox } from "../../support/sandbox.js";

const secret = "planted-Secret-4711";
const readOnly = { env: { LANDFORM_READ_ONLY: "1" } };
const note = "Old values are hidden";

const source = (isSensitive, password) => `output "host" { value = "db.internal" }
output "password" {
  value     = "${password}"
  sensitive = ${isSensitive}
}`;
const remoteState = (root) => `data "terraform_remote_state" "db" {
  backend = "local"
  config  = { path = "../${root}/terraform.tfstate" }
}`;
const read = "data.terraform_remote_state.db.outputs.password";
const before = (value) => `resource "terraform_data" "web" { input = ${value} }
resource "terraform_data" "kept" { input = "db://\${${value}}" }
output "url" { value = "db://\${${value}}" }`;
const after = `resource "terraform_data" "frontend" { input = "new-value" }
resource "terraform_data" "kept" { input = terraform_data.frontend.input }
output "url" { value = "none" }`;
const input = (output) => `root "input" {
  input "value" {
    root   = "db"
    output = "${output}"
  }
}`;
const unit = (dependency, output) => `dependency "db" { config_path = "../${dependency}" }
inputs = { value = dependency.db.outputs.${output} }`;

function repository(files, edits) {
  const box = sandbox(files, afterAll);
  beforeAll(async () => {
    for (const line of ["init -all", "apply -all -auto-approve"])
      expect(await box.run(line.split(" "))).toMatchObject({ code: 0, stderr: "" });
    const records = readdirSync(box.directory, { recursive: true }).filter((file) => file.includes("marks"));
    expect(records).not.toEqual([]);
    for (const file of records) rmSync(path.join(box.directory, file), { recursive: true, force: true });
    box.write(edits);
  });
  const print = async (line, options = readOnly) => {
    const { code, stdout, stderr } = await box.run(line.split(" "), options);
    return { code, output: stripVTControlCharacters(stdout + stderr).replace(/\s+/g, " ") };
  };
  const expectHidden = async (line, text, code = 0) => {
    const result = await print(line);
    expect(result).toEqual({ code, output: expect.stringContaining(text) });
    expect(result.output).not.toContain(secret);
  };
  return { box, print, expectHidden };
}

describe("plain roots", () => {
  const { box, print, expectHidden } = repository(
    {
      "landform.roots.hcl": input("password"),
      "db/main.tf": source(true, secret),
      "public/main.tf": source(false, "ordinary"),
      "unused/main.tf": `${remoteState("db")}\n${before(read)}`,
      "removed/main.tf": `${remoteState("db")}\n${before(read)}`,
      "input/main.tf": `variable "value" {}\n${before("var.value")}`,
      "plain/main.tf": `${remoteState("public")}\n${before(read)}`,
      "drifted/main.tf": `${remoteState("db")}
        resource "local_file" "old" {
          filename = "password.txt"
          content  = ${read}
        }`,
      ...Object.fromEntries(
        ["db", "public", "unused", "removed", "input", "plain", "drifted"].map((root) => [
          `${root}/backend.tf`,
          'terraform {\n  backend "local" {}\n}',
        ]),
      ),
    },
    {
      "landform.roots.hcl": input("host"),
      "unused/main.tf": `${remoteState("db")}\n${after}`,
      "unused/apply.tftest.hcl": 'run "apply" {}',
      "removed/main.tf": after,
      "input/main.tf": `variable "value" {}\n${after}`,
      "plain/main.tf": `${remoteState("public")}\n${after}`,
      "drifted/main.tf": `${remoteState("db")}
        resource "local_file" "new" {
          filename = "new.txt"
          content  = "new"
        }`,
      "drifted/password.txt": "edited",
    },
  );

  it.each([
    ["-chdir=unused plan -out=saved.plan", note],
    ["-chdir=unused plan -summary", note],
    ["-chdir=unused plan -target=terraform_data.web", note],
    ["-chdir=unused show saved.plan", note],
    ["-chdir=unused show -html saved.plan", note],
    ["-chdir=unused show -json saved.plan", "LANDFORM_READ_ONLY", 1],
    ["-chdir=unused why terraform_data.* saved.plan", "input changes"],
    ["-chdir=removed plan -out=saved.plan", note],
    ["-chdir=removed show saved.plan", note],
    ["plan -root=input", note],
    ["plan -all -out=all.plan", note],
    ["show -all all.plan", note],
    ["plan -all -markdown", note],
    ["plan -all -json", "LANDFORM_READ_ONLY", 1],
    ["-chdir=drifted plan -refresh-only", "has been deleted"],
    ["-chdir=unused test -verbose", "db.internal"],
    ["-chdir=unused test -verbose -json", "LANDFORM_READ_ONLY", 1],
    ["-chdir=db output -json", "landform plan -all", 1],
  ])("%s prints no secret", (line, text, code) => expectHidden(line, text, code));

  it.each([
    ["removed", "-chdir=removed plan"],
    ["input", "plan -root=input"],
  ])("hides the old values of %s in a plan that was saved outside read-only mode", async (root, command) => {
    const file = path.join(box.directory, `${root}.plan`);
    expect((await print(`${command} -out=${file}`, {})).output).toContain(secret);
    await expectHidden(`-chdir=${root} show ${file}`, note);
  });

  it("hides nothing if the remote state has no secret", async () => {
    const { output } = await print("-chdir=plain plan");
    expect(output).toContain('"db://ordinary" -> "none"');
    expect(output).not.toContain(note);
  });

  it.each(["unused", "removed"])("the library hides the old values of %s", async (root) => {
    const project = await open({ directory: path.join(box.directory, root), readOnly: true });
    const planned = await project.plan();
    for (const plan of [planned, await project.loadPlan(await planned.bytes())]) {
      const views = [plan.text(), await plan.summaryText(), plan.redactedJsonText(), JSON.stringify(plan.explain())];
      expect(views.filter((view) => view.includes(secret))).toEqual([]);
      expect(plan.jsonText()).toContain(secret);
    }
    await project.close();
  });
});

describe("Terragrunt units", () => {
  const stored = `remote_state {
    backend  = "local"
    generate = { path = "backend.tf", if_exists = "overwrite" }
    config   = { path = "\${get_terragrunt_dir()}/state.json" }
  }\n`;
  const { box, print, expectHidden } = repository(
    {
      "db/terragrunt.hcl": stored,
      "db/main.tf": source(true, secret),
      "public/terragrunt.hcl": stored,
      "public/main.tf": source(false, "ordinary"),
      "app/terragrunt.hcl": stored + unit("db", "password"),
      "app/main.tf": `variable "value" {}\n${before("var.value")}`,
      "plain/terragrunt.hcl": stored + unit("public", "password"),
      "plain/main.tf": `variable "value" {}\n${before("var.value")}`,
    },
    {
      "app/terragrunt.hcl": stored + unit("db", "host"),
      "app/main.tf": `variable "value" {}\n${after}`,
      "plain/main.tf": `variable "value" {}\n${after}`,
    },
  );

  it.each([
    ["-chdir=app plan -out=saved.plan", note],
    ["-chdir=app show saved.plan", note],
    ["-chdir=app why terraform_data.kept", "input changes"],
    ["plan -all -out=all.plan", note],
    ["show -all all.plan", note],
    ["-chdir=plain plan", '"db://ordinary" -> "none"'],
  ])("%s prints no secret", (line, text) => expectHidden(line, text));

  it("shows old values again once an apply has written the record", async () => {
    expect(await print("-chdir=app apply -auto-approve", {})).toMatchObject({ code: 0 });
    box.write({ "app/main.tf": 'variable "value" {}' });
    await expectHidden("-chdir=app plan", '"new-value" -> null');
  });
});
