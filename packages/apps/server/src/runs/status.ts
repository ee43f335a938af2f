import type { Phase, RunStatus } from "../database/schema.js";
import type { Run } from "../store/runs.js";

// pending -> plan_queued -> planning -> planned -> confirmed -> apply_queued -> applying -> applied
//
// A saved plan waits in `planned_and_saved` instead of `planned`. A plan that is not to be applied ends in
// `planned_and_finished`. An interrupted apply that cannot continue returns to `planned`, with a `holdReason`.
// A run in a group returns from `planning` to `pending` if its job finds that it reads a workspace which is not ready.

/** A job has the run, or had it and was interrupted. */
export function isExecuting({ status }: Run): boolean {
  return status === "planning" || status === "applying";
}

export function isConfirmable({ status }: Run): boolean {
  return status === "planned" || status === "planned_and_saved";
}

export function isDiscardable(run: Run): boolean {
  return isConfirmable(run) || run.status === "pending";
}

/** The status for people. A discarded run that a client may be waiting for has the status `canceled` in the API. */
export function shownStatus({ status, cancellation }: Run): RunStatus {
  return cancellation === "discarded" ? "discarded" : status;
}

export function isCancelable(run: Run): boolean {
  return run.endedAt === null && !isConfirmable(run) && run.cancellation === null;
}

export function isForceCancelable(run: Run): boolean {
  return isExecuting(run) && run.cancellation !== null;
}

/** Its group has canceled it before it was planned, because a workspace that it depends on has failed. `holdReason` names that one. */
export function isHeldBack({ status, summary, holdReason }: Run): boolean {
  return status === "canceled" && summary === null && holdReason !== null;
}

/** The server has started it for a commit of the workspace's repository. */
export function isStartedByCommit({ source, creatorTokenId }: Run): boolean {
  return source === "tfe-configuration-version" && creatorTokenId === null;
}

/** It plans changes for all objects: it has no `-target`, `-exclude` or `-refresh-only`. */
export function isWhole({ options: { mode, targets, excludes = [] } }: Run): boolean {
  return mode !== "refresh-only" && targets.length + excludes.length === 0;
}

export type PhaseStatus = "pending" | "queued" | "running" | "finished" | "errored" | "canceled" | "unreachable";

const activeStatuses: Readonly<Record<Phase, Partial<Record<RunStatus, PhaseStatus>>>> = {
  plan: { plan_queued: "queued", planning: "running" },
  apply: { apply_queued: "queued", applying: "running" },
};

export function phaseStatus(run: Run, phase: Phase): PhaseStatus {
  if (phase === "plan" ? run.summary !== null : run.status === "applied") return "finished";
  if (run.endedAt === null) return activeStatuses[phase][run.status] ?? "pending";
  if (phase === "apply" && !run.hasStartedApply) return "unreachable";
  return run.status === "errored" ? "errored" : "canceled";
}

/** Whether the phase's log is complete. */
export function hasPhaseEnded(run: Run, phase: Phase): boolean {
  return run.endedAt !== null || phaseStatus(run, phase) === "finished";
}

/** The log that a client is following. */
export function currentPhase({ summary }: Pick<Run, "summary">): Phase {
  return summary === null ? "plan" : "apply";
}
