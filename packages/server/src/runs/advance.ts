import type { Transaction } from "../database/database.js";
import { RunChange } from "./change-run.js";

/** What a run's workflow does next. */
export type NextStep = { readonly kind: "wait" | "end" } | { readonly kind: "job"; readonly isUrgent: boolean };

/** Move a run as far as it goes without a job or a person. Repeating the call is harmless. */
export async function advanceRun(transaction: Transaction, runId: string, workflowId: string): Promise<NextStep> {
  const change = await RunChange.begin(transaction, runId);
  if (change === undefined) return { kind: "end" };
  const { status, kind, endedAt } = change.run;
  if (endedAt !== null || status === "planned_and_saved" || change.run.workflowId !== workflowId)
    return { kind: "end" };
  if (status === "planned") return { kind: "wait" };
  if (status === "pending" || status === "confirmed") {
    const needsLock = kind === "apply" || status === "confirmed";
    if (needsLock && !(await change.takeLock())) return { kind: "wait" };
    await change.moveTo(status === "pending" ? "plan_queued" : "apply_queued");
  }
  return { kind: "job", isUrgent: kind !== "drift" };
}
