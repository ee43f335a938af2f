import type { Diagnostic } from "@landform/diagnostics";
import { commandFor } from "@landform/dialect";
import type { Plan } from "@landform/plan";
import { landformSwitch } from "../landform-switch.js";
import { repeatedCreates } from "../plan/repeated-creates.js";
import type { Project } from "../project.js";
import { settlingSteps } from "../state/journal/unknown-creates.js";
import type { StateSession } from "../state/state-session.js";

/** An error if the plan creates an object that an interrupted run may have created. With `exact`, the warning of the recovery suffices. */
export async function guardUnknownCreates(
  plan: Plan,
  session: StateSession,
  project: Project,
): Promise<readonly Diagnostic[]> {
  const repeated = repeatedCreates(plan, session.unknownCreates, project.root);
  if (repeated.length === 0 || plan.exact === true || (await landformSwitch(project, "exact")) === true) return [];
  const list = repeated.map(({ address }) => `  - ${address}`).join("\n");
  const parts = [
    `An interrupted apply may have created these objects, and this plan would create them a second time:\n${list}`,
    "No infrastructure was changed. Check whether each object exists, run the command below that fits, and then plan and apply again.",
    ...settlingSteps(repeated, project),
  ];
  const extra = {
    kind: "repeatedCreates",
    command: `${commandFor(project.dialect.target)} state recover`,
    canAdopt: repeated.some(({ kind }) => kind === "adoptable"),
  } as const;
  return [{ severity: "error", summary: "Objects may already exist", detail: parts.join("\n\n"), extra }];
}
