// @module-tag long
import { describe, expect, it } from "vitest";
import { inProcessSandbox } from "../../support/in-process-sandbox.js";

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
    const box = inProcessSandbox(units(step, "Expected trouble"));
    const { code, stdout, stderr } = await box.run([
      "apply",
      "-all",
      "-auto-approve",
      "-no-color",
      "-report-file=r.csv",
    ]);
    expect(box.read("r.csv")).toMatch(/^first,.*,succeeded,error ignored,known,/m);
    expect([code, stdout + stderr]).toEqual([0, expect.stringMatching(/Expected trouble.*Error is ignored/s)]);
    expect(box.read("first/error-signals.json")).toBe('{"seen":true}');
    expect((await box.run(["-chdir=second", "output", "done"])).stdout).toBe("true\n");
  });

  it("leaves other errors alone", async () => {
    const { code, stdout } = await inProcessSandbox(units("apply", "Other trouble")).run([
      "apply",
      "-all",
      "-auto-approve",
    ]);
    expect([code, stdout]).toEqual([1, expect.stringContaining("skipped, because first did not finish")]);
  });
});

describe("a retry rule", () => {
  /** A shell command that fails `times` times, and counts its runs in the file `runs`. */
  const flaky = (times) => `echo >> $RUNS; test $(wc -l < $RUNS) -gt ${times} || { echo Rate ex''ceeded >&2; exit 1; }`;
  const retrying = (more = "") => `${more}
    errors {
      retry "throttle" {
        retryable_errors   = ["(?s).*Rate exceeded.*"]
        max_attempts       = 3
        sleep_interval_sec = 0
      }
    }`;
  const provisioned = (times, when = "create") => `
    resource "terraform_data" "r" {
      provisioner "local-exec" {
        when    = ${when}
        command = "${flaky(times)}"
      }
    }
    output "id" { value = terraform_data.r.id }`;
  function open(files) {
    const box = inProcessSandbox({
      "first/terragrunt.hcl": retrying(),
      "second/terragrunt.hcl": 'dependency "first" { config_path = "../first" }\ninputs = dependency.first.outputs',
      "second/main.tf": 'variable "id" {}\noutput "id" { value = var.id }',
      ...files,
    });
    const run = (line, input) => box.run(line.split(" "), { env: { RUNS: `${box.directory}/runs` }, input });
    return { box, run, runs: () => box.read("runs").length };
  }

  it("plans and applies a unit again under -all, and then its dependents", async () => {
    const { box, run, runs } = open({ "first/main.tf": provisioned(2) });
    const { code, stderr } = await run("apply -all -auto-approve -report-file=r.csv");
    expect([code, runs()], stderr).toEqual([0, 3]);
    expect(box.read("r.csv")).toMatch(/^first,.*,succeeded,retry succeeded,throttle,.*\nsecond,.*,succeeded,,/m);
    const id = async (unit) => (await run(`-chdir=${unit} output -raw id`)).stdout;
    expect(await id("second")).toBe(await id("first"));
  });

  it("repeats a destroy", async () => {
    const { run, runs } = open({ "first/main.tf": provisioned(1, "destroy") });
    await run("apply -all -auto-approve");
    expect([(await run("destroy -all -auto-approve")).code, runs()]).toEqual([0, 2]);
  });

  it("runs the error hooks between the attempts in one unit", async () => {
    const hook = `terraform {
      error_hook "count" {
        commands  = ["apply"]
        on_errors = ["Rate exceeded"]
        execute   = ["sh", "-c", "echo >> $RUNS; echo >> $RUNS"]
      }
    }`;
    const { run, runs } = open({ "first/main.tf": provisioned(3), "first/terragrunt.hcl": retrying(hook) });
    expect([(await run("-chdir=first apply -auto-approve")).code, runs()]).toEqual([0, 4]);
  });

  it("stops after its attempts", async () => {
    const { run, runs } = open({ "first/main.tf": provisioned(3) });
    const { code, stdout } = await run("apply -all -auto-approve");
    expect([code, runs(), stdout]).toEqual([1, 3, expect.stringContaining("skipped, because first did not finish")]);
  });

  it("asks again before it applies a new plan", async () => {
    const { run, runs } = open({ "first/main.tf": provisioned(1) });
    const { code, stdout } = await run("apply -all", "yes\nno\n");
    expect([code, runs(), stdout.match(/Do you want/g).length]).toEqual([1, 1, 2]);
  });

  it("does not replace a saved plan", async () => {
    const { run, runs } = open({ "first/main.tf": provisioned(1) });
    await run("plan -all -out=saved");
    const { code, stdout, stderr } = await run("apply -all saved");
    expect([code, runs(), stdout + stderr]).toEqual([1, 1, expect.stringContaining("Error rule is not supported")]);
  });

  it.each([
    ["before_hook", "plan -all"],
    ["after_hook", "-chdir=first plan"],
  ])("repeats a %s by what it has printed, in %s", async (type, line) => {
    const hook = `terraform {\n${type} "h" {\ncommands = ["plan"]\nexecute = ["sh", "-c", "${flaky(1)}"]\n}\n}`;
    const { run, runs } = open({ "first/main.tf": provisioned(0), "first/terragrunt.hcl": retrying(hook) });
    expect([(await run(line)).code, runs()]).toEqual([0, 2]);
  });
});

it.each([
  { pin: "1.1.0", options: "", code: 0, names: false },
  { pin: "0.67.16", options: "", code: 0, names: true },
  { pin: "0.67.16", options: "--terragrunt-no-destroy-dependencies-check", code: 0, names: false },
  { pin: "1.1.0", options: "--destroy-dependencies-check", code: 1, names: true },
  { pin: "1.1.0", options: "--destroy-dependencies-check --non-interactive", code: 0, names: true },
])("a destroy with the pin $pin and $options names dependents: $names", async ({ pin, options, code, names }) => {
  const box = inProcessSandbox({ ...units("apply", "unused"), ".terragrunt-version": pin });
  const result = await box.run(`-chdir=first destroy -auto-approve ${options}`.trim().split(" "));
  expect([result.code, /Detected dependent units.*second/s.test(result.stdout + result.stderr)]).toEqual([code, names]);
});
