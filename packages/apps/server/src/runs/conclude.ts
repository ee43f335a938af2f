import { unreachable } from "@landform/diagnostics";
import { restoreReason } from "../database/restore-hold.js";
import type { Outcome } from "../job/protocol.js";
import { recordAutomaticApply } from "../store/audit-events.js";
import { findConfiguration } from "../store/configurations.js";
import { keepJobArtifacts } from "../store/jobs.js";
import { recordEvent, wasInterrupted } from "../store/run-events.js";
import { type GroupMember, memberOfRun, wakeGroup } from "../store/run-groups.js";
import { findRun } from "../store/runs.js";
import { publishedUrl } from "../store/settings.js";
import { historyQueries } from "./approved/history-queries.js";
import { missingApproval } from "./approved/missing-approval.js";
import { yieldToWaitingRuns } from "./approved/yield-to-newer.js";
import { hasAutoApply, objectionToAutoApply, objectionToDestruction } from "./auto-apply.js";
import { recordOutputs } from "./behind/record.js";
import type { RunChange } from "./change-run.js";
import { endCanceled } from "./decisions.js";
import { recordDrift } from "./drift.js";
import { recoverRun } from "./interrupted-apply.js";
import { unlocked } from "./locks.js";
import { recordLosses } from "./losses.js";
import { endRound } from "./next-round.js";
import { runPath } from "./notify.js";
import { changesBeyondPreview, missingChanges, unreviewedChanges } from "./reviewed-changes.js";
import { omittedFilesReason } from "./rounds.js";
import { isStartedByCommit } from "./status.js";
import { triggerRuns } from "./trigger-runs.js";
import { withoutClosedNames } from "./words/phrase.js";

export interface JobResult {
  /** Undefined if the process died. */
  readonly outcome: Outcome | undefined;
  /** The state version that the job last read or wrote. */
  readonly stateId: string | null;
}

export const interruptionReason = "The apply was interrupted.";

type Applied = Extract<Outcome, { kind: "applied" }>;
type Planned = Extract<Outcome, { kind: "planned" }>;

/** Record how a job ended. Without a result the status stays, and the run's workflow starts another job. */
export async function concludeJob(change: RunChange, result: JobResult): Promise<void> {
  const { outcome } = result;
  const { kind, status, cancellation } = change.run;
  if (outcome !== undefined) await keepArtifacts(change, outcome);
  await change.endClaim();
  if (outcome === undefined) return;
  if (outcome.kind === "applied" && status === "applying") {
    await concludeApply(change, outcome);
    return recordLosses(change, outcome.losses);
  }
  if (cancellation !== null) return endCanceled(change);
  switch (outcome.kind) {
    case "stopped":
      // The limit is for processes that keep dying, and this one has ended as its worker asked.
      return change.update({ interruptions: 0 });
    case "paused":
      return pause(change);
    case "planned":
      return concludePlan(change, outcome, result);
    case "applied":
    case "failed":
      await recoverRun(change);
      await change.end("errored");
      return kind === "drift" ? recordDrift(change, undefined) : recordLosses(change, outcome.losses);
    default:
      return unreachable(outcome);
  }
}

async function concludeApply(
  change: RunChange,
  { summary: applied, leftToReplace, omittedFiles }: Applied,
): Promise<void> {
  const { id, summary, options } = change.run;
  await recoverRun(change);
  if (summary && applied && !(await wasInterrupted(change.transaction, id)))
    await change.update({ summary: { ...summary, applied } });
  const remainder = options.round?.remainder;
  if (remainder !== undefined)
    return endRound(change, { ...remainder, replace: leftToReplace ?? remainder.replace }, omittedFiles);
  await triggerRuns(change);
  return change.end("applied");
}

/** Only a finished plan may replace the plan that a person approves. Any other job can only say what went wrong, or pass on its files. */
async function keepArtifacts({ transaction, run }: RunChange, { kind }: Outcome): Promise<void> {
  const isCanceled = run.cancellation !== null;
  const isIncomplete = kind === "failed" || (isCanceled && kind !== "applied");
  if (kind === "planned" && !isCanceled) return keepJobArtifacts(transaction, run.id);
  if (run.status === "applying" && isIncomplete) return keepJobArtifacts(transaction, run.id, "standing");
  if (run.status === "applying" && kind === "stopped") return keepJobArtifacts(transaction, run.id, "directory");
  if (run.status === "applying" && kind === "applied" && run.options.round?.remainder !== undefined)
    return keepJobArtifacts(transaction, run.id, "files");
  if (run.status === "planning" && kind === "failed" && !isCanceled)
    return keepJobArtifacts(transaction, run.id, "review");
}

/** The group resumes the run. It keeps its place in the workspace's line, which cannot deadlock: see `startGroup`. */
async function pause(change: RunChange): Promise<void> {
  const { transaction, run, workspace } = change;
  const member = await memberOfRun(transaction, run.id);
  // The pull request has been planned again since the job asked, so the next job asks again.
  if (member?.pausedRunId !== run.id || run.status !== "planning") return;
  await change.update({ status: "pending", interruptions: 0 });
  await recordEvent(transaction, run.id, "pending", {
    comment: "It waits for another workspace of its group, whose outputs it reads.",
  });
  if (workspace.lockRunId === run.id) await change.updateWorkspace(unlocked);
  await wakeGroup(transaction, member.groupId);
}

async function concludePlan(change: RunChange, outcome: Planned, { stateId }: JobResult): Promise<void> {
  const { hasChanges, summary, changedAddresses, failedChecks } = outcome;
  const { kind, hasStartedApply, plannedStateId, options } = change.run;
  await change.update({ hasChanges, summary, plannedStateId: stateId, interruptions: 0 });
  // A later round finds the lock file that the first has written.
  if (outcome.namesTool && options.round?.previousRunId === undefined)
    await change.update({ options: { ...options, isToolOpen: false } });
  if (outcome.remainder ?? options.round?.remainder) {
    const round = { version: 1, ...options.round, remainder: outcome.remainder } as const;
    await change.update({ options: { ...change.run.options, round } });
  }
  const filesReason = omittedFilesReason(change.run);
  const holdReason = [outcome.holdReason, filesReason].filter(Boolean).join("\n\n");
  if (hasStartedApply) {
    // The part that is done may have changed outputs, and the rest can wait for days.
    await recordOutputs(change.transaction, change.workspace, plannedStateId, change.run);
    return hold(change, holdReason || interruptionReason);
  }
  // Dependent workspaces follow the last round, so it has the outputs that any round has changed.
  const previous = await findRun(change.transaction, options.round?.previousRunId ?? null);
  await change.update({
    changedOutputs: [...new Set([...(previous?.changedOutputs ?? []), ...outcome.changedOutputs])],
  });
  if (filesReason !== undefined) return hold(change, holdReason);
  const member = kind === "apply" ? await memberOfRun(change.transaction, change.run.id) : undefined;
  if (kind === "speculative" || kind === "drift" || !(hasChanges || options.allowsEmptyApply)) {
    // The review of a dependent workspace may have shown changes only because outputs were unknown.
    const missing = kind === "apply" && !member?.waitsFor.length ? await missingChanges(change) : undefined;
    if (missing !== undefined) return hold(change, missing);
    // An apply that changes something leaves its results in the state.
    if (kind === "drift" || kind === "apply") await change.updateWorkspace({ failedChecks });
    if (previous !== undefined) await triggerRuns(change);
    await change.end("planned_and_finished");
    return kind === "drift" ? recordDrift(change, changedAddresses) : undefined;
  }
  if (kind === "saved") return change.moveTo("planned_and_saved", {}, { holdReason: holdReason || null });
  if (holdReason !== "") return hold(change, holdReason);
  return approveOrWait(change, member);
}

/** Confirm a finished plan if an approval in advance covers it. Otherwise the run waits for a person. */
export async function approveOrWait(change: RunChange, member: GroupMember | undefined): Promise<void> {
  const { autoApply, createdBy, creatorTokenId } = change.run;
  // Any other run waits anyway, and `decide` asks for its approval on the page.
  const isUnattended = autoApply || creatorTokenId === null;
  if (change.workspace.isRestored && isUnattended && !member?.approvedBy) return hold(change, restoreReason);
  const holdReason = await unreviewedChanges(change);
  if (member?.approvedBy) return concludeApproved(change, member);
  if (holdReason !== undefined) return hold(change, holdReason);
  if (!hasAutoApply(change.run, change.workspace, member)) return change.moveTo("planned");
  const queries = historyQueries(change.transaction, change.workspace, change.run.id);
  const missing = await missingApproval(change, member, queries);
  const objection =
    (await objectionToAutoApply(change.transaction, change.run, change.workspace)) ??
    objectionToDestruction(change.run, change.workspace);
  if (objection !== undefined) return hold(change, missing ? `${missing.reason}\n\n${objection}` : objection);
  if (missing !== undefined) {
    await change.update({ yieldsToNewer: missing.yieldsToNewer });
    await hold(change, missing.reason);
    return yieldToWaitingRuns(change);
  }
  const { tag } = (await findConfiguration(change.transaction, change.run.configurationId))?.ingress ?? {};
  if (creatorTokenId === null) await recordAutomaticApply(change.transaction, change.run, change.workspace);
  return change.moveTo("confirmed", {
    actor: { id: creatorTokenId ?? "", name: createdBy },
    comment:
      isStartedByCommit(change.run) && tag === undefined
        ? "The changes are those that the pull request showed."
        : "Approved in advance.",
  });
}

/** A person has approved the run's preview together with its group. */
async function concludeApproved(
  change: RunChange,
  { previewId, approvedBy, approverTokenId }: GroupMember,
): Promise<void> {
  const holdReason = await changesBeyondPreview(change, previewId);
  if (holdReason !== undefined) return hold(change, holdReason);
  return change.moveTo("confirmed", {
    actor: { id: approverTokenId ?? "", name: approvedBy ?? "" },
    comment: "The changes are those that were approved with the group.",
  });
}

/** A client that has approved the run is following the apply's log, so the reason goes there. */
export async function hold(change: RunChange, holdReason: string): Promise<void> {
  const url = (await publishedUrl(change.transaction)) + runPath(change.workspace, change.run.id);
  // A log is the same for all readers of the run, so only the page and `hold-reason` name an upstream workspace.
  const logged = withoutClosedNames(holdReason, { mayName: () => false });
  await change.log(`\nThis run waits for a person.\n\n${logged}\n\nApprove or discard its plan at\n${url}\n\n`);
  await change.moveTo("planned", { comment: holdReason }, { holdReason });
}
