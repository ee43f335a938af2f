import { saveErroredState } from "@landform/backends";
import type { Diagnostic } from "@landform/diagnostics";
import type { Encryption } from "@landform/encryption";
import { isStateConflict, type StateFile, type StateManager } from "@landform/state";
import type { Project } from "../project.js";
import type { RunJournal } from "./journal/run-journal.js";
import type { SnapshotWriter } from "./snapshot-writer.js";

/**
 * The result of a save. `stateJson` is set if the state could not be written anywhere, and must be shown to the user.
 */
export interface SavedState {
  readonly diagnostics: readonly Diagnostic[];
  readonly stateJson?: string;
}

interface UnsavedRun {
  readonly manager: StateManager;
  readonly snapshots: SnapshotWriter;
  readonly journal: RunJournal | undefined;
  readonly encryption: Encryption;
}

/** Write `errored.tfstate`, after the backend has refused the final state with `errors`. */
export async function keepErroredState(
  project: Project,
  errors: readonly Diagnostic[],
  run: UnsavedRun,
): Promise<SavedState> {
  // The run that took the lock may have written the state, or only have recovered this run's journal.
  const causes = errors.some(({ extra }) => extra?.kind === "lockLost") ? await run.manager.checkUnchanged() : [];
  const isOvertaken = [...errors, ...causes].some(isStateConflict);
  return saveErroredState(erroredFile(errors, run), project.directory, project.dialect, run.encryption.state, {
    isOvertaken,
    ...recoveryOf(project),
  });
}

/**
 * `state push` must find this newer than the stored snapshot, and than one recovered from a partial journal, but not
 * newer than a snapshot of another run.
 */
function erroredFile(errors: readonly Diagnostic[], { manager, snapshots, journal }: UnsavedRun): StateFile {
  const file = snapshots.unsavedFile();
  if (errors.some((error) => isStateConflict(error) || error.extra?.kind === "lockLost"))
    return { ...file, serial: Math.max(manager.storedSerial, manager.recoveredSerial) + 1 };
  return journal?.isPartial === true ? { ...file, serial: file.serial + 1 } : file;
}

/** What tells the unsaved state of an environment from those of the others in its directory. */
function recoveryOf({ instance, dataDirectory, workspace }: Project) {
  const selection = workspace === "default" ? "" : ` TF_WORKSPACE=${workspace}`;
  return instance === undefined ? {} : { instance, environment: `TF_DATA_DIR=${dataDirectory.name}${selection}` };
}
