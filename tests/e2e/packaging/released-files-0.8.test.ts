// @module-tag long
import { readdirSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { haveTerraform } from "../../support/sandbox.js";
import { clockAt, copyOf, membersOfComparison } from "./stored-copy.js";

it("keeps the first of a released series of copies beyond the five newest, and restores it", async () => {
  const { run, read, directory } = copyOf("copy-series", clockAt("2027-01-04T00:00:00Z"));
  const ids = () => JSON.parse(read("terraform.tfstate")).resources.map(({ instances }) => instances[0].attributes.id);
  const before = ids();

  await run("state rm terraform_data.g");
  const heads = readdirSync(path.join(directory, "terraform.tfstate.copies")).filter((name) => name.endsWith("-head"));
  expect(heads.map((name) => name.split("-")[1]).sort()).toEqual(["1", "3", "4", "5", "6", "7"]);
  expect(await run("state recover -restore=1-5ef7c6")).not.toContain("Warning");
  expect(ids()).toEqual(before);
  await run("plan -detailed-exitcode");
});

// The database is replaced only because its region is unknown in the plan. By default the apply keeps it.
it.each([
  ["default.plan", true, "0 added, 1 changed, 0 destroyed"],
  ["exact.plan", false, "1 added, 1 changed, 1 destroyed"],
])("applies the released %s as it was saved, although exact is now %s", async (plan, isExact, counts) => {
  const { run, write } = copyOf("exact");
  write({ "landform.hcl": `exact = ${isExact}` });
  expect(await run(`apply ${plan}`)).toContain(counts);
});

it("gives a downloaded module its usual path in released plans", async () => {
  const { run: runIn, git, directory } = copyOf("usual-paths");
  const redirect = {
    GIT_CONFIG_COUNT: "1",
    GIT_CONFIG_KEY_0: `url.${path.join(directory, "module.bundle")}.insteadOf`,
    GIT_CONFIG_VALUE_0: "https://git.example.test/module.git",
  };
  const run = (line) => runIn(`-chdir=repo ${line}`, 0, redirect);
  git("-C repo init -q");
  await run("init -all");
  await run("plan -all -detailed-exitcode");
  await run(`-root=@prod apply ${path.join(directory, "prod.plan")}`);
  await run(`apply -all ${path.join(directory, "all.plan")}`);
  for (const name of ["dev", "prod"])
    expect(await run(`-root=@${name} output -raw disk`)).toBe(".terraform/modules/db:2");
  await run("plan -all -var size=2 -detailed-exitcode");
});

it("applies a released plan of a stage that reads dev's network, and lists the stage", async () => {
  const { run } = copyOf("network-stage");
  expect(await run("workspace list -all -root=@pr-*")).toMatch(/^app@pr-12\tpr-12$/m);
  await run("apply -all stage.plan");
  expect(await run("-root=app@pr-12 output -raw topic")).toBe("pr-12:dev:2");
});

it.skipIf(!haveTerraform)("keeps the members of compare -json (needs terraform)", async () => {
  const { run, read, git, directory } = copyOf("compare");
  git("init -q");
  const [report] = (await run(`compare -json -all -with=${path.join(directory, "wrapper")}`, 1)).split("\n");
  expect(JSON.parse(report)).toMatchObject(membersOfComparison(read("report.json")));
});
