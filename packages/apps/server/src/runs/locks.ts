import type { Store, Transaction } from "../database/database.js";
import { RequestError } from "../errors.js";
import { unfinishedRuns } from "../store/runs.js";
import { findToken, haveSameHolder, type Token } from "../store/tokens.js";
import { updateWorkspace, type Workspace, workspaceForUpdate } from "../store/workspaces.js";

export const unlocked = { lockHolder: null, lockTokenId: null, lockRunId: null, lockReason: "" } as const;

export async function lockWorkspace(
  transaction: Transaction,
  id: string,
  token: Token,
  reason: string,
): Promise<Workspace> {
  const workspace = await workspaceForUpdate(transaction, id);
  if (workspace.lockHolder !== null) throw lockedError(workspace);
  return updateWorkspace(transaction, workspace, { lockHolder: token.name, lockTokenId: token.id, lockReason: reason });
}

/** A lock belongs to a person or a team, so it outlasts the token of one login. */
export function holdsLock(store: Store, { lockTokenId }: Workspace, { id }: Token): Promise<boolean> {
  return haveSameHolder(store, id, lockTokenId);
}

/** Release the lock of the token's holder, or with `force` anybody's. A run's lock ends only with the run. */
export async function unlockWorkspace(
  transaction: Transaction,
  id: string,
  token: Token,
  force: boolean,
): Promise<Workspace> {
  const workspace = await workspaceForUpdate(transaction, id);
  const { lockHolder, lockRunId, lockTokenId } = workspace;
  if (lockHolder === null) throw new RequestError(409, "The workspace is not locked.");
  // Clients take any 409 from force-unlock for a workspace that is not locked.
  if (force && lockRunId !== null)
    throw new RequestError(422, `The workspace is locked by ${lockRunId}. Cancel or discard that run instead.`);
  if (!force && !(await holdsLock(transaction, workspace, token))) {
    const holder = lockTokenId === null ? undefined : await findToken(transaction, lockTokenId);
    throw lockedError(workspace, holder?.teamId ? "Team" : "User");
  }
  const waiting = await unfinishedRuns(transaction, workspace, ["pending", "confirmed"]);
  for (const { workflowId } of waiting) await transaction.wake(workflowId);
  return updateWorkspace(transaction, workspace, unlocked);
}

/** Clients look for the words "is locked by", and then "Run", "Team" or "User". */
export function lockedError({ lockRunId, lockHolder }: Workspace, kind = "User"): RequestError {
  return new RequestError(409, `The workspace is locked by ${lockRunId === null ? kind : "Run"} ${lockHolder}.`);
}
