// The record of the parts of a workspace's states that come from secrets (docs/contributing/design/secrets.md).

import { decodeRecord, encodeRecord, type MarksRecord, marksOfVersion } from "@landform/plan/marks";
import type { Store } from "../database/database.js";
import { marksName } from "../job/protocol.js";
import { readJournalEntry, writeJournalEntry } from "./journal.js";
import type { StateVersion } from "./state-versions.js";

export async function readMarks(store: Store, workspaceId: string): Promise<MarksRecord> {
  return decodeRecord((await readJournalEntry(store, workspaceId, marksName))?.toString());
}

export function writeMarks(store: Store, workspaceId: string, record: MarksRecord): Promise<void> {
  return writeJournalEntry(store, workspaceId, marksName, Buffer.from(encodeRecord(record)));
}

/** Whether an apply has recorded all the secrets of a version. */
export async function hasRecord(
  store: Store,
  version: Pick<StateVersion, "workspaceId" | "lineage" | "serial">,
): Promise<boolean> {
  return version.lineage !== "" && marksOfVersion(await readMarks(store, version.workspaceId), version).isComplete;
}
