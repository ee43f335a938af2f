import { expect, it } from "vitest";
import { inFolder } from "../../conformance/project-steps.js";
import { runInProcess } from "../../run-tofu.js";

const run = (command: string) => runInProcess(command.split(" "), {});
const wrong = 'run "a" { wrong = 1 }';
const withModule = 'run "a" {\nmodule { source = "./m" }\n}';

it.each([
  ["terraform init", wrong, 1, `1: ${wrong}`],
  ["tofu get", wrong, 1, `1: ${wrong}`],
  ["terraform-1.15 init", 'override_resource {\ntarget = a.b\nvalues = { id = upper("a") }\n}', 0, "successfully"],
  ["tofu providers", 'provider "random" {}', 0, "test.a\n    └── provider[registry.opentofu.org/hashicorp/random]"],
  ["terraform providers lock -fs-mirror=m", withModule, 0, "is up to date"],
  ["terraform-1.15 providers lock -fs-mirror=m", withModule, 1, "hashicorp/absent"],
  ["terraform state push a.tftest.hcl", wrong, 1, 'Error reading source state "a.tftest.hcl": 2 problems:'],
])("%s with the test file %j", async (command, test, want, text) => {
  const files = { "main.tf": "", "a.tftest.hcl": test, "m/main.tf": 'resource "absent_a" "a" {}' };
  const { code, stdout, stderr } = await inFolder(files, () => run(command));
  expect({ code, output: stdout + stderr }).toEqual({ code: want, output: expect.stringContaining(text) });
});

it("shows configuration warnings after the work", () =>
  inFolder({ "main.tf": 'resource "terraform_data" "a" {\nlifecycle { ignore_changes = ["input"] }\n}' }, async () => {
    expect((await run("terraform init -backend-config=a=b")).stdout).toMatch(
      /is built in.*Missing backend.*Quoted references.*successfully/s,
    );
    await run("terraform plan -out=p");
    expect((await run("terraform apply p")).stdout).toMatch(/Creation complete.*Quoted references.*Apply complete/s);
  }));
