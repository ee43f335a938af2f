import { dialects } from "@landform/dialect";
import {
  carryMarks,
  decodeRecord,
  isUnusable,
  type MarksRecord,
  marksOfVersion,
  noRecord,
  type VersionMarks,
  withPushedVersion,
  withVersion,
} from "@landform/plan/marks";
import { readStateFile, type StateFile } from "@landform/state";
import type { Transaction } from "../database/database.js";
import { findStateVersion, readState, type StateVersion } from "../store/state-versions.js";
import { readMarks, writeMarks } from "../store/stored-marks.js";

/**
 * Update the record of marks for a version that no run has written. A restore takes the marks of the restored version, and a
 * client's upload without new values, such as `state mv`, those of the version before it. Any other upload has no record.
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
  const [before, after] = [await fileOf(transaction, base), await fileOf(transaction, version)];
  if (before === undefined || after === undefined) return undefined;
  const { state } = after;
  const { marks, hasNewValues } = carryMarks(state, { state: before.state, marks: marksOfVersion(record, base) });
  if (hasNewValues) return undefined;
  // An apply without changes can add marks. It ends none, because a client does not know the server's sensitive variables.
  const uploaded = { state, marks: decodeRecord(after.marks).latest };
  const { objects, keys, outputs } = carryMarks(state, { state, marks }, [uploaded]).marks;
  return { ...marks, objects, keys, outputs };
}

/** Undefined if it is encrypted, or has an unknown form. */
async function fileOf(transaction: Transaction, { id }: StateVersion): Promise<StateFile | undefined> {
  const content = await readState(transaction, id);
  return content && readStateFile(content, dialects.tofu).value;
}
