import type { Diagnostic, SourceRange } from "@landform/diagnostics";
import { isApplyable } from "@landform/plan";
import type { PlanToReview } from "./review-plan.js";

/**
 * The errors that keep the plan of a Stack's deployment from being applied without a review. `diagnostics` are those of
 * planning, whose warnings a check can ask about.
 */
export async function guardAutoApproval(
  { project, plan }: PlanToReview,
  diagnostics: readonly Diagnostic[],
): Promise<readonly Diagnostic[]> {
  const { deployment, root } = project;
  if (deployment === undefined || !isApplyable(plan)) return [];
  if (deployment.manualStart !== undefined) return [manualStartError(deployment.name, deployment.manualStart)];
  if (deployment.checks.length === 0) return [];
  const { failedApprovalChecks } = await import("./approval-checks.js");
  const warnings = diagnostics.filter(({ severity }) => severity === "warning");
  return failedApprovalChecks(deployment, { plan, warnings, components: [...root.module.moduleCalls.keys()] });
}

function manualStartError(name: string, subject: SourceRange): Diagnostic {
  const cause = `The group of deployment.${name} has eager_plan = "off", so it is never applied automatically.`;
  const advice =
    "Nothing was applied. Apply it with a prompt, or save its plan and apply the file. To apply only the other roots, leave it out with -root='!ROOT'.";
  return { severity: "error", summary: "Deployment needs a manual start", detail: `${cause}\n\n${advice}`, subject };
}
