import { may } from "../../security/access.js";
import { setTrust } from "../../store/configurations.js";
import { hasProgress } from "../../store/run-progress.js";
import { findRun } from "../../store/runs.js";
import { findAuthor } from "../../store/tokens.js";
import type { RunChange } from "../change-run.js";
import { isWhole } from "../status.js";
import { objectionToUpload } from "./missing-approval.js";
import { areSameInputs, inputsOfRun, standingInputs } from "./standing-inputs.js";

/** Make the inputs of a whole apply the workspace's approved ones. The approver of a destroy has not seen what its files create. */
export async function recordApproval(change: RunChange): Promise<void> {
  const { transaction, run } = change;
  if (!isWhole(run) || run.options.mode === "destroy") return;
  await change.updateWorkspace({ approvedRunId: run.id });
  await setTrust(transaction, run.configurationId, "trusted");
}

/** Record what the end of a run means for its upload, and whether its workspace is half applied. */
export async function recordOutcome(change: RunChange): Promise<void> {
  const { transaction, run } = change;
  if (await declinesConfiguration(change)) await setTrust(transaction, run.configurationId, "declined");
  const isUpToDate = await isApprovedWithoutChanges(change);
  if (isUpToDate) await recordApproval(change);
  const hasSucceeded = run.status === "applied" || isUpToDate;
  // An apply without progress, as of a stale plan, has changed nothing.
  const leavesWork = hasSucceeded
    ? run.options.round?.remainder !== undefined
    : run.hasStartedApply && (await hasProgress(transaction, run.id));
  if (leavesWork) await change.updateWorkspace({ isHalfApplied: true, drift: null });
  else if (hasSucceeded && isWhole(run) && change.workspace.isHalfApplied)
    await change.updateWorkspace({ isHalfApplied: false });
}

/** Declining another plan of the approved configuration does not withdraw the approval. Stopping its apply does. */
async function declinesConfiguration({ transaction, workspace, run }: RunChange): Promise<boolean> {
  if (run.status !== "discarded" && run.status !== "canceled") return false;
  if (run.hasStartedApply || run.options.round?.previousRunId !== undefined) return true;
  if (run.summary === null) return false;
  return (await findRun(transaction, workspace.approvedRunId))?.configurationId !== run.configurationId;
}

/** Nobody is asked to approve a plan without changes. It counts as an apply if its author could have applied it alone. */
async function isApprovedWithoutChanges({ transaction, workspace, run }: RunChange): Promise<boolean> {
  if (run.status !== "planned_and_finished" || run.kind !== "apply") return false;
  const inputs = await inputsOfRun(transaction, run);
  if (inputs === undefined) return false;
  const standing = await standingInputs(transaction, workspace);
  const isRepeated = standing?.isApproved === true && areSameInputs(inputs, standing);
  const finishesApply = isRepeated && workspace.isHalfApplied;
  if (objectionToUpload(inputs.configuration) !== undefined) return finishesApply;
  if (isRepeated || run.creatorTokenId === null) return true;
  const author = await findAuthor(transaction, run.creatorTokenId);
  return author !== undefined && may(author, "apply", { workspace });
}
