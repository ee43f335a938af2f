// @module-tag long
import { rmSync } from "node:fs";
import path from "node:path";
import { stripVTControlCharacters } from "node:util";
import { expect, it } from "vitest";
import { sandbox } from "../../support/sandbox.js";

const token = "planted-Secret-4711";
const readOnly = { LANDFORM_READ_ONLY: "1" };

const store = `variable "tokens" {
  default   = ["${token}"]
  sensitive = true
}
resource "terraform_data" "store" { input = var.tokens }\n`;
const users = (forEach) => `resource "terraform_data" "user" { for_each = ${forEach} }\n`;
const byToken = "toset(terraform_data.store.output)";

async function applied(source) {
  const box = sandbox({ "main.tf": source, "team/main.tf": 'resource "terraform_data" "member" {}' });
  const run = async (line, { code = 0, ...options } = {}) => {
    const result = await box.run(line.split(" "), options);
    const text = stripVTControlCharacters(result.stdout + result.stderr);
    expect({ code: result.code, text }).toMatchObject({ code });
    return text;
  };
  const hidesKey = async (line, options) => {
    const text = await run(line, options);
    expect(text, line).toContain('["(sensitive value 1)"]');
    expect(text, line).not.toContain(token);
  };
  await run("init");
  await run("apply -auto-approve");
  return { box, run, hidesKey, edit: (next) => box.write({ "main.tf": next }) };
}

it("shows a name that comes from a sensitive value, as a value, a key and an output", async () => {
  const source = `variable "action" { default = "iam:PassRole" }
resource "random_pet" "topic" { prefix = sensitive("acme-prod") }
resource "terraform_data" "policy" { input = jsonencode({ Action = var.action, Resource = random_pet.topic.id }) }
output "topic" { value = random_pet.topic.id }\n`;
  const { run, edit } = await applied(source);
  edit(source + users("toset([random_pet.topic.id])"));
  const plan = await run("plan -var action=iam:*");
  expect(plan).toContain('"iam:PassRole" -> "iam:*"');
  expect(plan).toContain('terraform_data.user["acme-prod-');
  expect(await run("output")).toContain('topic = "acme-prod-');
});

it("hides a key that is a provider's copy, until its instance is gone", async () => {
  const { box, run, hidesKey, edit } = await applied(store);
  edit(`${store}${users(byToken)}module "team" {\n  source   = "./team"\n  for_each = ${byToken}\n}\n`);
  await run("init");
  const typed = { env: readOnly, input: "keys(terraform_data.user)\n", code: 1 };
  expect(await run("console -plan", typed)).toContain("The console cannot hide it");
  for (const line of ["plan -out=saved", "show saved", "show -markdown saved", "apply saved", "show"])
    await hidesKey(line);
  await hidesKey("state list", { env: readOnly });
  expect(await run("plan -show-sensitive")).toContain(`user["${token}"]`);
  expect(box.read("terraform.tfstate.marks")).not.toContain(token);
  edit(store);
  await hidesKey("apply -auto-approve");
});

it("hides such a key in a state without a record", async () => {
  const { box, run, hidesKey, edit } = await applied(store);
  edit(store + users(byToken));
  await run("apply -auto-approve");
  rmSync(path.join(box.directory, "terraform.tfstate.marks"));
  await hidesKey("plan");
});

it("records a key that a data source has copied, although the apply of a saved plan does not read it", async () => {
  const reader = `${store}data "null_data_source" "vault" { inputs = { token = var.tokens[0] } }\n`;
  const { run, hidesKey, edit } = await applied(reader);
  edit(reader + users("toset([data.null_data_source.vault.outputs.token])"));
  for (const line of ["plan -out=saved", "apply saved", "plan -out=saved"]) await hidesKey(line);
  await run("apply saved");
  edit("locals {}");
  await hidesKey("plan");
});

it("shows the key once the code calls nonsensitive, and shows positions", async () => {
  const { run, edit } = await applied(store);
  edit(store + users(byToken));
  await run("apply -auto-approve");
  edit(store + users(`nonsensitive(${byToken})`));
  await run("apply -auto-approve");
  expect(await run("show")).toContain(`user["${token}"]`);
  edit(store + users("{ for index, each in terraform_data.store.output : index => each }"));
  expect(await run("plan")).toContain('user["0"]');
});
