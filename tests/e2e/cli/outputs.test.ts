// @module-tag long
import { expect, it } from "vitest";
import { sandbox } from "../../support/sandbox.js";

it.each([
  { flags: [], code: 0, says: "Warning: No outputs found" },
  { flags: ["-raw"], code: 0, says: "Warning: No outputs found" },
  { flags: ["-json"], code: 1, says: 'Error: Output "o" not found' },
])("output $flags of one where there are none", async ({ flags, code, says }) => {
  const result = await sandbox({ "main.tf": "" }).run(["output", "-no-color", ...flags, "o"]);
  expect(result.stdout + result.stderr).toContain(says);
  expect(result.code).toBe(code);
});

it("exits with 2 for a change of outputs alone, and prints only a primitive one raw", async () => {
  const box = sandbox({ "main.tf": "output list { value = [1] }\n" });
  for (const mode of [[], ["-refresh-only"]]) {
    expect((await box.run(["plan", "-detailed-exitcode", "-out=p", ...mode])).code).toBe(2);
  }
  expect((await box.run(["apply", "p"])).code).toBe(0);
  expect((await box.run(["plan", "-detailed-exitcode"])).code).toBe(0);
  const raw = await box.run(["output", "-raw", "list"]);
  expect(raw).toMatchObject({ code: 1, stdout: "" });
  expect(raw.stderr).toContain("Unsupported value for raw output");
});

it("says in providers that a folder of tests is not there", async () => {
  const box = sandbox({ "main.tf": "locals {}\n" });
  const { code, stdout } = await box.run(["providers", "-no-color", "-test-directory=x"]);
  expect(stdout).toContain("Requested test directory x does not exist.");
  expect(code).toBe(0);
});
