import { commandOfOperation } from "@landform/backends";
import type { Diagnostic, WithDiagnostics } from "@landform/diagnostics";
import type { StateUse } from "@landform/state";
import type { Project } from "../project.js";
import type { StateOptions } from "../state/state-options.js";

/** The operation that opens a state, by the name that its lock records. Terraform names a console "Invalid". */
export type StateOperation =
  | "OperationTypePlan"
  | "OperationTypeApply"
  | "OperationTypeInvalid"
  | "import"
  | "taint"
  | "untaint"
  | "state-mv"
  | "state-rm"
  | "state-replace-provider"
  | "state-push"
  | "state-restore"
  | "state-recover"
  | "state-resolve"
  | "state-delete"
  | "workspace-new";

/** The caller's choices for opening a state. */
export interface StateAccess {
  readonly lock: boolean;
  readonly lockTimeoutMs: number;
  /** `-state`, `-state-out` and `-backup`. */
  readonly statePath?: string | undefined;
  readonly stateOutPath?: string | undefined;
  readonly backupPath?: string | undefined;
  /** Set only by operations that edit the state. */
  readonly ignoreRemoteVersion?: boolean | undefined;
  readonly isDryRun?: boolean | undefined;
  readonly signal?: AbortSignal | undefined;
  readonly onSlowLock?: StateOptions["onSlowLock"];
  readonly onLockWait?: StateOptions["onLockWait"];
  readonly onNotice?: StateOptions["onNotice"];
}

/** Users run these operations without a lock, even during an apply. */
const readOnlyOperations: ReadonlySet<StateOperation> = new Set(["OperationTypePlan", "OperationTypeInvalid"]);

/**
 * These always keep a backup with the time in its name. They edit the file at `statePath` whatever the backend, while
 * other operations ignore it with a remote backend.
 */
const fileOperations: ReadonlySet<StateOperation> = new Set([
  "state-mv",
  "state-rm",
  "state-replace-provider",
  "state-restore",
]);

/** The commands that keep a copy of the state which they replace, by their operation. */
const surgeries: Partial<Record<StateOperation, string>> = {
  "state-mv": "state mv",
  "state-rm": "state rm",
  "state-replace-provider": "state replace-provider",
  "state-push": "state push",
  "state-restore": "state recover -restore",
};

/** These ask for what interrupted runs have left, or would delete it. */
const journalOperations: ReadonlySet<StateOperation> = new Set(["state-recover", "state-delete"]);

/** The rules for the lock, the backup and the journal of each operation. */
export function stateOptionsFor(operation: StateOperation, access: StateAccess): StateOptions {
  const { lock, statePath, stateOutPath, signal, onSlowLock, onLockWait, onNotice } = access;
  const editsFile = fileOperations.has(operation);
  const backupPath = editsFile && access.backupPath === "-" ? undefined : access.backupPath;
  const surgery = surgeries[operation];
  const mayWrite = !readOnlyOperations.has(operation) && access.isDryRun !== true;
  const readsPast = operation === "state-restore" || (operation === "state-resolve" && !mayWrite);
  const command =
    operation === "state-restore" || operation === "state-resolve" ? "state recover" : commandOfOperation(operation);
  return {
    local: {
      ...(statePath !== undefined && { statePath }),
      ...(stateOutPath !== undefined && { stateOutPath }),
      ...(backupPath !== undefined && { backupPath }),
      ...(editsFile && { backupSuffix: `.${Math.floor(Date.now() / 1000)}.backup` }),
    },
    ...(lock && { lock: { operation, timeoutMs: access.lockTimeoutMs } }),
    bypassesBackend: statePath !== undefined && editsFile,
    uses: stateUses(operation, access),
    writesUnlocked: !lock && !readOnlyOperations.has(operation),
    ...(readOnlyOperations.has(operation) && { onlyPlans: true }),
    ...(mayWrite && { intent: { command } }),
    ...(operation === "state-resolve" && { recovers: false }),
    ...(readsPast && { acceptsDamage: true }),
    ...(journalOperations.has(operation) && { findsSideObjects: true }),
    ...(surgery !== undefined && { surgery }),
    ...(access.ignoreRemoteVersion === true && { ignoresRemoteVersion: true }),
    ...(access.isDryRun === true && { isDryRun: true }),
    ...(signal && { signal }),
    ...(onSlowLock && { onSlowLock }),
    ...(onLockWait && { onLockWait }),
    ...(onNotice && { onNotice }),
  };
}

function stateUses(operation: StateOperation, { ignoreRemoteVersion }: StateAccess): StateUse[] {
  const runs: StateUse[] = operation === "import" || operation.startsWith("OperationType") ? [{ kind: "run" }] : [];
  return ignoreRemoteVersion === undefined ? runs : [...runs, { kind: "edit", ignoreRemoteVersion }];
}

/**
 * The errors of an opened project that forbid editing its state: those of the root module, which names the backend, and
 * unmet version requirements of any module.
 */
export function editProblems({ value, diagnostics }: WithDiagnostics<Project>): readonly Diagnostic[] {
  if (value.rootErrors.length > 0) return value.rootErrors;
  return diagnostics.filter(({ extra }) => extra?.kind === "requiredVersion");
}
