import type { Diagnostic, WithDiagnostics } from "@landform/diagnostics";
import { hasErrors } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import {
  infoWithJob,
  isStateConflict,
  type LockInfo,
  notAcquired,
  StateManager,
  type StateStore,
} from "@landform/state";
import { findCiJob } from "@landform/system";
import type { BackendContext } from "./backend.js";
import { newLockInfo } from "./new-lock-info.js";
import { problem } from "./remote-problems.js";

/**
 * Create a workspace by storing an empty state, under a lock if the store has one. With `conditional`, a view of the store
 * whose write cannot replace another's, no lock is taken: after a kill, nobody could unlock a workspace that does not exist.
 * A reader creates nothing, and finds no state in the store.
 */
export async function makeWorkspace(
  store: StateStore,
  { dialect, env, log, readOnly, stateEncryption }: BackendContext,
  conditional?: StateStore,
): Promise<WithDiagnostics<StateStore | undefined>> {
  if (readOnly === true) return { value: store, diagnostics: [] };
  const encryption = await stateEncryption?.();
  if (encryption !== undefined && hasErrors(encryption.diagnostics))
    return { value: undefined, diagnostics: encryption.diagnostics };
  const { locking } = store;
  const manager = new StateManager(conditional ?? store, dialect, log, encryption?.value);
  if (conditional !== undefined) {
    const holder = await locking?.holder?.();
    if (holder?.kind === "done" && holder.value !== undefined)
      return notLocked("another run holds the lock", holder.value, dialect);
    const diagnostics = (await storeEmpty(manager)).filter((each) => !isStateConflict(each));
    return { value: hasErrors(diagnostics) ? undefined : store, diagnostics };
  }
  const lock = await locking?.tryLock({ ...newLockInfo("init", dialect), info: infoWithJob("", findCiJob(env)) });
  if (lock !== undefined && lock.kind !== "locked")
    return notLocked(lock.message, lock.kind === "held" ? lock.holder : undefined, dialect);
  const problems = await storeEmpty(manager);
  const unlocked = lock && (await locking?.unlock(lock.id));
  const diagnostics =
    unlocked?.kind === "failed" ? [...problems, problem(`error unlocking state: ${unlocked.message}`)] : problems;
  return { value: hasErrors(diagnostics) ? undefined : store, diagnostics };
}

function notLocked(message: string, holder: LockInfo | undefined, dialect: Dialect): WithDiagnostics<undefined> {
  const explained = holder && notAcquired({}, { kind: "held", message, holder }, dialect);
  const error = problem(`failed to lock state: ${message}`);
  return { value: undefined, diagnostics: [explained ? { ...explained, summary: error.summary } : error] };
}

async function storeEmpty(manager: StateManager): Promise<readonly Diagnostic[]> {
  const problems = await manager.refresh();
  return hasErrors(problems) || manager.exists ? problems : manager.persist();
}
