import {
  formatLockInfoJson,
  type LockInfo,
  parseLockInfoJson,
  type StateLocking,
  type StoreResult,
} from "@landform/state";
import { done, failed, heldBy, locked, mapResult, notHeld, settleLock } from "../object-storage/storage.js";
import type { LockTable } from "./lock-table.js";

/** Whoever creates the row `path` has the lock. */
export function ossLocking(table: LockTable, path: string): StateLocking {
  async function read(): Promise<StoreResult<{ readonly text: string; readonly holder: LockInfo } | undefined>> {
    const result = await table.get(path, "Info");
    if (result.kind !== "done") return result;
    const text = result.value;
    if (text === undefined) return done(undefined);
    const holder = parseLockInfoJson(text);
    if (holder !== undefined) return done({ text, holder });
    return failed(`the row ${path} in Tablestore is not a lock. Delete it if no run is active.`);
  }

  return {
    holder: async () => mapResult(await read(), (lock) => lock?.holder),
    tryLock: (info) =>
      settleLock(path, async () => {
        const created = await table.put(path, { Info: formatLockInfoJson({ ...info, path }) }, { kind: "absent" });
        if (created.kind !== "done") return failed(created.message);
        if (created.value.isMade) return locked(info.id);
        const found = await read();
        if (found.kind !== "done") return failed(found.message);
        const holder = found.value?.holder;
        // The row is ours if an answer was lost.
        return holder && (holder.id === info.id ? locked(info.id) : heldBy(holder, path));
      }),
    async unlock(id) {
      const found = await read();
      if (found.kind !== "done") return failed(found.message);
      if (found.value?.holder.id !== id) return notHeld(id, found.value?.holder, path);
      const deleted = await table.delete(path, { kind: "holds", column: "Info", text: found.value.text });
      if (deleted.kind !== "done") return failed(deleted.message);
      const { isMade, wasRepeated } = deleted.value;
      return isMade || wasRepeated ? { kind: "unlocked" } : failed(`another run released ${path} first`);
    },
  };
}
