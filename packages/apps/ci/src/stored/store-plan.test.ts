import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { open } from "landform";
import { expect, it, onTestFinished } from "vitest";
import { storePlan } from "./store-plan.js";

const password = "correct-horse-battery";
const configuration = (size, login) => `variable "password" {}
resource "terraform_data" "server" { input = { size = "${size}", login = ${login} } }`;

/** Each call is a run of one workspace, and returns what its pull request would show. */
function workspace() {
  const directory = mkdtempSync(path.join(tmpdir(), "landform-review-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  return async (text, secretVariables, action = "plan") => {
    writeFileSync(path.join(directory, "main.tf"), text);
    const secrets = secretVariables.length > 0 ? [password] : [];
    const project = await open({ directory, secrets, secretVariables });
    const plan = await project.plan({ variables: { password } });
    const review = await storePlan(plan, secrets, plan.redactedJsonText({ secrets }));
    if (action === "apply") await project.apply(plan);
    await project.close();
    const [{ change } = {}] = JSON.parse(review.plan.document).resource_changes;
    return { old: change?.before?.input, hidden: change?.before_sensitive?.input, notes: review.plan.notes };
  };
}

it("hides what was derived from a variable before it became sensitive, and says so", async () => {
  const run = workspace();
  await run(configuration("large", "strrev(var.password)"), [], "apply");
  const { old, notes } = await run(configuration("small", '"nobody"'), ["password"]);
  expect(old).toEqual({ login: "(hidden)", size: "(hidden)" });
  expect(notes).toEqual([expect.stringContaining("Old values are hidden")]);
});

it("shows the other old values again after an apply that knows of the variable", async () => {
  const run = workspace();
  await run(configuration("large", "strrev(var.password)"), [], "apply");
  await run(configuration("large", "strrev(var.password)"), ["password"], "apply");
  const { hidden, notes } = await run(configuration("small", '"nobody"'), ["password"]);
  expect(hidden).toEqual({ login: true });
  expect(notes).toEqual([expect.stringContaining("the secret in var.password")]);
});
