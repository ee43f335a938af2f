// @module-tag long
import { writeFileSync } from "node:fs";
import { setTimeout } from "node:timers/promises";
import { attr, defineProvider, defineResource } from "@landform/provider-sdk";
import { describe, expect, it } from "vitest";
import { useOwnFolders } from "../../own-folder.js";
import { runInProcess } from "../../run-tofu.js";

useOwnFolders();

const block = (header: string, ...lines: readonly string[]) => `${[`${header} {`, ...lines, "}"].join("\n")}\n`;
const run = (name: string, ...lines: readonly string[]) => block(`run "${name}"`, `state_key = "${name}"`, ...lines);
const assert = (condition: string) => block("assert", `condition = ${condition}`, 'error_message = "No."');
const parallel = "test { parallel = true }\n";

/** Also tells how many objects were being created at once, and the regions that the provider was configured with. */
async function tested(source: string, options: readonly string[] = [], dialect = "terraform-1.15") {
  let [running, most] = [0, 0];
  const regions = new Set<unknown>();
  const job = defineResource({
    type: "slow_job",
    schema: { name: attr.string({ required: true }) },
    async create({ planned }) {
      most = Math.max(most, ++running);
      await setTimeout(30);
      running--;
      return planned;
    },
  });
  const provider = defineProvider({
    name: "slow",
    version: "1.0.0",
    schema: { region: attr.string({ optional: true }) },
    validate: ({ config }) => void regions.add(config.region),
    resources: [job],
  });
  writeFileSync(
    "main.tf",
    'variable "name" { default = "a" }\nresource "slow_job" "a" { name = var.name }\noutput "name" { value = slow_job.a.name }\n',
  );
  writeFileSync("a.tftest.hcl", source);
  const output = await runInProcess(["terraform", `-dialect=${dialect}`, "test", ...options], {}, [provider]);
  return { ...output, most, regions: [...regions] };
}

describe("parallel runs", () => {
  it.each([
    { name: "not asked for", source: run("a") + run("b"), most: 1 },
    { name: "by the file", source: parallel + run("a") + run("b") + run("c"), most: 3 },
    { name: "by the runs", source: run("a", "parallel = true") + run("b", "parallel = true") + run("c"), most: 2 },
    { name: "limited", source: parallel + run("a") + run("b") + run("c"), options: ["-run-parallelism=2"], most: 2 },
    { name: "around one that is not", source: parallel + run("a") + run("b", "parallel = false") + run("c"), most: 1 },
    { name: "with one state", source: `${parallel}run "a" {}\nrun "b" { state_key = "" }\n`, most: 1 },
    { name: "with a reference", source: parallel + run("a") + run("b", "variables { name = run.a.name }"), most: 1 },
    {
      name: "with a reference through the file",
      source: `${parallel}variables { other = run.a.name }\n${run("a")}${run("b", assert('var.other == "a"'))}`,
      most: 1,
    },
  ])("$name", async ({ source, options, most }) => {
    expect(await tested(source, options)).toMatchObject({ code: 0, stderr: "", most });
  });
});

describe.each(["terraform", "terraform-1.15"])("variables that the module does not declare (%s)", (dialect) => {
  it("can configure a provider", async () => {
    const source = `variables { region = "north" }\nprovider "slow" { region = var.region }\n${run("a")}`;
    expect(await tested(source, [], dialect)).toMatchObject({ code: 0, regions: ["north"] });
  });

  it("are read from the command line as expressions", async () => {
    expect(await tested(run("a", assert("var.sizes == [1]")), ["-var=sizes=[1]"], dialect)).toMatchObject({ code: 0 });
  });
});

describe("failures in the dialect terraform-1.15", () => {
  it("shows how the operands of an assertion differ, without secrets", async () => {
    const { stderr } = await tested(run("a", assert('[output.name, sensitive(upper("x"))] == ["a", 1]')));
    expect(stderr).toMatchInlineSnapshot(`
      "
      Error: Test assertion failed

        on a.tftest.hcl line 4, in run "a":
         4: condition = [output.name, sensitive(upper("x"))] == ["a", 1]
          ├────────────────
          │ Warning: LHS and RHS values are of different types
          │ Diff:
          │ --- actual
          │ +++ expected
          │   [
          │     "a",
          │ -   "(sensitive value)"
          │ +   1
          │   ]


      No.
      "
    `);
  });

  it("goes on after an expected failure that did not happen", async () => {
    const { stdout } = await tested(run("a", "expect_failures = [var.name]") + run("b"));
    expect(stdout).toContain("1 passed, 1 failed.");
  });

  it("refuses two definitions of a variable", async () => {
    const { stderr } = await tested('variable "v" {}\nvariables { v = 1 }\n');
    expect(stderr).toContain("The name v is taken by the variable at a.tftest.hcl:2,13-18.");
  });
});
