import {
  formatLockInfoJson,
  type LockInfo,
  parseLockInfoJson,
  type StateLocking,
  type StoreResult,
} from "@landform/state";
import { absent, done, failed, heldBy, locked, mapResult, notHeld, settleLock } from "../object-storage/storage.js";
import type { OciBucket } from "./oci-bucket.js";

interface LockObject {
  readonly holder: LockInfo;
  readonly etag: string;
}

/** Whoever creates the object `STATE.lock` has the lock. */
export function ociLocking(bucket: OciBucket, state: string): StateLocking {
  const name = `${state}.lock`;
  const location = bucket.location(name);

  async function read(): Promise<StoreResult<LockObject | undefined>> {
    const result = await bucket.get(name);
    if (result.kind !== "done") return result;
    const { data, version: etag } = result.value;
    if (data === undefined) return done(undefined);
    const holder = parseLockInfoJson(Buffer.from(data).toString());
    return holder ? done({ holder, etag }) : failed(`${location} is not a lock. Delete it if no run is active.`);
  }

  return {
    holder: async () => mapResult(await read(), (lock) => lock?.holder),
    tryLock: (info) =>
      settleLock(location, async () => {
        const created = await bucket.put(name, Buffer.from(formatLockInfoJson({ ...info, path: state })), absent);
        if (created.kind === "done") return locked(info.id);
        if (created.kind !== "refused") return failed(created.message);
        const found = await read();
        if (found.kind !== "done") return failed(found.message);
        const holder = found.value?.holder;
        return holder && (holder.id === info.id ? locked(info.id) : heldBy(holder, location));
      }),
    async unlock(id) {
      const found = await read();
      if (found.kind !== "done") return failed(found.message);
      if (found.value?.holder.id !== id) return notHeld(id, found.value?.holder, location);
      const deleted = await bucket.delete(name, found.value.etag);
      if (deleted.kind !== "done") return failed(deleted.message);
      const { status, wasRepeated } = deleted.value;
      return status < 300 || wasRepeated ? { kind: "unlocked" } : failed(`another run released ${location} first`);
    },
  };
}
