// The changes of an interrupted apply are stored by the next run, under that run's lock. The snapshot's mark tells whose they are.
import { decodeNote, type HistoryEntry, type HistoryResult, type StoredVersion } from "@landform/state";
import type { ReadVersion } from "./version-reader.js";
import type { ReadWrite } from "./walk-history.js";

/** A version that somebody has copied back has the mark too, but does not raise the serial. */
export function isRecovery(version: ReadVersion, previous: ReadVersion | undefined): boolean {
  if (markOf(version) === undefined) return false;
  return previous === undefined || (previous.serial ?? Number.POSITIVE_INFINITY) < (version.serial ?? 0);
}

/** The write of a recovery, with the interrupted run as its author, or with none. */
export function creditRecovery({ write, version }: ReadWrite): HistoryEntry {
  const { versions, author, warning } = write;
  const note = decodeNote(markOf(version)?.note);
  // The other versions are those of the interrupted run itself.
  if (note === undefined) return { versions, warning, author: versions.length > 1 ? author : undefined };
  const { run: _, deletesNothing: __, ...facts } = note;
  return { versions, author: { source: "note", ...facts } };
}

/** One write, if `later` is a recovery and `earlier` has the snapshots of the run that it recovers. */
export function joinRecovery(later: ReadWrite, earlier: ReadWrite): ReadWrite | undefined {
  const run = earlier.version.file?.journal?.run?.id;
  if (run === undefined || run !== markOf(later.version)?.run) return undefined;
  const [first, ...others] = later.write.versions;
  return { ...later, write: { ...earlier.write, versions: [first, ...others, ...earlier.write.versions] } };
}

/**
 * A run's own writes, and the recovery with which it began. `listed` is the oldest part of `whole`. Undefined if it made
 * none. A write with a note needs no such check, because a recovery carries the note of the other run.
 */
export async function splitRecovery(
  whole: ReadWrite,
  listed: HistoryEntry,
  read: (version: StoredVersion) => Promise<HistoryResult<ReadVersion>>,
): Promise<HistoryResult<{ readonly own: ReadWrite; readonly recovery: ReadWrite } | undefined>> {
  const [newest, ...others] = whole.write.versions;
  const oldest = others.pop();
  if (oldest === undefined || listed.versions.length === 1 || listed.author?.source !== "lock")
    return { kind: "done", value: undefined };
  const found = await read(oldest);
  if (found.kind !== "done") return found;
  if (markOf(found.value) === undefined) return { kind: "done", value: undefined };
  const own: ReadWrite = { ...whole, write: { ...whole.write, versions: [newest, ...others] } };
  return { kind: "done", value: { own, recovery: { write: { versions: [oldest] }, version: found.value } } };
}

/** Later snapshots may carry the mark along, with their own serial. */
function markOf({ file }: ReadVersion) {
  const mark = file?.journal?.recovered;
  return mark?.serial === file?.serial ? mark : undefined;
}
