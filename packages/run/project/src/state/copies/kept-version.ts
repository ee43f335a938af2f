import type { HistoryEntry, StateHistory, StateManager, StateStore } from "@landform/state";
import type { StateCopy } from "./copy-history.js";
import { lifetimeMs } from "./copy-retention.js";

/** A bucket's version that holds what a session is about to replace. */
export interface KeptVersion {
  readonly id: string;
  /**
   * Whether these credentials can read it, as a restore would. Only an answer after the write is final, because a bucket
   * without versioning may name its current object too.
   */
  isKept(): Promise<boolean>;
}

/** The version that the manager has read, by the ID that came with it. That takes no request. */
export function versionOfRead(store: StateStore, manager: StateManager): KeptVersion | undefined {
  return manager.written === undefined ? keptVersion(store.versionId?.(), store, manager) : undefined;
}

/** The stored version according to a listing, which fails if the bucket keeps no versions. */
export async function versionInListing(store: StateStore, manager: StateManager): Promise<KeptVersion | undefined> {
  const { history, versions } = store;
  return history && versions === undefined ? keptVersion(await newestId(history), store, manager) : undefined;
}

function keptVersion(id: string | undefined, { history }: StateStore, manager: StateManager): KeptVersion | undefined {
  const { damage, storedSerial } = manager;
  // A write replaces the version "null" while versioning is suspended.
  if (history === undefined || !id || id === "null") return undefined;
  const isKept = async (): Promise<boolean> => {
    if (damage === undefined) {
      const serial = await history.serialOf(id);
      return serial.kind === "done" && serial.value === storedSerial;
    }
    const read = await history.read(id);
    return read.kind === "done" && read.value !== undefined && Buffer.compare(read.value, damage.bytes) === 0;
  };
  return { id, isKept };
}

async function newestId(history: StateHistory): Promise<string | undefined> {
  for await (const listed of history.versions()) return listed.kind === "done" ? listed.value.id : undefined;
  return undefined;
}

const editCommands: ReadonlySet<string> = new Set([
  "state mv",
  "state rm",
  "state replace-provider",
  "state push",
  "state recover",
  "refresh",
]);

/** The versions that edits among the last `count` writes have replaced, newest first, as far as the history can be read. */
export async function editedVersions({ history, versions }: StateStore, count: number): Promise<readonly StateCopy[]> {
  if (history === undefined || versions !== undefined) return [];
  const entries: HistoryEntry[] = [];
  for await (const listed of history.entries()) {
    if (listed.kind !== "done" || entries.push(listed.value) > count) break;
    const { time } = listed.value.versions[0];
    if (time !== undefined && Date.now() - time.getTime() > lifetimeMs) break;
  }
  return entries.flatMap(({ author, versions: [{ time }] }, index) => {
    const id = entries[index + 1]?.versions[0].id;
    if (id === undefined || author?.command === undefined || !editCommands.has(author.command)) return [];
    return { id, operation: author.command, who: author.user, created: time?.toISOString() ?? "" };
  });
}
