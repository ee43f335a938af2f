import { withUnresolvedOf } from "landform/internal";
import type { Database, Transaction } from "../database/database.js";
import { RequestError } from "../errors.js";
import { newId } from "../ids.js";
import { unfinishedRuns } from "../store/runs.js";
import { secretsAt } from "../store/secret-spans.js";
import { carriesJournal, withSerial } from "../store/state-file.js";
import {
  findStateVersion,
  readState,
  type SealedState,
  type StateAuthorship,
  type StateVersion,
  saveStateVersion,
  sealState,
} from "../store/state-versions.js";
import type { Token } from "../store/tokens.js";
import { updateWorkspace, type Workspace, workspaceForUpdate } from "../store/workspaces.js";
import { recordOutputs } from "./behind/record.js";
import { recordClientWrite } from "./carry-marks.js";
import { RunChange } from "./change-run.js";
import { holdsLock, lockedError } from "./locks.js";

/** Make `state` the current state. The transaction must have locked the workspace's row. */
export async function replaceState(
  transaction: Transaction,
  workspace: Workspace,
  { summary, ...state }: SealedState,
  authorship: Omit<StateAuthorship, "workspaceId">,
): Promise<StateVersion> {
  const { id: workspaceId } = workspace;
  const version = await saveStateVersion(transaction, { workspaceId, ...authorship, ...state });
  const changed = await updateWorkspace(transaction, workspace, {
    ...summary,
    stateVersionId: version.id,
    resourceCount: version.resourceCount,
  });
  if (!authorship.runId) await recordClientWrite(transaction, version, workspace.stateVersionId);
  // The outputs of a run count when it has ended, and has triggered its dependents' runs.
  if (!authorship.runId) await recordOutputs(transaction, changed, workspace.stateVersionId);
  for (const { id } of await unfinishedRuns(transaction, workspace, ["planned_and_saved"]))
    await (await RunChange.begin(transaction, id))?.end("discarded", {
      comment: "The state has changed since this plan.",
    });
  return version;
}

/** Throw unless `token` may store `next` now. Returns the workspace, whose row is then locked. */
export async function checkClientWrite(
  transaction: Transaction,
  token: Token,
  next: Pick<StateVersion, "workspaceId" | "serial" | "lineage" | "md5" | "isForced">,
): Promise<Workspace> {
  const workspace = await workspaceForUpdate(transaction, next.workspaceId);
  if (workspace.lockHolder === null) throw new RequestError(409, "Lock the workspace before you write its state.");
  if (!(await holdsLock(transaction, workspace, token))) throw lockedError(workspace);
  const current = await findStateVersion(transaction, workspace.stateVersionId);
  if (current === undefined || next.isForced || next.md5 === current.md5) return workspace;
  if (next.lineage !== "" && next.lineage !== current.lineage)
    throw new RequestError(409, "The state has another lineage than the workspace's. Force the write to replace it.");
  if (next.serial <= current.serial)
    throw new RequestError(
      409,
      `The state's serial is ${next.serial}, and the workspace already has ${current.serial}.`,
    );
  return workspace;
}

/** `next`, with the current state's list of objects that an interrupted apply may have created, as far as it lacks them. */
export async function keepUnresolved(transaction: Transaction, workspace: Workspace, next: Buffer): Promise<Buffer> {
  const current = await readState(transaction, workspace.stateVersionId);
  return current !== undefined && carriesJournal(current) ? withUnresolvedOf(current, next) : next;
}

/** Store a copy of an earlier version as the newest. No object changes. With `seenStateId`, that must be the current one. */
export function restoreState(
  database: Database,
  token: Token,
  earlier: StateVersion,
  seenStateId?: string,
): Promise<StateVersion> {
  return database.transaction(async (transaction) => {
    const workspace = await workspaceForUpdate(transaction, earlier.workspaceId);
    // Not `holdsLock`: a person's page must not replace the state under an apply in their terminal.
    if (workspace.lockHolder !== null && workspace.lockTokenId !== token.id) throw lockedError(workspace);
    if (seenStateId !== undefined && seenStateId !== workspace.stateVersionId)
      throw new RequestError(
        409,
        "The state has changed since you opened this page. Reload it to see what a restore would forget now.",
      );
    const current = await findStateVersion(transaction, workspace.stateVersionId);
    const content = await readState(transaction, earlier.id);
    if (content === undefined) throw new RequestError(409, `${earlier.id} was never uploaded.`);
    const copy = await keepUnresolved(transaction, workspace, withSerial(content, (current?.serial ?? 0) + 1));
    const state = await sealState(database.keys, newId("sv"), copy, secretsAt(content, earlier.secretSpans));
    return replaceState(transaction, workspace, state, {
      createdBy: token.name,
      restoredFrom: earlier.id,
      restoredSerial: earlier.serial,
    });
  });
}
