// A freeze is an ordinary lock, so Terraform and OpenTofu respect it too. It has no heartbeat, so no run takes it over.
import { newLockInfo } from "@landform/backends";
import { type Diagnostic, escapeLine, hasErrors, quoted, type WithDiagnostics } from "@landform/diagnostics";
import { commandOf, shellWord } from "@landform/dialect";
import {
  acquireStateLock,
  freezeInfo,
  freezeOperation,
  isFreeze,
  type LockOptions,
  type StateLocking,
} from "@landform/state";
import { findCiJob, isReadOnlyMode, readOnlyRefusal } from "@landform/system";
import { recoverySettings } from "../state/journal/recovery-settings.js";
import { withTakeover } from "../state/lock/lock-lease.js";
import type { OpenedLock } from "./open-lock.js";
import { readLock, type StateLock, takenLock } from "./read-lock.js";

/** The lock after a freeze or a thaw. */
export interface LockChange {
  readonly lock: StateLock;
  /** False if the state was frozen already, or had no freeze to end. */
  readonly isChanged: boolean;
}

type Changed = WithDiagnostics<LockChange | undefined>;

/** How a freeze waits for a run's lock. */
export type FreezeWait = Pick<LockOptions, "timeoutMs" | "signal" | "onWait">;

/** With the rest of the lock, this fits into the smallest place that a backend has for it. */
const longestReason = 500;

export function freezeReasonProblems(reason: string): readonly Diagnostic[] {
  if (reason.trim() !== "" && escapeLine(reason).length <= longestReason) return [];
  const detail = `A freeze needs a reason of 1 to ${longestReason} characters. Every run that it stops shows that text.`;
  return [{ severity: "error", summary: "Invalid reason for a freeze", detail }];
}

/**
 * Stop all runs that lock. A freeze that is already there stays, with its reason. Without `wait`, it makes one attempt.
 * With it, it also takes over an abandoned lock, which the next apply would otherwise do.
 */
export async function freezeState(opened: OpenedLock, reason: string, wait?: FreezeWait): Promise<Changed> {
  const { project, store, backendType } = opened;
  const { dialect, env } = project;
  if (isReadOnlyMode(env)) return failed(readOnlyRefusal("freeze a state"));
  if (!canFreeze(store.locking)) return failed(cannotFreeze(backendType, store.locking));
  const notices: Diagnostic[] = [];
  const locking = wait === undefined ? store.locking : await contender(opened, store.locking, wait, notices);
  const info = { ...newLockInfo(freezeOperation, dialect), info: freezeInfo(reason.toWellFormed(), findCiJob(env)) };
  const { value: id, diagnostics } = await acquireStateLock(locking, info, { dialect, timeoutMs: 0, ...wait });
  if (id !== undefined) {
    const warnings = [...notices, ...diagnostics, ...(await thawWarnings(opened, id))];
    return { value: { lock: takenLock({ ...info, id }), isChanged: true }, diagnostics: warnings };
  }
  if (!diagnostics.some(({ extra }) => extra?.kind === "stateFrozen")) return failed(...notices, ...diagnostics);
  const { value: lock, diagnostics: problems } = await readLock(opened);
  if (lock === undefined) return failed(...problems);
  return lock.kind === "frozen" ? unchanged(lock) : failed(...diagnostics);
}

/** Read a new freeze back. If it reads as an ordinary lock, it stays, because it still stops every apply. */
async function thawWarnings(opened: OpenedLock, id: string): Promise<readonly Diagnostic[]> {
  const found = await opened.store.locking?.holder?.();
  if (found?.kind !== "done" || found.value?.id !== id || isFreeze(found.value)) return [];
  const detail = `The state is locked, but this server has not kept the lock's reason. So runs do not show it, and -thaw cannot tell the freeze from a run. To end the freeze, run:\n    ${forceUnlockCommand(opened, id)}`;
  return [{ severity: "warning", summary: "A thaw cannot end this freeze", detail }];
}

function forceUnlockCommand({ project }: OpenedLock, id: string): string {
  return `${commandOf(project.dialect)} force-unlock ${shellWord(id)}`;
}

/** End a freeze. Any other lock stays, and is an error if it may be a freeze too. */
export async function thawState(opened: OpenedLock): Promise<Changed> {
  const { project, store } = opened;
  if (isReadOnlyMode(project.env)) return failed(readOnlyRefusal("thaw a state"));
  const { value: lock, diagnostics } = await readLock(opened);
  if (lock === undefined) return failed(...diagnostics);
  if (lock.kind === "locked" && lock.mayBeFreeze) return failed(unknownPurpose(opened, lock.id));
  if (lock.kind !== "frozen" || store.locking === undefined) return unchanged(lock);
  const released = await store.locking.unlock(lock.id, { isThaw: true });
  const { value: after } = await readLock(opened);
  if (released.kind === "unlocked" && after?.kind !== "frozen")
    return { value: { lock: { kind: "unlocked" }, isChanged: true }, diagnostics: [] };
  // Somebody else may have been faster.
  if (after !== undefined && after.kind !== "frozen") return unchanged(after);
  const detail = released.kind === "unlocked" ? stillFrozen : released.message;
  return failed({ severity: "error", summary: "Failed to thaw the state", detail });
}

const stillFrozen = 'The lock was released, but the state is still frozen. Run "state locks" to see by whom.';

function unknownPurpose(opened: OpenedLock, id: string): Diagnostic {
  const detail = `The state is still locked. This server keeps no reason with a lock, so a thaw cannot tell a freeze from a run. If the state was frozen and no run holds the lock, run:\n    ${forceUnlockCommand(opened, id)}`;
  return { severity: "error", summary: "Failed to thaw the state", detail };
}

/** The lock must outlive this process, and a thaw must be able to tell it from a run's. */
function canFreeze(locking: StateLocking | undefined): locking is StateLocking {
  return locking?.holder !== undefined && !locking.endsWithProcess && !locking.endsWithConnection;
}

function cannotFreeze(backendType: string, locking: StateLocking | undefined): Diagnostic {
  const backend = `The ${quoted(backendType)} backend`;
  let cause = `${backend} cannot show who holds its lock, so -thaw could not tell a freeze from the lock of a running apply.`;
  if (locking === undefined) cause = `${backend} is configured without locking.`;
  else if (locking.endsWithProcess) cause = "The lock of a local state ends with the process that holds it.";
  else if (locking.endsWithConnection) cause = `${backend} ends a lock with the connection that holds it.`;
  const detail = `${cause} Stop this state's applies in another way, such as by pausing its pipeline.`;
  return { severity: "error", summary: "This state cannot be frozen", detail };
}

async function contender(
  { project, store: { sideObjects } }: OpenedLock,
  locking: StateLocking,
  { signal }: FreezeWait,
  notices: Diagnostic[],
): Promise<StateLocking> {
  const { value: settings, diagnostics } = await recoverySettings(project);
  if (sideObjects === undefined || settings.leaseMs === 0 || hasErrors(diagnostics)) return locking;
  return withTakeover(locking, { sideObjects, signal, notify: project.onNotice ?? ((each) => notices.push(each)) });
}

function unchanged(lock: StateLock): Changed {
  return { value: { lock, isChanged: false }, diagnostics: [] };
}

function failed(...diagnostics: readonly Diagnostic[]): Changed {
  return { value: undefined, diagnostics };
}
