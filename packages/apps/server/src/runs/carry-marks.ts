import { dialects } from "@landform/dialect";
import {
  carryMarks,
  isUnusable,
  type MarksRecord,
  marksOfVersion,
  noRecord,
  type VersionMarks,
  withPushedVersion,
  withVersion,
} from "@landform/plan/marks";
import { readStateFile, type State } from "@landform/state";
import type { Transaction } from "../database/database.js";
import { findStateVersion, readState, type StateVersion } from "../store/state-versions.js";
import { readMarks, writeMarks } from "../store/stored-marks.js";

/**
 * Update the record of marks for a version that no run has written. A restore takes the marks of the restored version, and a
 * client's edit, such as `state mv`, those of the version before it. Any other upload has no record.
 */
export async function recordClientWrite(
  transaction: Transaction,
  version: StateVersion,
  previousId: string | null,
): Promise<void> {
  const record = await readMarks(transaction, version.workspaceId);
  if (record === noRecord || isUnusable(record)) return;
  const base = await findStateVersion(transaction, previousId);
  // A forced upload can take a serial that an earlier version has.
  const isNewer = base !== undefined && version.serial > base.serial;
  const marks = isNewer ? await marksFor(transaction, record, base, version) : undefined;
  const next = base && marks ? withVersion(record, base, version, marks) : withPushedVersion(record, version);
  if (next !== record) await writeMarks(transaction, version.workspaceId, next);
}

async function marksFor(
  transaction: Transaction,
  record: MarksRecord,
  base: StateVersion,
  version: StateVersion,
): Promise<VersionMarks | undefined> {
  const restored = await findStateVersion(transaction, version.restoredFrom);
  if (restored !== undefined) return restored.lineage === "" ? undefined : marksOfVersion(record, restored);
  if (base.lineage === "" || base.lineage !== version.lineage) return undefined;
  const [before, after] = [await stateOf(transaction, base), await stateOf(transaction, version)];
  const carried = before && after && carryMarks(after, { state: before, marks: marksOfVersion(record, base) });
  return carried?.hasNewValues === false ? carried.marks : undefined;
}

/** Undefined if it is encrypted, or has an unknown form. */
async function stateOf(transaction: Transaction, { id }: StateVersion): Promise<State | undefined> {
  const content = await readState(transaction, id);
  return content && readStateFile(content, dialects.tofu).value?.state;
}
