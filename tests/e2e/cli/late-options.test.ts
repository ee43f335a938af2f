import { afterAll, beforeAll, expect, it } from "vitest";
import { inProcessSandbox } from "../../support/in-process-sandbox.js";

const box = inProcessSandbox(
  { "main.tf": 'variable "v" { default = 1 }\nresource "terraform_data" "a" {}\noutput "o" { value = 1 }\n' },
  afterAll,
);
const run = (line: string) => box.run(line.split(" "), { env: { NO_COLOR: "1" } });

beforeAll(() => run("apply -auto-approve"));

it.each([
  ["apply saved -auto-approve", 1, "Error: Too many command line arguments"],
  ["output o -json", 1, "Error: Unexpected argument"],
  ["state rm terraform_data.a -dry-run", 1, "Error: Failed to parse command-line flags"],
  ["state list terraform_data.a -id=x", 1, "Error: Failed to parse command-line flags"],
  ["state mv terraform_data.a terraform_data.b -dry-run", 1, "Exactly two arguments expected"],
  ["fmt . -check", 2, "No file or directory at -check"],
  ["why terraform_data.a -refresh=false", 1, "Error: Failed to parse command-line flags"],
  ["why -json terraform_data.a -var=v=hunter2", 1, "Error: Failed to parse command-line flags"],
  ["why -all terraform_data.a -refresh=false", 1, "Error: Failed to parse command-line flags"],
  ["drift terraform_data.a -write", 1, "Error: Failed to parse command-line flags"],
  ["adopt terraform_data -write", 1, "Error: Failed to parse command-line flags"],
  ["upgrade aws -write", 1, "Error: Failed to parse command-line flags"],
])("says to put options first in %s", async (line, exitCode, error) => {
  const { code, stderr } = await run(line);
  expect([code, stderr]).toEqual([exitCode, expect.stringContaining(error)]);
  expect(stderr.match(/Put options first: \S+/g)).toEqual([`Put options first: ${/ (-[\w-]+)\S*$/.exec(line)?.[1]}`]);
  expect(stderr).not.toMatch(/hunter2|Variable name required/);
  expect((await run("state list")).stdout).toBe("terraform_data.a\n");
});

it.each([
  ["why -var v=2 -refresh=false terraform_data.a", 0],
  ["state show terraform_data.a -no-color -show-sensitive", 0],
  ["state list terraform_data.a -all", 0],
  ["plan -var missing=2 -refresh=false", 1],
  ["state show -- terraform_data.a -x", 1],
])("gives no such advice for %s", async (line, exitCode) => {
  const { code, stderr } = await run(line);
  expect([code, stderr]).toEqual([exitCode, expect.not.stringContaining("Put options first")]);
});

it("formats nothing if -check follows a directory", async () => {
  box.write({ "loose/a.tfvars": "a  =  1\n" });
  expect(await run("fmt loose -check")).toMatchObject({ code: 2, stdout: "" });
  expect(await run("fmt -check loose")).toMatchObject({ code: 3, stdout: expect.stringContaining("a.tfvars") });
});
