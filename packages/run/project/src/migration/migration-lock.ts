import { type Diagnostic, hasErrors } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import type { JournalEncryption } from "@landform/encryption";
import type { LockOptions, StateEncryption, StateManager, StateStore } from "@landform/state";
import type { ProcessEnvironment } from "@landform/system";
import type { JournalTarget } from "../state/journal/find-journal.js";
import { listBatches } from "../state/journal/journal-batches.js";
import { needsRecovery, recoverState } from "../state/journal/recover-state.js";
import { HeldLock } from "../state/lock/held-lock.js";
import { jobOfLock, type Writer } from "../state/writer.js";

/** How a migration locks and reads the states in both places. */
export interface MigrationAccess {
  readonly dialect: Dialect;
  /** Names the CI job in the locks. */
  readonly env?: ProcessEnvironment;
  readonly encryption?: StateEncryption | undefined;
  readonly journalEncryption?: JournalEncryption | undefined;
  /** None: do not lock. */
  readonly lock?: Pick<LockOptions, "timeoutMs" | "onWait">;
  readonly leaseMs: number;
  /** With `recovery = false`, only the source is searched for a journal, which could not be found afterwards. */
  readonly declinesRecovery?: boolean;
  readonly findWriter?: (store: StateStore) => Promise<Writer | undefined>;
}

export interface OpenedState {
  readonly store: StateStore;
  readonly manager: StateManager;
  readonly writer: Writer | undefined;
}

export interface LockedState {
  /** Release it also after errors. Undefined if the state is not locked. */
  readonly lock: HeldLock | undefined;
  readonly diagnostics: readonly Diagnostic[];
}

/**
 * Lock a state as a run does, read it again, and recover its interrupted runs. A journal that stayed behind would be
 * lost in the source, and be mixed into the copy in the destination.
 */
export async function lockAndRecover(
  { dialect, env = {}, journalEncryption, lock: options, leaseMs, declinesRecovery }: MigrationAccess,
  { store, manager, writer }: OpenedState,
  operation: string,
  source?: { readonly workspace: string; readonly target: JournalTarget | undefined },
): Promise<LockedState> {
  const diagnostics: Diagnostic[] = [];
  const notify = (warning: Diagnostic) => diagnostics.push(warning);
  const job = jobOfLock(env, writer);
  const held =
    options && (await HeldLock.acquire(store, { ...options, dialect, operation, leaseMs, notify, writer, job }));
  if (held !== undefined && hasErrors(held.diagnostics)) return { lock: undefined, diagnostics: held.diagnostics };
  const isSearched = declinesRecovery !== true || source !== undefined || manager.journal?.run !== undefined;
  const sideObjects = isSearched ? store.sideObjects : undefined;
  const { workspace: migratedWorkspace, target } = source ?? {};
  const [problems, batches] = await Promise.all([manager.refresh(), listBatches(sideObjects)]);
  if (hasErrors(problems)) diagnostics.push(...problems);
  else if (target !== undefined || needsRecovery(manager, batches)) {
    const places = { manager, sideObjects, batches, target, dialect, encryption: journalEncryption };
    const locksEndWithConnection = store.locking?.endsWithConnection === true;
    diagnostics.push(...(await recoverState({ ...places, locksEndWithConnection, migratedWorkspace })).diagnostics);
  }
  return { lock: held?.value, diagnostics };
}
