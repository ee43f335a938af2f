// @module-tag long
import { open } from "landform";
import { expect, it } from "vitest";
import { haveTerraform, sandbox } from "../../support/sandbox.js";

const config = (input: string) => ({
  "main.tf": `resource "terraform_data" "same" {\n  count = 2\n}\nresource "terraform_data" "edited" {\n  input = "${input}"\n}\n`,
});
const note = "Minimal refresh: 2 objects were not read, and may have drifted.";

async function edited() {
  const box = sandbox(config("old"));
  await box.run(["apply", "-auto-approve"], { dialect: "terraform" });
  box.write(config("new"));
  return { box, run: (...argv: string[]) => box.run([...argv, "-no-color"], { dialect: "terraform" }) };
}

it("says how many objects were not read, also as JSON and from the saved plan", async () => {
  const { run } = await edited();
  const { stdout } = await run("plan", "-minimal-refresh", "-out=saved");
  expect(stdout.match(/^.*(?=: Refreshing state)/gm)).toEqual(["terraform_data.edited"]);
  expect(stdout).toContain(`Plan: 0 to add, 1 to change, 0 to destroy.\n\n${note}\n`);
  expect((await run("show", "saved")).stdout).toContain(note);
  expect((await run("plan", "-minimal-refresh", "-json")).stdout).toContain('"unread_objects":2');
  expect((await run("apply", "saved")).stdout).toContain("0 added, 1 changed, 0 destroyed");
});

it.skipIf(!haveTerraform)("saves a plan that Terraform applies (needs terraform)", async () => {
  const { box, run } = await edited();
  await run("plan", "-minimal-refresh", "-out=saved");
  expect(box.terraform(["apply", "-no-color", "saved"]).stdout).toContain("0 added, 1 changed, 0 destroyed");
});

it.each([["plan", "-refresh=false"], ["plan", "-refresh-only"], ["refresh"]])(
  "is refused by %s %s",
  async (...argv) => {
    const { code, stderr } = await sandbox(config("old")).run([...argv, "-minimal-refresh", "-no-color"]);
    expect(stderr).toContain("Error: Incompatible refresh options");
    expect(code).toBe(1);
  },
);

it("is an option of the library", async () => {
  const project = await open({ directory: (await edited()).box.directory, dialect: "terraform" });
  const plan = await project.plan({ minimalRefresh: true });
  await project.close();
  expect(plan.unreadObjects).toBe(2);
  expect(plan.text()).toContain(note);
});
