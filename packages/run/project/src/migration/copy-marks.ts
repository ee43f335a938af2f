import type { Diagnostic } from "@landform/diagnostics";
import type { JournalTarget } from "../state/find-journal.js";
import { listSideObjects } from "../state/journal-batches.js";
import { SessionMarks } from "../state/session-marks.js";
import type { MigrationAccess, OpenedState } from "./migration-lock.js";

interface MarkedState extends OpenedState {
  readonly target: JournalTarget | undefined;
}

/** Give a migrated state the record of marks that it had in its source. Failures are warnings. */
export async function copyMarks(
  access: MigrationAccess,
  source: MarkedState,
  destination: MarkedState,
): Promise<readonly Diagnostic[]> {
  const [from, to] = [source.manager.stored, destination.manager.stored];
  const { marks, warnings } = await marksOf(access, source);
  if (from === undefined || to === undefined || marks.text === undefined) return warnings;
  const { marks: copy } = await marksOf(access, destination);
  const saved = await copy.save(marks.text);
  const isSameVersion = from.lineage === to.lineage && from.serial === to.serial;
  return [...warnings, ...saved, ...(isSameVersion ? [] : await copy.afterPush(from, to, from))];
}

async function marksOf({ encryption, declinesRecovery }: MigrationAccess, { store, manager, target }: MarkedState) {
  const sideObjects = declinesRecovery === true ? undefined : store.sideObjects;
  const marks = new SessionMarks({ target, encryption }, true);
  return { marks, warnings: await marks.read(sideObjects, await listSideObjects(sideObjects), manager.stored) };
}
