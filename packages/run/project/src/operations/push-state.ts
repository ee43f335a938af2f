import { type Diagnostic, hasErrors, joinDiagnostics } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import {
  formatStateFile,
  isEmptyState,
  isEncryptedState,
  isEncryptionProblem,
  readStateFile,
  type StateFile,
} from "@landform/state";
import type { Project } from "../project.js";
import type { StateSession } from "../state/state-session.js";

export type PushedState =
  | {
      readonly kind: "read";
      /** Without the journal that `plain` may carry. */
      readonly file: StateFile;
      readonly plain: Uint8Array;
      readonly diagnostics: readonly Diagnostic[];
    }
  | { readonly kind: "undecryptable" | "unreadable"; readonly message: string };

/** The stored state as decrypted text; undefined if there is none. */
export function pullState({ dialect }: Pick<Project, "dialect">, { manager }: StateSession): string | undefined {
  const layout = hasFeature(dialect, "compactStateJson") ? "compact" : "indented";
  return manager.exists ? formatStateFile(manager.file(), layout, dialect) : undefined;
}

/** Read a state as `pullState` returns it, or encrypted as it is stored, which `errored.tfstate` is too. */
export async function readPushedState(
  { encryption, dialect }: Pick<Project, "encryption" | "dialect">,
  bytes: Uint8Array,
): Promise<PushedState> {
  const { state } = (await encryption()).value ?? {};
  const decrypted = state !== undefined && isEncryptedState(bytes) ? await state.decrypt(bytes) : { plain: bytes };
  if (isEncryptionProblem(decrypted)) return { kind: "undecryptable", message: decrypted.message };
  const { value: file, diagnostics } = readStateFile(decrypted.plain, dialect);
  if (hasErrors(diagnostics)) return { kind: "unreadable", message: joinDiagnostics(diagnostics) };
  if (file === undefined) return { kind: "unreadable", message: "no state" };
  return { kind: "read", file, plain: decrypted.plain, diagnostics };
}

/**
 * Replace the stored state. Without `force`, a file with another lineage or an older serial is refused.
 * With `restoredSerial`, it is an earlier version of this state. It gets that serial, and keeps that version's record of marks.
 */
export async function pushState(
  session: StateSession,
  file: StateFile,
  force: boolean,
  { restoredSerial }: { readonly restoredSerial?: number } = {},
): Promise<readonly Diagnostic[]> {
  const { manager } = session;
  const isRestore = restoredSerial !== undefined;
  const refusal = manager.replace(file, { force: force || session.completesRecovery(file) });
  if (refusal !== undefined) {
    const detail = `${refusal}.\n\nCheck the file and the workspace. With -force, the file replaces the stored state, and objects that it lacks are no longer managed.`;
    return [{ severity: "error", summary: "Failed to write state", detail }];
  }
  const kept = await session.copies.keep(file.state);
  if (hasErrors(kept)) return kept;
  // A serial that is used a second time would revive the plans that were saved for it, also in other tools.
  const { exists, storedSerial, stored } = manager;
  // Without a state to follow, the dialect may be a guess. The restored release chooses that of later runs.
  const wasLost = stored === undefined || (stored.lineage !== file.lineage && isEmptyState(stored.state));
  const saved = await manager.persist({
    terraformVersion: isRestore && wasLost ? file.terraformVersion : undefined,
    raisesSerial: isRestore || file.serial < storedSerial,
    minimumSerial: restoredSerial ?? (exists ? storedSerial + 1 : 0),
    recordMarks: session.marks.afterPush(file, isRestore),
  });
  return [...kept, ...saved];
}
