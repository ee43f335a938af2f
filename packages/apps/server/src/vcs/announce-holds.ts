import type { Store } from "../database/database.js";
import { historyQueries } from "../runs/approved/history-queries.js";
import { objectionToDependentMerge } from "../runs/approved/missing-approval.js";
import { objectionToDestruction } from "../runs/auto-apply.js";
import { listRunTriggers } from "../store/run-triggers.js";
import { findRun, type Run } from "../store/runs.js";
import type { Workspace } from "../store/workspaces.js";
import type { WorkspaceResult } from "./workspace-results.js";

/**
 * Why the merge of a pull request would wait in a workspace that otherwise applies it by itself: the rule for unattended
 * applies, and `hold-destructive-plans`. `results` are those of all workspaces of the pull request.
 */
export async function holdsAfterMerge(
  store: Store,
  result: WorkspaceResult,
  results: readonly WorkspaceResult[],
): Promise<readonly string[]> {
  const { workspace, run, isOnlyDependent } = result;
  if (!run?.hasChanges || !(workspace.autoApply || (await standsInForAppliedTrigger(store, result, results))))
    return [];
  const objection = isOnlyDependent ? await objectionOfRule(store, workspace, run) : undefined;
  return [objection, objectionToDestruction(run, workspace)].filter((reason) => reason !== undefined);
}

/** Whether `standsInForTrigger` will hold for the workspace after the merge. */
async function standsInForAppliedTrigger(
  store: Store,
  { workspace, isOnlyDependent, upstreamIds = [] }: WorkspaceResult,
  results: readonly WorkspaceResult[],
): Promise<boolean> {
  if (!isOnlyDependent || !workspace.autoAppliesTriggered) return false;
  const applies = (id: string): boolean => results.some((each) => each.workspace.id === id && each.run?.hasChanges);
  const triggers = await listRunTriggers(store, "workspaceId", workspace.id);
  return triggers.some(({ sourceId }) => upstreamIds.includes(sourceId) && applies(sourceId));
}

async function objectionOfRule(store: Store, workspace: Workspace, run: Run): Promise<string | undefined> {
  // The rule needs an approval, and nobody has decided anything since one whose apply is still under way.
  if (!(await findRun(store, workspace.approvedRunId))?.endedAt) return undefined;
  const queries = historyQueries(store, workspace, run.id);
  const inputs = await queries.inputsOfRun(run);
  return inputs && objectionToDependentMerge({ workspace, run }, inputs, queries);
}
