import { may } from "../../security/access.js";
import { findConfiguration, promoteConfiguration, setTrust } from "../../store/configurations.js";
import { saveVariableDigests } from "../../store/history.js";
import type { Cause } from "../../store/run-events.js";
import { hasProgress } from "../../store/run-progress.js";
import { findRun } from "../../store/runs.js";
import { findAuthor } from "../../store/tokens.js";
import type { RunChange } from "../change-run.js";
import { isWhole } from "../status.js";
import { areSameInputs, deployedInputs, inputsOfRun } from "./deployed-inputs.js";
import { objectionToUpload } from "./rule.js";
import { digestsOfVariables } from "./variable-digests.js";

/** Make the inputs of a whole apply the workspace's approved ones. The approver of a destroy has not seen what its files create. */
export async function recordApproval(change: RunChange): Promise<void> {
  const { transaction, run } = change;
  if (!isWhole(run) || run.options.mode === "destroy") return;
  await change.updateWorkspace({ approvedRunId: run.id });
  await setTrust(transaction, run.configurationId, "trusted");
}

/** Record what the end of a run means for its upload and its variables, and whether its workspace is half applied. */
export async function recordOutcome(change: RunChange, { actor }: Cause): Promise<void> {
  const { transaction, run } = change;
  const isEndedByPerson = actor !== undefined || run.cancellation !== null;
  if (run.yieldsToNewer && !isEndedByPerson) return;
  if (await declinesConfiguration(change)) await setTrust(transaction, run.configurationId, "declined");
  const isUpToDate = await isApprovedWithoutChanges(change);
  if (isUpToDate) await recordApproval(change);
  if (await supersedesFailedApply(change)) await promoteConfiguration(transaction, run.configurationId);
  const isDeclined =
    isEndedByPerson && run.summary !== null && (run.status === "discarded" || run.status === "canceled");
  if (isDeclined || change.workspace.approvedRunId === run.id) await recordVariables(change);
  const hasSucceeded = run.status === "applied" || isUpToDate;
  // An apply without progress, as of a stale plan, has changed nothing.
  const leavesWork = hasSucceeded
    ? run.options.round?.remainder !== undefined
    : run.hasStartedApply && (await hasProgress(transaction, run.id));
  if (leavesWork) await change.updateWorkspace({ isHalfApplied: true, drift: null });
  else if (hasSucceeded && isWhole(run) && change.workspace.isHalfApplied)
    await change.updateWorkspace({ isHalfApplied: false });
}

async function recordVariables({ transaction, run }: RunChange): Promise<void> {
  const digests = await digestsOfVariables(transaction, run.id);
  if (digests !== undefined) await saveVariableDigests(transaction, run.id, digests);
}

/** A saved plan without changes cannot be applied. After a revert, the upload that has failed would stay the newest. */
async function supersedesFailedApply({ transaction, workspace, run }: RunChange): Promise<boolean> {
  if (run.kind !== "saved" || run.status !== "planned_and_finished") return false;
  if (!isWhole(run) || run.options.mode === "destroy") return false;
  const { status } = (await findRun(transaction, workspace.approvedRunId)) ?? {};
  if (status !== "errored" && status !== "canceled") return false;
  return (await findConfiguration(transaction, run.configurationId))?.trust === "trusted";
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
  const deployed = await deployedInputs(transaction, workspace);
  const isRepeated = deployed?.isApproved === true && areSameInputs(inputs, deployed);
  const finishesApply = isRepeated && workspace.isHalfApplied;
  if (objectionToUpload(inputs.configuration) !== undefined) return finishesApply;
  if (isRepeated || run.creatorTokenId === null) return true;
  const author = await findAuthor(transaction, run.creatorTokenId);
  return author !== undefined && may(author, "apply", { workspace });
}
