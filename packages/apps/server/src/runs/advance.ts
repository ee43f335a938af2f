import type { Transaction } from "../database/database.js";
import { memberOfRun } from "../store/run-groups.js";
import { renewInputs } from "./approved/choose-inputs.js";
import { RunChange } from "./change-run.js";
import { chosenWorkers } from "./chosen-workers.js";
import { isWithTokenWorker } from "./claim.js";
import { recordDrift } from "./drift.js";
import { recordInputs } from "./inputs/record-inputs.js";
import { recoverRun } from "./interrupted-apply.js";

/** What a run's workflow does next. */
export type NextStep =
  { readonly kind: "wait" | "end" } | { readonly kind: "job"; readonly isUrgent: boolean; readonly poolId?: string };

/** Move a run as far as it goes without a job or a person. Repeating the call is harmless. */
export async function advanceRun(transaction: Transaction, runId: string, workflowId: string): Promise<NextStep> {
  const change = await RunChange.begin(transaction, runId);
  if (change === undefined) return { kind: "end" };
  const { status, kind, endedAt } = change.run;
  if (endedAt !== null || status === "planned_and_saved" || change.run.workflowId !== workflowId)
    return { kind: "end" };
  if (status === "planned" || (await isWithTokenWorker(change))) return { kind: "wait" };
  if (status === "pending" && (await memberOfRun(transaction, runId))?.pausedRunId === runId) return { kind: "wait" };
  const { pool, refusal } = await chosenWorkers(transaction, change.workspace);
  if (status === "pending" || status === "confirmed") {
    const needsLock = kind === "apply" || status === "confirmed";
    if (needsLock && !(await change.takeLock())) return { kind: "wait" };
    if (status === "pending") {
      await renewInputs(change);
      await recordInputs(change);
    }
    await change.moveTo(status === "pending" ? "plan_queued" : "apply_queued");
    if (pool?.workerCount === 0) await change.log(`Waiting for a worker of the pool ${pool.name}. None is running.\n`);
  }
  if (refusal === undefined) return { kind: "job", isUrgent: kind !== "drift", ...(pool && { poolId: pool.id }) };
  await recoverRun(change);
  await change.fail(refusal.summary, refusal.detail);
  if (kind === "drift") await recordDrift(change, undefined);
  return { kind: "end" };
}
