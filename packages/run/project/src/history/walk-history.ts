import { compareStates, type Difference, noContents, withMoves } from "@landform/plan/state-view";
import type { HistoryEntry, HistoryResult, StoredVersion } from "@landform/state";
import { creditRecovery, isRecovery, joinRecovery, splitRecovery } from "./recovered-writes.js";
import type { ReadVersion, VersionSource } from "./version-reader.js";

export interface Limit {
  readonly entries: number;
  readonly bytes: number;
  readonly since?: Date | undefined;
}

export const usualLimit: Limit = { entries: 20, bytes: 40_000_000 };

/** A write, with its last version. */
export interface ReadWrite {
  readonly write: HistoryEntry;
  readonly version: ReadVersion;
}

/** One write, compared with the state before it. */
export interface Step extends ReadWrite {
  /** Undefined for the oldest write that is kept, which is compared with an empty state. */
  readonly previous: ReadVersion | undefined;
  /** Undefined if either version is unreadable. */
  readonly differences: readonly Difference[] | undefined;
  /** A later run has stored these changes, from the journal of the interrupted run that made them. */
  readonly isRecovered: boolean;
}

/** The writes within `limit`, newest first. Without `since`, there is at least one. */
export async function* walkHistory(reader: VersionSource, limit: Limit): AsyncIterable<HistoryResult<Step>> {
  let later: ReadWrite | undefined;
  let [entries, bytes] = [0, 0];
  for await (const listed of reader.history.entries(limit.since)) {
    if (listed.kind !== "done") return yield listed;
    const write = listed.value;
    const [newest] = write.versions;
    const isTooOld = limit.since !== undefined && !isSince(newest, limit.since);
    if (isTooOld && later === undefined) return;
    if (entries > 0 && bytes + (newest.size || (later?.version.size ?? 0)) > limit.bytes) return;
    const read = await readListed(reader, newest);
    if (read.kind !== "done") return yield read;
    bytes += read.value.size;
    const earlier = { write, version: read.value };
    const joined = later && joinRecovery(later, earlier);
    if (later !== undefined && joined === undefined) {
      yield { kind: "done", value: stepOf(later, read.value) };
      if (++entries >= limit.entries || isTooOld) return;
    }
    later = joined ?? earlier;
    const parts = await splitRecovery(later, write, (version) => readListed(reader, version));
    if (parts.kind !== "done") return yield parts;
    if (parts.value === undefined) continue;
    const { own, recovery } = parts.value;
    yield { kind: "done", value: stepOf(own, recovery.version) };
    if (++entries >= limit.entries || (limit.since !== undefined && !isSince(recovery.version, limit.since))) return;
    later = recovery;
  }
  if (later !== undefined) yield { kind: "done", value: stepOf(later, undefined) };
}

/** Whether each object that has left its address in this write is still in the state. */
export function onlyMoves({ deletesNothing, author }: HistoryEntry): boolean {
  return deletesNothing === true || author?.command === "state mv";
}

/** A version without a time counts only if it cannot be older. A deletion without one always counts, as it still lasts. */
function isSince({ time, notBefore, isDeletion }: StoredVersion, since: Date): boolean {
  if (time !== undefined) return time >= since;
  return isDeletion === true || (notBefore !== undefined && notBefore >= since);
}

async function readListed(reader: VersionSource, version: StoredVersion): Promise<HistoryResult<ReadVersion>> {
  const read = await reader.read(version);
  if (read.kind !== "done") return read;
  return {
    kind: "done",
    value: read.value ?? { ...version, contents: undefined, unreadable: "The backend has deleted it." },
  };
}

function stepOf(later: ReadWrite, previous: ReadVersion | undefined): Step {
  const { version } = later;
  const isRecovered = isRecovery(version, previous);
  const write = isRecovered ? creditRecovery(later) : later.write;
  const [from, to] = [previous === undefined ? noContents : previous.contents, version.contents];
  const found = from && to && compareStates(from, to);
  return { write, version, previous, isRecovered, differences: found && onlyMoves(write) ? withMoves(found) : found };
}
