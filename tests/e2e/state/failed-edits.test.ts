import { existsSync } from "node:fs";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { startHttpStateServer } from "../../support/http-state-server.js";
import { sandbox } from "../../support/sandbox.js";

const password = "Pw7-for-the-shop";
const resources = `resource "terraform_data" "a" { input = sensitive("${password}") }\n`;

it("rescues no state after a command that has changed no object, and lets it be repeated", async () => {
  const server = await startHttpStateServer();
  onTestFinished(() => server.close());
  const main = `terraform {\n backend "http" { address = "${server.url}/s" }\n}\n${resources}`;
  const box = sandbox({ "main.tf": main });
  await box.run(["init"]);
  await box.run(["apply", "-auto-approve"]);
  box.write({ "more.tf": 'resource "terraform_data" "b" {}\noutput "o" { value = 1 }' });
  for (const command of [
    "taint terraform_data.a",
    "untaint terraform_data.a",
    "refresh",
    "import terraform_data.b b",
    "state mv terraform_data.a terraform_data.c",
    "state rm terraform_data.b",
  ]) {
    server.refusals.set("POST", 413);
    const { code, stdout, stderr } = await box.run(command.split(" "));
    expect([command, code, existsSync(path.join(box.directory, "errored.tfstate"))]).toEqual([command, 1, false]);
    expect(stderr).toContain("HTTP error: 413");
    expect(stdout + stderr).not.toContain(password);
    server.refusals.clear();
    expect(await box.run(command.split(" "))).toMatchObject({ code: 0 });
  }
});

it("says how to finish a move whose source state cannot be saved", async () => {
  const box = sandbox({ "main.tf": resources, blocked: "" });
  await box.run(["apply", "-auto-approve"]);
  const move = "state mv -state-out=other.tfstate -backup=blocked/backup terraform_data.a terraform_data.a";
  const { code, stderr } = await box.run(move.split(" "));
  expect([code, stderr]).toEqual([1, expect.stringContaining("Objects are in both states")]);
  for (const file of ["terraform.tfstate", "other.tfstate"]) expect(box.read(file)).toContain(password);
});

it.each([
  { what: "writes an empty", before: "", after: "*\n" },
  { what: "keeps an edited", before: "copy-*\n", after: "copy-*\n" },
])("$what .gitignore of the copies", async ({ before, after }) => {
  const file = "terraform.tfstate.copies/.gitignore";
  const box = sandbox({ "main.tf": resources, [file]: before });
  await box.run(["apply", "-auto-approve"]);
  await box.run(["state", "rm", "terraform_data.a"]);
  expect(box.read(file)).toBe(after);
});
