import type { Diagnostic, WithDiagnostics } from "@landform/diagnostics";
import { hasErrors } from "@landform/diagnostics";
import { describeLock, formatStateFile, overrideStore, StateManager, type StateStore } from "@landform/state";
import type { BackendContext } from "./backend.js";
import { newLockInfo } from "./new-lock-info.js";
import { problem } from "./remote-problems.js";

/** Create a workspace by storing an empty state, under a lock if the store has one. */
export async function makeWorkspace(
  store: StateStore,
  { dialect, log, readOnly, stateEncryption }: BackendContext,
): Promise<WithDiagnostics<StateStore | undefined>> {
  if (readOnly === true) return { value: emptyIfMissing(store, dialect), diagnostics: [] };
  const encryption = await stateEncryption?.();
  if (encryption !== undefined && hasErrors(encryption.diagnostics))
    return { value: undefined, diagnostics: encryption.diagnostics };
  const { locking } = store;
  const lock = await locking?.tryLock(newLockInfo("init", dialect));
  if (lock !== undefined && lock.kind !== "locked") {
    const detail = lock.kind === "held" && lock.holder !== undefined ? describeLock(lock.holder) : "";
    return { value: undefined, diagnostics: [{ ...problem(`failed to lock state: ${lock.message}`), detail }] };
  }
  const problems = await storeEmpty(new StateManager(store, dialect, log, encryption?.value));
  const unlocked = lock && (await locking?.unlock(lock.id));
  const diagnostics =
    unlocked?.kind === "failed" ? [...problems, problem(`error unlocking state: ${unlocked.message}`)] : problems;
  return { value: hasErrors(diagnostics) ? undefined : store, diagnostics };
}

/** A reader sees what it would after creating the workspace. It must not write: it does not have the owner's encryption. */
function emptyIfMissing(store: StateStore, dialect: BackendContext["dialect"]): StateStore {
  const empty = Buffer.from(formatStateFile(new StateManager(store, dialect).file(), "indented", dialect));
  const read = async () => {
    const { value = empty, diagnostics } = await store.read();
    return { value, diagnostics };
  };
  return overrideStore(store, { read });
}

async function storeEmpty(manager: StateManager): Promise<readonly Diagnostic[]> {
  const problems = await manager.refresh();
  return hasErrors(problems) || manager.exists ? problems : manager.persist();
}
