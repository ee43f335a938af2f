import { abridge, escapeLine } from "@landform/diagnostics";
import { ownNameOf } from "@landform/dialect";
import type { Plan } from "@landform/plan";
import type { PlanReviewer, Project } from "@landform/project";
import type { CommandContext } from "../command.js";
import { stateOwner } from "../state-owner.js";
import { ask, type Question } from "../views/prompt.js";
import type { ViewContext } from "../views/view-context.js";

const noAnswer =
  "The input ended without an answer, so nothing was applied. In a script, apply a saved plan or pass -auto-approve.";

export const laterRounds = "The deferred changes will be planned afterwards, and you will be asked again.";

/** The lines of a prompt about objects that an interrupted apply may have created. Empty if there are none. */
export function repeatedCreatesRisk(addresses: readonly string[]): string {
  if (addresses.length === 0) return "";
  const lines = abridge(addresses, 20).map((address) => `  - ${escapeLine(address)}`);
  return [
    "These objects may already exist, because an interrupted apply was creating them:",
    ...lines,
    "If you approve, any that does exist is created a second time.",
  ].join("\n");
}

/** The reviewer that asks the user, and approves only for the answer `yes`. */
export function approvalPrompt(context: CommandContext, signal: AbortSignal): PlanReviewer {
  return async ({ project, plan }) => {
    const { query, description } = approvalQuestion(context, project, plan);
    const owner = await stateOwner(context, project);
    const lines = [
      owner,
      repeatedCreatesRisk(plan.metadata.repeatedCreates ?? []),
      plan.metadata.isRound && laterRounds,
      description,
    ].filter(Boolean);
    const answer = await ask({ query, description: lines.join("\n") }, context, signal);
    if (answer === undefined) {
      const reason = signal.aborted ? "interrupted" : "EOF";
      const detail = signal.aborted ? "" : noAnswer;
      return [{ severity: "error", summary: `error asking for approval: ${reason}`, detail }];
    }
    if (answer !== "yes") context.terminal.out(`${plan.mode === "destroy" ? "Destroy" : "Apply"} cancelled.\n`);
    return answer === "yes";
  };
}

export function approvalQuestion(
  { dialect }: ViewContext,
  { workspace }: Pick<Project, "workspace">,
  plan: Pick<Plan, "mode" | "invoke">,
): Question {
  const where = workspace === "default" ? "" : ` in workspace "${workspace}"`;
  if (plan.invoke !== undefined) {
    return {
      query: "Would you like to invoke the specified actions?",
      description: "The actions above will run, and cannot be undone.\nOnly 'yes' will be accepted to confirm.",
    };
  }
  switch (plan.mode) {
    case "destroy":
      return {
        query: `Do you really want to destroy all resources${where}?`,
        description:
          "Every object listed above will be destroyed, and cannot be brought back.\nOnly 'yes' will be accepted to confirm.",
      };
    case "refresh-only":
      return {
        query: `Would you like to update the ${ownNameOf(dialect)} state${where} to reflect these detected changes?`,
        description:
          "The changes above will be recorded in the state. No object will be touched.\nOnly 'yes' will be accepted to confirm.",
      };
    case "normal":
      return {
        query: `Do you want to perform these actions${where}?`,
        description: `${dialect.productName} will perform the actions described above.\nOnly 'yes' will be accepted to approve.`,
      };
  }
}
