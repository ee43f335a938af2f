// @module-tag long
// The record of marks reaches a job that has nothing of the last one but the backend.
import { describe, expect, it, onTestFinished } from "vitest";
import { haveNewerTerraform, newerTerraform } from "../../newer-terraform.js";
import { startHttpStateServer } from "../../support/http-state-server.js";
import { asOwnUser, useRunServer, withoutPostgres } from "../../support/run-server.js";
import { haveTerraform, haveTofu, sandbox } from "../../support/sandbox.js";
import { havePostgres } from "../../support/servers/postgres.mjs";

const holder = 'resource "terraform_data" "db" { input = { password = sensitive("planted-4711") } }\n';
const client = (name) => `resource "terraform_data" "${name}" {
  input = { size = "size-1", key = strrev(terraform_data.db.output.password) }
}\n`;
const main = holder + client("app");

/** A new directory, with a function that runs a command there and expects it to succeed. */
function checkout(files, options = {}) {
  const box = sandbox(files);
  const run = async (line: string) => {
    const { code, stdout, stderr } = await box.run(line.split(" "), options);
    expect(code, `${line}\n${stdout}${stderr}`).toBe(0);
    return stdout + stderr;
  };
  return { box, run };
}

async function job(files, line: string, options = {}) {
  const { run } = checkout(files, options);
  await run(line.includes("-all") ? "init -all" : "init");
  return run(line);
}

function expectOnlyPlain(text: string): void {
  expect(text).toContain("size-1");
  expect(text).not.toMatch(/planted|detnalp/);
}

async function httpBackend() {
  const server = await startHttpStateServer();
  onTestFinished(() => server.close());
  const backend = (name = "app") => `terraform {\n backend "http" { address = "${server.url}/${name}" }\n}\n`;
  return { backend, stored: () => JSON.parse(server.states.get("/app")) };
}

it("migrates the record into the member, and out of it into a local state's file", async () => {
  const { backend, stored } = await httpBackend();
  const first = checkout({ "main.tf": main });
  await first.run("apply -auto-approve");
  expect(first.box.read("terraform.tfstate")).not.toContain("landform_marks");
  first.box.write({ "backend.tf": backend() });
  await first.run("init -force-copy");
  expect(stored().landform_marks.snapshot).toBe(`${stored().lineage}/${stored().serial}`);

  const second = checkout({ "main.tf": backend() });
  await second.run("init");
  expectOnlyPlain(await second.run("plan"));
  second.box.write({ "main.tf": "locals {}" });
  await second.run("init -force-copy");
  expect(second.box.read("terraform.tfstate")).not.toContain("landform_marks");
  expectOnlyPlain(await second.run("plan"));
});

it("hides another root's old secret, and nothing else, in the comment of all roots", async () => {
  const { backend } = await httpBackend();
  const files = (key) => ({
    "db/main.tf": `${backend("db")}output "password" {\n value = "planted-4711"\n sensitive = true\n}`,
    "app/main.tf": `${backend()}variable "password" {}
      resource "terraform_data" "app" { input = { size = "size-${key ? 1 : 2}", key = ${key ?? "null"} } }`,
    "landform.roots.hcl": 'root "app" {\n input "password" {\n root = "db"\n output = "password"\n }\n}',
  });
  await job(files("strrev(var.password)"), "apply -all -auto-approve");
  expectOnlyPlain(await job(files(undefined), "plan -all -markdown"));
});

it.for([
  { name: "terraform", program: "terraform", dialect: "terraform-1.11", isInstalled: haveTerraform },
  { name: "Terraform 1.15", program: newerTerraform, dialect: "terraform-1.15", isInstalled: haveNewerTerraform() },
  { name: "tofu", program: "tofu", dialect: "tofu", isInstalled: haveTofu },
])("$name uses a state with the member, and the next apply puts it back", async (tool, { skip }) => {
  skip(!tool.isInstalled, `needs ${tool.name}`);
  const { backend, stored } = await httpBackend();
  const ours = { env: { LANDFORM_DIALECT: tool.dialect } };
  await job({ "main.tf": backend() + main }, "apply -auto-approve", ours);
  const files = { "main.tf": backend() + main + client("second") };
  expect(await job(files, "apply -auto-approve -no-color", { program: tool.program })).toContain("1 added, 0 changed");
  expect(stored()).not.toHaveProperty("landform_marks");
  await job(files, "apply -auto-approve", ours);
  expectOnlyPlain(await job({ "main.tf": backend() }, "plan", ours));
});

describe.skipIf(!havePostgres)(`the server as a state store (${withoutPostgres})`, () => {
  const server = useRunServer(asOwnUser);

  it("passes the record between clients and its own runs", async () => {
    const workspace = await server.workspace();
    const cloud = `terraform {\n cloud {\n workspaces { name = "${workspace.name}" }\n }\n}\n`;
    const options = { env: server.env };
    const executeIn = (mode) =>
      server.api("PATCH", `/workspaces/${workspace.id}`, { data: { attributes: { "execution-mode": mode } } });
    await server.apply(workspace, main);
    await executeIn("local");
    expectOnlyPlain(await job({ "main.tf": cloud }, "plan", options));
    await job({ "main.tf": cloud + main + client("second") }, "apply -auto-approve", options);
    expectOnlyPlain(await job({ "main.tf": cloud }, "plan", options));
    await executeIn("remote");
    expectOnlyPlain(await job({ "main.tf": cloud }, "plan", options));
  });
});
