import type { HistoryEntry, StateManager, StateStore } from "@landform/state";
import type { StateCopy } from "./copy-history.js";
import { lifetimeMs } from "./copy-retention.js";
import type { History } from "./local-history.js";

/** A bucket's version that holds what a session is about to replace. */
export interface KeptVersion {
  readonly id: string;
  /** Ask again after the write: a bucket whose versioning has been turned off still lists its current object. */
  isKept(): Promise<boolean>;
}

/** Undefined unless these credentials can read that version, because they are the ones that would restore it. */
export async function findKeptVersion(store: StateStore, manager: StateManager): Promise<KeptVersion | undefined> {
  const { history } = store;
  const { damage, storedSerial } = manager;
  if (history === undefined) return undefined;
  const id = store.versionId ? store.versionId() : await newestId(history);
  // A write replaces the version "null" while versioning is suspended.
  if (id === undefined || id === "null") return undefined;
  const isKept = async (): Promise<boolean> => {
    if (damage === undefined) {
      const serial = await history.serialOf(id);
      return serial.kind === "done" && serial.value === storedSerial;
    }
    const read = await history.read(id);
    return read.kind === "done" && read.value !== undefined && Buffer.compare(read.value, damage.bytes) === 0;
  };
  return (await isKept()) ? { id, isKept } : undefined;
}

async function newestId(history: History): Promise<string | undefined> {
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
    if (Date.now() - listed.value.versions[0].time.getTime() > lifetimeMs) break;
  }
  return entries.flatMap(({ author, versions: [{ time }] }, index) => {
    const id = entries[index + 1]?.versions[0].id;
    if (id === undefined || author?.command === undefined || !editCommands.has(author.command)) return [];
    return { id, operation: author.command, who: author.user, created: time.toISOString() };
  });
}
