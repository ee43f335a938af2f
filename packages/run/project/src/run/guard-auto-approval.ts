import type { Diagnostic } from "@landform/diagnostics";
import type { PlanToReview } from "./review-plan.js";

/** The errors that keep the plan of a Stack's deployment from being applied without a review. */
export async function guardAutoApproval({ project, plan }: PlanToReview): Promise<readonly Diagnostic[]> {
  const { deployment, root } = project;
  if (deployment === undefined || deployment.checks.length === 0) return [];
  const { failedApprovalChecks } = await import("./approval-checks.js");
  return failedApprovalChecks(deployment, plan, root.module.moduleCalls.keys());
}
