// @module-tag long
import { expect, it } from "vitest";
import { parse } from "yaml";
import { codeBlocks, read } from "../../manual/repository.js";
import { inProcessSandbox } from "../../support/in-process-sandbox.js";

const skill = "skills/landform/SKILL.md";

it("has a skill's front matter, and at most 600 words", () => {
  const text = read(skill);
  const { name, description, ...others } = parse(/^---\n(.*?)\n---\n/s.exec(text)?.[1] ?? "");
  expect([name, others]).toEqual(["landform", {}]);
  expect(description).toMatch(/^.{1,1024}$/);
  expect(text.trim().split(/\s+/).length).toBeLessThanOrEqual(600);
});

const network = (cidr: string) => `resource "terraform_data" "vpc" { input = "${cidr}" }
output "cidr" { value = terraform_data.vpc.input }
`;
const app = (disk: string) => `data "terraform_remote_state" "network" {
  backend = "local"
  config  = { path = "../network/terraform.tfstate" }
}
resource "terraform_data" "server" { triggers_replace = data.terraform_remote_state.network.outputs.cidr }
resource "terraform_data" "${disk}" { input = "small" }
`;

/** What each of the skill's commands prints, in their order. */
const outputs = [
  /Initialized 2 roots/,
  /Validated 2 roots/,
  /2 plans: 2 to add, 1 to change, 2 to destroy/,
  /"resource_changes"/,
  /network\/main\.tf:1/,
  /app:terraform_data\.server/,
  /^network:terraform_data\.vpc\b/m,
  /^app:terraform_data\.disk\t\S+\n$/,
  /"10\.0\.0\.0\/16"/,
  /to += terraform_data\.volume/,
  /moved\.tf/,
  /2 plans: 1 to add, 1 to change, 1 to destroy/,
];

/** The arguments of a command line, which may have single quotes. */
function argumentsOf(line: string): string[] {
  const [program, ...words] = line.match(/(?:[^\s']|'[^']*')+/g) ?? [];
  expect(program).toBe("landform");
  return words.map((word) => word.replaceAll("'", ""));
}

it("has commands that work in read-only mode, and change no state", async () => {
  const box = inProcessSandbox({
    ".git/HEAD": "",
    "network/main.tf": network("10.0.0.0/16"),
    "app/main.tf": app("disk"),
  });
  const apply = ["apply", "-all", "-auto-approve"];
  expect((await box.run(apply)).code).toBe(0);
  box.write({ "network/main.tf": network("10.1.0.0/16"), "app/main.tf": app("volume") });
  const states = () => ["network", "app"].map((root) => box.read(`${root}/terraform.tfstate`));
  const before = states();
  const [setting, ...commands] = codeBlocks(skill, "sh").flatMap((block) => block.trim().split("\n"));
  expect([setting, commands.length]).toEqual(["export LANDFORM_READ_ONLY=1", outputs.length]);
  const env = { LANDFORM_READ_ONLY: "1", NO_COLOR: "1" };
  for (const [at, command] of commands.entries()) {
    const result = await box.run(argumentsOf(command), { env });
    expect
      .soft(result, command)
      .toEqual({ code: 0, stdout: expect.stringMatching(outputs[at]), stderr: expect.any(String) });
  }
  expect((await box.run(apply, { env })).stderr).toContain("Not allowed in read-only mode");
  expect(states()).toEqual(before);
});
