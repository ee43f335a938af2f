import type { Database, Store, Transaction } from "../database/database.js";
import { RequestError } from "../errors.js";
import { may } from "../security/access.js";
import { describeMissingRight } from "../security/missing-right.js";
import { type Cause, recordEvent } from "../store/run-events.js";
import { type Run, unfinishedRuns } from "../store/runs.js";
import { haveSameHolder, type Token } from "../store/tokens.js";
import type { Workspace } from "../store/workspaces.js";
import { checkWarningsSeen } from "./approval-warnings.js";
import { yieldToWaitingRuns } from "./approved/yield-to-newer.js";
import { RunChange } from "./change-run.js";
import { type Confirmer, checkPersonConfirms } from "./check-person-confirms.js";
import { checkRestoreSeen } from "./check-restore-seen.js";
import { checkDestroyAllowed } from "./create-run.js";
import { recoverRun } from "./interrupted-apply.js";
import { unlockWorkspace } from "./locks.js";
import { isCancelable, isConfirmable, isDiscardable, isExecuting, isForceCancelable } from "./status.js";

/** What a person can do to a run, by the names of the API's actions. */
export const decisions = ["apply", "discard", "cancel", "force-cancel"] as const;
export type Decision = (typeof decisions)[number];

interface Rule {
  readonly isPossible: (run: Run) => boolean;
  /** The run's author may do this with the right to plan. */
  readonly isOpenToAuthor: boolean;
  readonly perform: (change: RunChange, cause: Cause) => Promise<void>;
}

const rules: Readonly<Record<Decision, Rule>> = {
  apply: { isPossible: isConfirmable, isOpenToAuthor: false, perform: confirm },
  discard: { isPossible: isDiscardable, isOpenToAuthor: true, perform: discard },
  cancel: { isPossible: isCancelable, isOpenToAuthor: true, perform: cancel },
  "force-cancel": { isPossible: isForceCancelable, isOpenToAuthor: false, perform: forceCancel },
};

export function isPossible(decision: Decision, run: Run): boolean {
  return rules[decision].isPossible(run);
}

/** What the token may do to the run, whatever its status. A run's author is a person or a team, with any of their tokens. */
export async function permittedDecisions(
  store: Store,
  token: Token,
  workspace: Workspace,
  run: Run,
): Promise<readonly Decision[]> {
  if (may(token, "apply", { workspace })) return decisions;
  const isAuthor = may(token, "plan", { workspace }) && (await haveSameHolder(store, token.id, run.creatorTokenId));
  return isAuthor ? decisions.filter((decision) => rules[decision].isOpenToAuthor) : [];
}

export interface DecisionRequest {
  readonly decision: Decision;
  readonly token: Token;
  readonly comment: string;
  /** The run's `attempt` when the person looked at it. A later job may have replaced the plan. */
  readonly seenAttempt?: number | undefined;
  /** The digests of the warnings on the person's page. Undefined for any other client. */
  readonly seenWarnings?: readonly string[] | undefined;
  /** Set if a command sends the request, and has not said that a person has answered its prompt. */
  readonly command?: Confirmer | undefined;
}

export function decide(database: Database, runId: string, request: DecisionRequest): Promise<void> {
  return database.transaction((transaction) => decideIn(transaction, runId, request));
}

export async function decideIn(transaction: Transaction, runId: string, request: DecisionRequest): Promise<void> {
  const { decision, token, comment, seenAttempt, seenWarnings, command } = request;
  const change = await RunChange.begin(transaction, runId);
  if (change === undefined) throw new RequestError(404, "The run has been deleted.");
  const { run, workspace } = change;
  if (!(await permittedDecisions(transaction, token, workspace, run)).includes(decision))
    throw new RequestError(
      403,
      `To ${decision} this run, your token needs ${describeMissingRight("apply", { workspace })}.`,
    );
  if (!isPossible(decision, run)) throw impossible(decision, run);
  if (decision === "apply" && seenAttempt !== undefined && seenAttempt !== run.attempt)
    throw new RequestError(409, "The run has a new plan since you opened this page. Review that one first.");
  if (decision === "apply" && seenWarnings !== undefined)
    await checkWarningsSeen(transaction, [change], token, seenWarnings);
  if (decision === "apply" && seenAttempt === undefined) await checkRestoreSeen(change);
  if (decision === "apply" && command !== undefined) await checkPersonConfirms(change, command);
  if (decision === "apply") checkDestroyAllowed(workspace, run.options);
  await rules[decision].perform(change, { actor: token, comment });
  // A saved plan has no workflow while it waits.
  if (run.status !== "planned_and_saved") await transaction.wake(run.workflowId);
}

/** Let a waiting run go first: end the runs that are ahead of it, and release a person's lock. */
export function forceExecute(database: Database, runId: string, token: Token): Promise<void> {
  return database.transaction(async (transaction) => {
    const own = await RunChange.begin(transaction, runId);
    if (own?.run.status !== "pending") throw new RequestError(409, "Only a run that is waiting can be put first.");
    const statuses = [
      "pending",
      "plan_queued",
      "planning",
      "planned",
      "confirmed",
      "apply_queued",
      "applying",
    ] as const;
    const all = await unfinishedRuns(transaction, own.workspace, statuses);
    const cause = { actor: token, comment: `${runId} was put first.` };
    for (const { id, kind, workflowId } of all.slice(
      0,
      all.findIndex((run) => run.id === runId),
    )) {
      const change = kind === "apply" ? await RunChange.begin(transaction, id) : undefined;
      if (change === undefined || change.run.cancellation !== null) continue;
      await (isDiscardable(change.run) ? discard : cancel)(change, cause);
      await transaction.wake(workflowId);
    }
    if (own.workspace.lockTokenId !== null) await unlockWorkspace(transaction, own.workspace.id, token, true);
  });
}

function impossible(decision: Decision, run: Run): RequestError {
  const possible = decisions.filter((each) => isPossible(each, run)).map((each) => `"${each}"`);
  const advice = possible.length === 0 ? "" : ` Use ${possible.join(" or ")}.`;
  return new RequestError(
    409,
    `The run is ${run.status.replaceAll("_", " ")}, so "${decision}" is not possible now.${advice}`,
  );
}

async function confirm(change: RunChange, cause: Cause): Promise<void> {
  const { id, status, workspaceId } = change.run;
  const workflowId = status === "planned_and_saved" ? `${id}-apply` : undefined;
  await change.moveTo("confirmed", cause, { holdReason: null, yieldsToNewer: false, workflowId });
  if (workflowId === undefined) return;
  await change.transaction.enqueue("run", { workflowID: workflowId, queuePartitionKey: workspaceId }, id);
  await yieldToWaitingRuns(change);
}

/** A client that waits for the apply would report success for a run that ends as `discarded`. */
async function discard(change: RunChange, cause: Cause): Promise<void> {
  const { holdReason, status } = change.run;
  if (holdReason === null && status !== "pending") return change.end("discarded", cause);
  await change.update({ cancellation: "discarded" });
  return endCanceled(change, cause);
}

async function cancel(change: RunChange, cause: Cause): Promise<void> {
  if (!isExecuting(change.run)) return endCanceled(change, cause);
  await change.update({ cancellation: "requested" });
  await recordEvent(change.transaction, change.run.id, "cancel_requested", cause);
}

/** The run ends at once. Its job can then neither write nor begin a change, and is killed at its next heartbeat. */
async function forceCancel(change: RunChange, cause: Cause): Promise<void> {
  await change.update({ cancellation: "forced" });
  await recordEvent(change.transaction, change.run.id, "force_cancel_requested", cause);
  // The workflow may be waiting for a job that no worker will ever end.
  await change.transaction.wake(change.run.workflowId, "jobEnded");
  await endCanceled(change);
}

export async function endCanceled(change: RunChange, cause: Cause = {}): Promise<void> {
  await recoverRun(change);
  await change.log(`\nThe run has been ${change.run.cancellation === "discarded" ? "discarded" : "canceled"}.\n`);
  await change.end("canceled", cause);
}
