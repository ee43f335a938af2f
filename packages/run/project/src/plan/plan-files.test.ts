import { dialects } from "@landform/dialect";
import { describe, expect, it } from "vitest";
import { useOwnFolders } from "../../../../../tests/own-folder.js";
import { writeFiles } from "../../../../../tests/support/directories.mjs";
import { openProject } from "../open-project.js";
import { planProject } from "../run-operation.js";
import { StateSession } from "../state/state-session.js";
import { discardSavedPlan } from "./discard-plan.js";
import { openPlanFile, writeProjectPlan } from "./plan-files.js";

useOwnFolders();

const dialect = dialects.terraform;
const rule = (name, value) => `lifecycle "terraform_data.${name}" {\n prevent_destroy = ${value}\n}\n`;

/** Save the first plan of the root `infra` as `infra/saved`. */
async function save(files = {}, metadata = {}) {
  writeFiles(".", { "infra/main.tf": 'resource "terraform_data" "a" {}', ...files });
  const { value: project } = await openProject({ dialect, directory: "infra" });
  const { value: session } = await StateSession.open(project, {});
  const { value: plan } = await planProject(project, session, { variables: new Map() });
  await session.close();
  expect(
    await writeProjectPlan(project, { ...plan, metadata: { ...plan.metadata, ...metadata } }, "infra/saved"),
  ).toEqual([]);
}

async function refusals(options = {}) {
  const opened = await openPlanFile("infra/saved", { dialect, directory: "infra", toApply: true, ...options });
  const errors = opened.diagnostics.filter(({ severity }) => severity === "error");
  expect(opened.value === undefined).toBe(errors.length > 0);
  return errors.map(({ summary }) => summary);
}

describe("a saved plan is not applied", () => {
  it("once a lifecycle rule has been added or edited", async () => {
    await save({ "infra/landform.hcl": rule("a", false) });
    for (const rules of [rule("a", false) + rule("*", true), rule("a", true)]) {
      writeFiles(".", { "infra/landform.hcl": rules });
      expect(await refusals()).toEqual(["Saved plan ignores the lifecycle rules"]);
    }
    writeFiles(".", { "infra/landform.hcl": `# Only a comment is new.\n${rule("a", false)}` });
    expect(await refusals()).toEqual([]);
  });

  it("for other reasons than a new takes, which changes no result", async () => {
    await save({ "infra/landform.hcl": rule("a", false) });
    const withTakes = `${rule("a", 'false\n takes = "1m"')}lifecycle "terraform_data.*" {\n takes = "9m"\n}\n`;
    writeFiles(".", { "infra/landform.hcl": withTakes });
    expect(await refusals()).toEqual([]);
  });

  it("in another directory, where its first state would go astray", async () => {
    await save({ "other/main.tf": "" });
    expect(await refusals({ directory: "other" })).toEqual(["Plan is for another directory"]);
  });

  it("without the other roots that it needs", async () => {
    await save({}, { rootRecord: { needsOtherRoots: true } });
    expect(await refusals()).toEqual(["Saved plan cannot be applied alone"]);
    expect(await refusals({ withOtherRoots: true })).toEqual([]);
  });

  it("after a later run was to save its own in that file", async () => {
    await save();
    expect(await discardSavedPlan("infra/saved")).toEqual([]);
    expect(await refusals()).toEqual(['Failed to load "infra/saved" as a plan file']);
  });
});
