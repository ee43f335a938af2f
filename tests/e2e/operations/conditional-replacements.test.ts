// @module-tag long
import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { open } from "landform";
import { expect, it, onTestFinished } from "vitest";
import { readArchive, writeArchive } from "../../../packages/run/plan/src/file/archive.js";
import { sandbox } from "../../support/sandbox.js";

const configuration = `
  variable "owner" { default = "a" }
  resource "terraform_data" "site" { input = { zone = "north", owner = var.owner } }
  resource "terraform_data" "disk" { triggers_replace = terraform_data.site.output.zone }`;

/** A disk whose zone becomes unknown with the next plan, which is saved as `saved`. */
async function planned(files = {}) {
  const box = sandbox({ ...files, "main.tf": configuration });
  const run = async (...argv) => {
    const { code, stdout, stderr } = await box.run(argv, { env: { NO_COLOR: "1" } });
    expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
    return stdout;
  };
  await run("apply", "-auto-approve");
  return { box, run, text: await run("plan", "-no-color", "-var=owner=b", "-out=saved") };
}

async function editConditions(box, content) {
  const file = path.join(box.directory, "saved");
  const entries = new Map(await readArchive(readFileSync(file)));
  if (content === undefined) entries.delete("landform-conditions.json");
  else entries.set("landform-conditions.json", Buffer.from(content));
  const listed = [...entries].map(([name, content]) => ({ name, content }));
  writeFileSync(file, await writeArchive(listed, new Date()));
}

const condition = "only if triggers_replace changes";
const replaced = "Resources: 1 added, 1 changed, 1 destroyed.\n";

it("shows the condition in every view but the JSON, and keeps the object", async () => {
  const { run, text } = await planned();
  expect(text).toContain(`# terraform_data.disk must be replaced\n  # (${condition})\n`);
  expect(text).toContain("Plan: 1 to add, 1 to change, 1 to destroy.");
  for (const view of ["-summary", "-markdown", "-html"]) expect(await run("show", view, "saved")).toContain(condition);
  expect(await run("show", "-json", "saved")).not.toMatch(/only if|onditional/);
  const applied = await run("apply", "-no-color", "saved");
  expect(applied).toContain("terraform_data.disk: Kept: no replacement is needed\n");
  expect(applied).toContain("0 added, 1 changed, 0 destroyed.\n1 planned replacement was not needed.\n");

  const log = await run("apply", "-auto-approve", "-json", "-var=owner=c");
  const lines = log
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));
  expect(lines.find(({ type }) => type === "apply_decision").hook).toMatchObject({
    resource: { addr: "terraform_data.disk" },
    planned: "replace",
    outcome: "keep",
  });
  expect(lines.findLast(({ type }) => type === "change_summary")).toMatchObject({
    "@message": "Apply complete! Resources: 0 added, 1 changed, 0 destroyed.",
    changes: { replacements_avoided: 1 },
  });
});

it("replaces the object if landform.hcl says so", async () => {
  const { run, text } = await planned({ "landform.hcl": "conditional_replacements = false\n" });
  expect(text).not.toContain("only if");
  expect(await run("apply", "-no-color", "saved")).toContain(replaced);
});

it("refuses conditions of a later version, and applies a plan without any as it shows", async () => {
  const { box, run } = await planned();
  await editConditions(box, '{"version":2}');
  expect(await box.run(["apply", "saved"])).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/later\s+version/),
  });
  await editConditions(box, undefined);
  expect(await run("apply", "-no-color", "saved")).toContain(replaced);
});

it.for([
  ["", 0],
  ["conditional_replacements = false", 1],
  ["exact = true", 1],
])("follows a landform.hcl in memory with %j", async ([settings, destroy]) => {
  const project = await open({ files: { "main.tf": configuration, "landform.hcl": settings } });
  onTestFinished(() => project.close());
  await project.apply();
  expect((await project.apply({ variables: { owner: "b" } })).summary).toMatchObject({ change: 1, destroy });
});
