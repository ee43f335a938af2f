import type { Diagnostic } from "@landform/diagnostics";
import type { JournalTarget } from "../state/journal/find-journal.js";
import { listSideObjects } from "../state/journal/journal-batches.js";
import { afterMigration, SessionMarks } from "../state/session-marks.js";
import type { MigrationAccess, OpenedState } from "./migration-lock.js";

interface MarkedState extends OpenedState {
  readonly target: JournalTarget | undefined;
}

/** Make the next write of `destination` carry the record of marks of `source`. Failures are warnings. */
export async function copyMarks(
  access: MigrationAccess,
  source: MarkedState,
  destination: MarkedState,
): Promise<readonly Diagnostic[]> {
  const { marks, warnings } = await marksOf(access, source);
  const { marks: copy } = await marksOf(access, destination);
  copy.defaultRecorder = afterMigration({ file: source.manager.stored, marks: marks.text });
  destination.manager.marksHooks = copy;
  return warnings;
}

async function marksOf({ encryption, declinesRecovery }: MigrationAccess, { store, manager, target }: MarkedState) {
  const sideObjects = declinesRecovery === true ? undefined : store.sideObjects;
  const marks = new SessionMarks({ target, encryption }, true);
  return { marks, warnings: await marks.read(sideObjects, await listSideObjects(sideObjects), manager.stored) };
}
