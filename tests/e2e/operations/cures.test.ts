// @module-tag long
import { describe, expect, it } from "vitest";
import { haveTerraform, type Sandbox, sandbox } from "../../support/sandbox.js";

const call = (name: string) => `module "${name}" { source = "./keys" }\n`;
const other = 'resource "terraform_data" "other" {}\noutput "address" { value = 1 }\n';

async function applied(): Promise<Sandbox> {
  const box = sandbox({
    "main.tf": call("keys") + other,
    "keys/main.tf":
      'provider "terraform" { alias = "own" }\nresource "terraform_data" "key" {\ncount = 2\nprovider = terraform.own\n}',
  });
  await box.run(["init"]);
  await box.run(["apply", "-auto-approve"]);
  return box;
}

/** The arguments of the suggested command that starts with `start`. */
function suggested(text: string, start: string): string[] {
  const line = text.split("\n").find((each) => each.startsWith(`  landform ${start}`)) ?? "";
  return line.trim().split(" ").slice(1);
}

const ids = (box: Sandbox): string[] =>
  JSON.parse(box.read("terraform.tfstate")).resources.flatMap(({ instances }) =>
    instances.map(({ attributes }) => attributes.id),
  );

async function expectEmptyPlan(box: Sandbox): Promise<void> {
  expect((await box.run(["plan", "-detailed-exitcode"])).code).toBe(0);
  if (!haveTerraform) return;
  box.terraform(["init"]);
  expect(box.terraform(["plan", "-detailed-exitcode"]).code).toBe(0);
}

describe("a module with its own provider block", () => {
  it("keeps its objects after a rename, with the moved block of the error", async () => {
    const box = await applied();
    const before = ids(box);
    box.write({ "main.tf": call("signing") + other });
    await box.run(["init"]);
    const { stderr } = await box.run(["moves", "-no-color"]);
    expect(stderr.match(/^Error: .*/gm)).toEqual(["Error: Provider configuration not present"]);
    box.write({ "moved.tf": /^ {2}moved \{[^}]*\}/m.exec(stderr)?.[0] ?? "" });
    await box.run(["apply", "-auto-approve"]);
    expect(ids(box)).toEqual(before);
    await expectEmptyPlan(box);
  });

  it.each(["destroy", "state rm"])("can be removed with the %s of the error", async (command) => {
    const box = await applied();
    const [kept] = ids(box);
    box.write({ "main.tf": other });
    const argv = suggested((await box.run(["plan", "-no-color"])).stderr, command);
    if (command === "destroy") box.write({ "main.tf": call("keys") + other });
    expect((await box.run(argv, { input: "yes\n" })).code).toBe(0);
    box.write({ "main.tf": other });
    expect(ids(box)).toEqual([kept]);
    await expectEmptyPlan(box);
  });
});

it("a misplaced or misspelt name gets a suggestion", async () => {
  const box = await applied();
  for (const [command, want] of [
    ["destroy module.keys", "\n  landform destroy -target=module.keys\n"],
    ["destroy terraform_data.a[0] -auto-approve", "\n  landform destroy -target='terraform_data.a[0]'\n"],
    ["apply terraform_data.other", "\n  landform apply -target=terraform_data.other\n"],
    ["destroy prod.tfplan", "A saved plan already says what to do"],
    ["import terraform_data.othr id", "Did you mean terraform_data.other?"],
    ["output adress", '"address"?'],
    ["state show terraform_data.othr", "terraform_data.other?"],
    ["taint module.keys.terraform_data.key", "module.keys.terraform_data.key[1]?"],
  ]) {
    const { code, stderr } = await box.run(command.split(" "), { env: { TF_CLI_ARGS: "-no-color" } });
    expect({ code, stderr }).toEqual({ code: 1, stderr: expect.stringContaining(want) });
  }
});
