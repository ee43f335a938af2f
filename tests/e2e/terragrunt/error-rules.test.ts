import { describe, expect, it } from "vitest";
import { sandbox } from "../../support/sandbox.js";

const ignoring = (pattern) =>
  `errors {\nignore "known" {\nignorable_errors = ["${pattern}"]\nsignals = { seen = true }\n}\n}`;
const failures = {
  plan: 'resource "terraform_data" "r" {\nlifecycle {\nprecondition {\ncondition = path.module == ""\nerror_message = "Expected trouble."\n}\n}\n}',
  apply: 'resource "terraform_data" "r" {\nprovisioner "local-exec" { command = "echo Expected trouble; exit 1" }\n}',
};
const units = (step, pattern) => ({
  ".git/HEAD": "",
  "first/main.tf": failures[step],
  "first/terragrunt.hcl": ignoring(pattern),
  "second/main.tf": 'output "done" { value = true }',
  "second/terragrunt.hcl": 'dependencies { paths = ["../first"] }',
});

describe("an ignore rule with -all", () => {
  it.each(["plan", "apply"])("lets the dependents of a failed %s run", async (step) => {
    const box = sandbox(units(step, "Expected trouble"));
    const { code, stdout, stderr } = await box.run(["apply", "-all", "-auto-approve", "-no-color"]);
    expect([code, stdout + stderr]).toEqual([0, expect.stringMatching(/Expected trouble.*Error is ignored/s)]);
    expect(box.read("first/error-signals.json")).toBe('{"seen":true}');
    expect((await box.run(["-chdir=second", "output", "done"])).stdout).toBe("true\n");
  });

  it("leaves other errors alone", async () => {
    const { code, stdout } = await sandbox(units("apply", "Other trouble")).run(["apply", "-all", "-auto-approve"]);
    expect([code, stdout]).toEqual([1, expect.stringContaining("skipped, because first did not finish")]);
  });
});

it.each([
  { pin: "1.1.0", options: "", code: 0, names: false },
  { pin: "0.67.16", options: "", code: 0, names: true },
  { pin: "0.67.16", options: "--terragrunt-no-destroy-dependencies-check", code: 0, names: false },
  { pin: "1.1.0", options: "--destroy-dependencies-check", code: 1, names: true },
  { pin: "1.1.0", options: "--destroy-dependencies-check --non-interactive", code: 0, names: true },
])("a destroy with the pin $pin and $options names dependents: $names", async ({ pin, options, code, names }) => {
  const box = sandbox({ ...units("apply", "unused"), ".terragrunt-version": pin });
  const result = await box.run(`-chdir=first destroy -auto-approve ${options}`.trim().split(" "));
  expect([result.code, /Detected dependent units.*second/s.test(result.stdout + result.stderr)]).toEqual([code, names]);
});
