import type { RunOptions } from "../../job/protocol.js";
import type { Configuration } from "../../store/configurations.js";

// If the server chooses a run's inputs, it applies them unattended only if nobody has decided otherwise since their approval.

/** What is known about the inputs of a run, and about its workspace since their approval. */
export interface History {
  readonly configuration: Pick<Configuration, "id" | "ingress" | "trust" | "uploadedBy">;
  /** The run's files and `-var` values are those that were approved. */
  readonly hasApprovedInputs: boolean;
  /** The newest state version that no run has written, as after an import or a rollback. */
  readonly write: { readonly id: string; readonly createdBy: string } | undefined;
  /** Oldest first, beginning with the approved apply. Each has written the state or was stopped. */
  readonly applies: readonly Apply[];
  /** The plans that people have made after the last failure among `applies`, unless that has been repaired. */
  readonly plansSinceFailure: readonly Plan[];
  /** Undefined if the approval has no record of the workspace's variables. */
  readonly approvedValues: Values | undefined;
  readonly declinedPlans: readonly DeclinedPlan[];
  /** The workspace's variables in this run. */
  readonly values: Values;
  /** The keys of `values` whose variables are sensitive. */
  readonly sensitiveNames: readonly string[];
}

export interface Plan {
  readonly runId: string;
  readonly mode: RunOptions["mode"];
  readonly hasApprovedInputs: boolean;
}

export interface Apply extends Plan {
  readonly hasWritten: boolean;
  /** Somebody has canceled it, or has discarded it as a later round. */
  readonly wasStopped: boolean;
}

export interface DeclinedPlan {
  readonly runId: string;
  readonly values: Values;
  /** Its files are known to differ from the approved ones. */
  readonly hasOtherFiles: boolean;
}

/** By a variable's category and name. Two values are equal if they share a digest. */
export type Values = Readonly<Record<string, readonly string[]>>;

/** Why a run whose inputs the server has chosen waits for a person. Undefined if it may be applied unattended. */
export function objectionToUnattendedApply(history: History): string | undefined {
  const { configuration, write, applies, plansSinceFailure } = history;
  if (write !== undefined)
    return `${write.createdBy} has written the state version ${write.id} since the last approval, and this plan may undo that.`;
  for (const { runId, mode, hasApprovedInputs, hasWritten, wasStopped } of applies.toReversed()) {
    if (hasWritten && mode === "destroy")
      return `${runId} has destroyed objects since the last approval, and this plan may create them again.`;
    if (hasWritten && !hasApprovedInputs)
      return `${runId} has applied other files or variables than the approved ones, and nobody has approved all of them.`;
    if (wasStopped && hasApprovedInputs && mode !== "destroy")
      return `${runId} was stopped before its apply was complete, and this plan may continue it.`;
  }
  const other = plansSinceFailure.findLast(({ mode, hasApprovedInputs }) => mode === "destroy" || !hasApprovedInputs);
  if (other !== undefined)
    return `The last apply has failed, and ${other.runId} has planned something else since. This plan may repeat a change that was reverted.`;
  const isApproved = history.hasApprovedInputs && configuration.trust !== "declined";
  return (
    objectionToUpload(configuration) ?? (isApproved ? objectionToValues(history) : objectionToUnapproved(configuration))
  );
}

/** The history for a reviewed plan that only updates objects in place, which cannot undo an import, a move or a removal. */
export function withoutStateEdits(history: History): History {
  const refreshes = history.applies.filter(({ mode }) => mode === "refresh-only");
  const isKept = (plan: Plan): boolean => !refreshes.some(({ runId }) => runId === plan.runId);
  return {
    ...history,
    write: undefined,
    applies: history.applies.filter(isKept),
    plansSinceFailure: history.plansSinceFailure.filter(isKept),
  };
}

/** Why an upload needs an approver, whoever starts its run. Undefined for a commit. */
export function objectionToUpload({ id, ingress, trust, uploadedBy }: History["configuration"]): string | undefined {
  if (ingress !== null) return undefined;
  const upload = uploadedBy === null ? `the upload ${id}` : `the upload ${id} by ${uploadedBy}`;
  if (trust === "declined") return `A run of ${upload} was discarded or canceled.`;
  return trust === "untrusted" ? `Nobody who may apply has approved ${upload}.` : undefined;
}

function objectionToUnapproved({ id, ingress }: History["configuration"]): string {
  return ingress === null
    ? `Nobody has approved the upload ${id} with the variables of this run.`
    : `Nobody has approved the commit ${ingress.commit.slice(0, 7)}.`;
}

/** A variable that has been deleted counts as one with a new value. */
function objectionToValues({ values, sensitiveNames, approvedValues, declinedPlans }: History): string | undefined {
  if (approvedValues === undefined) return undefined;
  const isAsIn = (other: Values, name: string): boolean =>
    values[name]?.some((digest) => other[name]?.includes(digest)) ?? other[name] === undefined;
  const changed = Object.keys({ ...approvedValues, ...values }).filter((name) => !isAsIn(approvedValues, name));
  const isCredential = (name: string): boolean =>
    name.startsWith("env ") &&
    !name.startsWith("env TF_VAR_") &&
    (sensitiveNames.includes(name) || values[name] === undefined);
  for (const declined of declinedPlans.toReversed()) {
    // Whoever declines an edit of the files has not declined a key that was rotated before it.
    const blamed = declined.hasOtherFiles ? changed.filter((name) => !isCredential(name)) : changed;
    const keys = blamed.filter((name) => isAsIn(declined.values, name)).map((name) => name.replace(/^\w+ /, ""));
    if (keys.length > 0)
      return `${declined.runId} was declined after a change of ${keys.sort().join(", ")}, and this plan has the same change.`;
  }
  return undefined;
}
