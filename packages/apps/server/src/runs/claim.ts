import type { Store } from "../database/database.js";
import type { Task } from "../job/protocol.js";
import { promoteConfiguration } from "../store/configurations.js";
import { saveInputs } from "../store/inputs.js";
import { insertJob, type Job, jobOfRun } from "../store/jobs.js";
import { awaitsRestoreCheck } from "../store/repositories.js";
import { recordEvent } from "../store/run-events.js";
import type { Run } from "../store/runs.js";
import { holdsLease } from "../store/workers.js";
import { findWorkspace, type Workspace } from "../store/workspaces.js";
import { recordApproval } from "./approved/record.js";
import type { RunChange } from "./change-run.js";
import { chosenWorkers } from "./chosen-workers.js";
import { hold } from "./conclude.js";
import { endCanceled } from "./decisions.js";
import { cancelDriftChecks, recordDrift } from "./drift.js";
import { recoverRun } from "./interrupted-apply.js";
import { isExecuting } from "./status.js";

/** The right of one job to write for a run. It ends when the run's `workerId` or `attempt` changes. */
export interface Claim {
  readonly action: Task["action"];
  readonly run: Run;
  readonly workspace: Workspace;
}

/** The worker that asks for a run, and the job that it would start. */
export interface Claimant extends Pick<Job, "workerId" | "tokenId" | "leaseMs" | "timeoutMs"> {
  readonly jobId: string;
  readonly poolId: string | null;
}

/** A run that kills its process, for example by exhausting the memory, must not do so forever. */
const mostInterruptions = 5;

/**
 * Give a run to a worker, and so take it from any earlier job. Undefined if there is nothing to execute. `change` has the
 * run locked, so that a dead worker cannot take it back from its successor.
 */
export async function claimRun(change: RunChange, claimant: Claimant): Promise<Job | undefined> {
  const { transaction } = change;
  const { jobId: id, poolId, ...terms } = claimant;
  if (!(await holdsLease(transaction, terms.workerId))) return undefined;
  // The workspace has chosen other workers since the job was queued, and they get the next one.
  if (change.workspace.poolId !== poolId) return undefined;
  if (await isWithTokenWorker(change)) return undefined;
  // The workers have been limited since the job was queued. The run's workflow reports that.
  const { pool, refusal } = await chosenWorkers(transaction, change.workspace);
  if (refusal !== undefined) return undefined;
  // The forge may show that the database is a restored snapshot, and that this apply has happened before.
  const isApply = change.run.status === "apply_queued" || change.run.status === "applying";
  if (isApply && (await awaitsRestoreCheck(transaction, change.workspace.id))) return undefined;
  const action = isExecuting(change.run) ? await resume(change) : await start(change);
  if (action === undefined) return undefined;
  await change.endClaim();
  await change.update({
    workerId: terms.workerId,
    attempt: change.run.attempt + 1,
    workerIds: [...new Set([...change.run.workerIds, terms.workerId])],
    poolNames: pool && [...new Set([...change.run.poolNames, pool.name])],
  });
  const { id: runId, workspaceId, attempt } = change.run;
  if (action === "plan") await saveInputs(transaction, "runs", runId, undefined);
  return insertJob(transaction, { ...terms, id, runId, workspaceId, attempt, action });
}

/** No workflow executes such a job, so the end of a workflow says nothing about it. Only its lease does. */
export async function isWithTokenWorker({ transaction, run }: RunChange): Promise<boolean> {
  const job = run.workerId === null ? undefined : await jobOfRun(transaction, run.id);
  return job !== undefined && job.tokenId !== null && holdsRun(job, run);
}

type Holder = Pick<Run, "workerId" | "attempt">;

export function holdsRun({ workerId, attempt }: Holder, run: Holder | undefined): boolean {
  return run?.workerId === workerId && run.attempt === attempt;
}

/** As in `plan in default/network`. */
export async function describeJob(store: Store, { action, workspaceId }: Job): Promise<string> {
  const workspace = await findWorkspace(store, workspaceId);
  return workspace === undefined ? action : `${action} in ${workspace.organization}/${workspace.name}`;
}

async function start(change: RunChange): Promise<Claim["action"] | undefined> {
  const { status, plannedStateId } = change.run;
  if (status !== "plan_queued" && status !== "apply_queued") return undefined;
  if (change.workspace.executionMode === "local") {
    const detail = `${change.workspace.name} has changed to the execution mode "local" since this run was created. Plan and apply on your machine.`;
    await change.fail("The workspace only stores a state", detail);
    return undefined;
  }
  if (status === "plan_queued") {
    await change.moveTo("planning");
    return "plan";
  }
  // A restore has withdrawn the approval.
  if (change.run.holdReason !== null) {
    await hold(change, change.run.holdReason);
    return undefined;
  }
  await change.moveTo("applying", {}, { hasStartedApply: true });
  await cancelDriftChecks(change);
  if (plannedStateId === change.workspace.stateVersionId) {
    await promoteConfiguration(change.transaction, change.run.configurationId);
    await recordApproval(change);
    return "apply";
  }
  await change.fail("Saved plan is stale", "The state has changed since this plan was made. Create a new plan.");
  return undefined;
}

async function resume(change: RunChange): Promise<Claim["action"] | undefined> {
  const { id, kind, status, cancellation, interruptions } = change.run;
  if (cancellation !== null && (status === "planning" || interruptions >= mostInterruptions)) {
    await endCanceled(change);
    return undefined;
  }
  if (interruptions >= mostInterruptions) {
    const detail = `The run's process ended ${interruptions + 1} times without a result. Check the workers' logs and memory.`;
    await recoverRun(change);
    await change.fail("The run was interrupted too often", detail);
    if (kind === "drift") await recordDrift(change, undefined);
    return undefined;
  }
  await change.update({ interruptions: interruptions + 1, cancellation: cancellation && "requested" });
  await recordEvent(change.transaction, id, "interrupted", {});
  const next = status === "planning" ? "Planning again" : "Recovering its changes from the journal";
  await change.log(`\nThe run was interrupted. ${next}...\n\n`);
  if (status === "planning") return "plan";
  return cancellation === null ? "continue" : "recover";
}
