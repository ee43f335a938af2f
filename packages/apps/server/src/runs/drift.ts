import type { Database, Store, Transaction } from "../database/database.js";
import { now } from "../database/expressions.js";
import type { Drift } from "../database/schema.js";
import { RequestError } from "../errors.js";
import { deleteEndedDriftChecks, findRun, type Run, unfinishedRuns } from "../store/runs.js";
import type { Token } from "../store/tokens.js";
import {
  effectiveDriftSeconds,
  scheduleEnforcedDriftChecks,
  updateWorkspace,
  type Workspace,
  workspaceForUpdate,
} from "../store/workspaces.js";
import { followedInputs } from "./approved/choose-inputs.js";
import { RunChange } from "./change-run.js";
import { createRun, ordinaryPlan } from "./create-run.js";
import { notify } from "./notify.js";

/** Plan the approved inputs. Any change in that plan is drift. */
export async function startDriftCheck(transaction: Transaction, workspace: Workspace, token?: Token): Promise<Run> {
  const { name, appliedRunId, lockRunId, resourceCount, isHalfApplied } = workspace;
  if (isHalfApplied)
    throw new RequestError(
      409,
      `${name} is half applied, so a plan would show unfinished work as drift. Finish the apply first.`,
    );
  if (appliedRunId === null || resourceCount === 0)
    throw new RequestError(409, "No run has created objects in this workspace, so nothing can drift.");
  if ((await findRun(transaction, lockRunId))?.hasStartedApply)
    throw new RequestError(409, `${lockRunId} is being applied. Check for drift when it has ended.`);
  const [running] = await unfinishedChecks(transaction, workspace);
  if (running !== undefined) return running;
  const inputs = await followedInputs(transaction, workspace, "approved");
  const request = { kind: "drift", source: "tfe-api", autoApply: false, message: "Drift check" } as const;
  return createRun(transaction, { ...request, ...inputs, options: ordinaryPlan, token });
}

/** Start the scheduled checks that are due. A locked workspace stays due. */
export async function startDueDriftChecks(database: Database): Promise<void> {
  await scheduleEnforcedDriftChecks(database);
  for (const { id } of await dueWorkspaces(database).execute()) {
    await database.transaction(async (transaction) => {
      if (!(await dueWorkspaces(transaction).where("id", "=", id).forNoKeyUpdate().executeTakeFirst())) return;
      const workspace = await workspaceForUpdate(transaction, id);
      const seconds = effectiveDriftSeconds(workspace);
      // The organization no longer enforces checks.
      if (seconds === 0) return void (await updateWorkspace(transaction, workspace, { nextDriftAt: null }));
      // The schedule looks once a minute, and a check that was due just after that would be a minute late.
      const nextDriftAt = new Date(Date.now() + (seconds - 30) * 1000);
      await updateWorkspace(transaction, workspace, { nextDriftAt });
      await startDriftCheck(transaction, workspace).catch((error: unknown) => {
        if (!(error instanceof RequestError)) throw error;
      });
    });
  }
}

/** A check that overlaps an apply would report that apply's changes as drift. */
export async function cancelDriftChecks({ transaction, workspace, run }: RunChange): Promise<void> {
  for (const { id } of await unfinishedChecks(transaction, workspace))
    await (await RunChange.begin(transaction, id))?.end("canceled", { comment: `${run.id} is being applied.` });
}

/** Keep the result of a check, and delete the checks before it. `addresses` is undefined if it failed. */
export async function recordDrift(change: RunChange, addresses: readonly string[] | undefined): Promise<void> {
  const { run, transaction } = change;
  const status: Drift["status"] = addresses === undefined ? "failed" : addresses.length > 0 ? "drifted" : "none";
  await deleteEndedDriftChecks(transaction, run);
  const drift = { status, runId: run.id, checkedAt: new Date().toISOString(), addresses: addresses ?? [] };
  await change.updateWorkspace({ drift });
  if (status === "drifted") await notify(change, "assessment:drifted", { message: "Drift detected", addresses });
  const { failedChecks } = change.workspace;
  if (status === "failed") await notify(change, "assessment:failed", { message: "Drift check failed" });
  else if (failedChecks.length > 0)
    await notify(change, "assessment:check_failure", { message: "Checks failed", addresses: failedChecks });
}

function dueWorkspaces(store: Store) {
  return store.query
    .selectFrom("workspaces")
    .select("id")
    .where("nextDriftAt", "<=", now)
    .where("lockHolder", "is", null);
}

async function unfinishedChecks(transaction: Transaction, workspace: Workspace): Promise<readonly Run[]> {
  const runs = await unfinishedRuns(transaction, workspace, ["pending", "plan_queued", "planning"]);
  return runs.filter(({ kind }) => kind === "drift");
}
