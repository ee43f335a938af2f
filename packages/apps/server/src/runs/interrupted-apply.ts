import {
  acceptInKept,
  discardInKept,
  type KeptState,
  type PendingRecovery,
  pendingInKept,
  recoverKept,
  unconfirmedInKept,
} from "landform/internal";
import { z } from "zod";
import type { Store, Transaction } from "../database/database.js";
import { secretsIn } from "../environment/variable-secrets.js";
import { RequestError } from "../errors.js";
import { newId } from "../ids.js";
import { deleteJournalEntry, readBatches } from "../store/journal.js";
import { lastStartedApply } from "../store/last-applies.js";
import { readArtifact } from "../store/run-artifacts.js";
import { findRun } from "../store/runs.js";
import { secretsAt } from "../store/secret-spans.js";
import { carriesJournal, parseJson } from "../store/state-file.js";
import { findStateVersion, readState, type StateAuthorship, sealState } from "../store/state-versions.js";
import type { Token } from "../store/tokens.js";
import { type Workspace, workspaceForUpdate } from "../store/workspaces.js";
import type { RunChange } from "./change-run.js";
import { variablesOfRun } from "./frozen-variables.js";
import { lockedError } from "./locks.js";
import { replaceState } from "./states.js";

// Before an interrupted apply gives up the lock, the server moves its journal into the state, which everybody reads. The
// journal of an encrypted state stays until a job or a client with the key recovers it.

/** Call this before a run ends that may have applied something. */
export async function recoverRun(change: RunChange): Promise<void> {
  if (change.workspace.lockRunId === change.run.id)
    change.workspace = await recoverWorkspace(change.transaction, change.workspace);
}

/** The transaction must have locked the workspace's row, and no job may write afterwards. */
export async function recoverWorkspace(transaction: Transaction, workspace: Workspace): Promise<Workspace> {
  const batches = await readBatches(transaction, workspace.id);
  if (batches.size === 0) return workspace;
  const kept = { batches, snapshot: await readState(transaction, workspace.stateVersionId) };
  const run = await lastStartedApply(transaction, workspace.id);
  const version = run && kept.snapshot === undefined ? await plannedVersion(transaction, run.id) : undefined;
  const authorship = { runId: run?.id ?? null, createdBy: run?.createdBy ?? "landform" };
  return save(transaction, workspace, kept, await recoverKept(kept, version), authorship);
}

interface Settlement {
  /** Forget what an interrupted apply may have left, or accept the objects that an apply has found wrong. */
  readonly action: "dismiss-interruption" | "accept-objects";
  readonly token: Token;
  /** The state version that the person's page showed. */
  readonly seenStateId: string | undefined;
}

/** A person has dealt with the objects of a notice. */
export async function settleRecords(
  transaction: Transaction,
  workspaceId: string,
  { action, token, seenStateId }: Settlement,
): Promise<void> {
  const found = await workspaceForUpdate(transaction, workspaceId);
  if (found.lockHolder !== null) throw lockedError(found);
  if (seenStateId !== undefined && seenStateId !== found.stateVersionId)
    throw new RequestError(409, "The state has changed since you opened this page. Look at the list again.");
  const workspace = await recoverWorkspace(transaction, found);
  const batches = await readBatches(transaction, workspaceId);
  const kept = { batches, snapshot: await readState(transaction, workspace.stateVersionId) };
  const settled = await (action === "accept-objects" ? acceptInKept(kept) : discardInKept(kept));
  await save(transaction, workspace, kept, settled, { createdBy: token.name, settlement: action });
}

/** Whether the journal may be that of a job which is still at work. */
export async function isJournalInUse(store: Store, { lockRunId }: Workspace): Promise<boolean> {
  const run = await findRun(store, lockRunId);
  return run?.status === "applying" && run.workerId !== null;
}

/** State versions that carry no journal. They never change, so a page need not decrypt one each time it is shown. */
const plainVersions = new Set<string | null>();
const mostPlainVersions = 10_000;

/** What interrupted applies have left to do, if anything. `unreadable`: the journal is encrypted or damaged. */
export async function findInterruption(
  store: Store,
  workspace: Workspace,
): Promise<PendingRecovery | "unreadable" | undefined> {
  const { id, stateVersionId, lockTokenId } = workspace;
  // A client that has the lock may be applying.
  if (lockTokenId !== null || (await isJournalInUse(store, workspace))) return undefined;
  const batches = await readBatches(store, id);
  const snapshot = await (batches.size === 0 ? readUnlessPlain : readState)(store, stateVersionId);
  if (batches.size === 0 && snapshot === undefined) return undefined;
  const pending = await pendingInKept({ snapshot, batches });
  if (pending === undefined) return "unreadable";
  return pending.recoverable.length + pending.objects.length + pending.unknown.length > 0 ? pending : undefined;
}

/** The addresses of the objects that an apply has found wrong. */
export async function findUnconfirmed(store: Store, stateVersionId: string): Promise<readonly string[]> {
  const snapshot = await readUnlessPlain(store, stateVersionId);
  return snapshot === undefined ? [] : unconfirmedInKept(snapshot);
}

/** Undefined if the state version carries neither a journal nor records. */
async function readUnlessPlain(store: Store, stateVersionId: string | null): Promise<Buffer | undefined> {
  if (plainVersions.has(stateVersionId)) return undefined;
  const snapshot = await readState(store, stateVersionId);
  if (snapshot && carriesJournal(snapshot)) return snapshot;
  if (plainVersions.size >= mostPlainVersions) plainVersions.clear();
  plainVersions.add(stateVersionId);
  return undefined;
}

async function save(
  transaction: Transaction,
  workspace: Workspace,
  before: KeptState,
  after: KeptState,
  authorship: Pick<StateAuthorship, "runId" | "createdBy" | "settlement">,
): Promise<Workspace> {
  for (const name of before.batches.keys())
    if (!after.batches.has(name)) await deleteJournalEntry(transaction, workspace.id, name);
  if (after.snapshot === undefined || after.snapshot === before.snapshot) return workspace;
  const { secretSpans = [] } = (await findStateVersion(transaction, workspace.stateVersionId)) ?? {};
  const { frozen, present } = await variablesOfRun(transaction, authorship.runId ?? "", workspace);
  const secrets = new Set([
    ...secretsAt(Buffer.from(before.snapshot ?? []), secretSpans),
    ...[...frozen, ...present].filter(({ isSensitive }) => isSensitive).flatMap(secretsIn),
  ]);
  const state = await sealState(transaction.keys, newId("sv"), Buffer.from(after.snapshot), [...secrets]);
  await replaceState(transaction, workspace, state, authorship);
  return workspaceForUpdate(transaction, workspace.id);
}

async function plannedVersion(store: Store, runId: string): Promise<string | undefined> {
  const plan = await readArtifact(store, runId, "json");
  return z.object({ terraform_version: z.string() }).safeParse(plan && parseJson(plan)).data?.terraform_version;
}
