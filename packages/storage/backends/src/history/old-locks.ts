import { type LockInfo, parseLockInfoJson } from "@landform/state";
import { done } from "../object-storage/storage.js";
import type { BucketResult, VersionedObject } from "../object-storage/versioned-bucket.js";
import { VersionList } from "./version-list.js";

/** The earlier versions of a lock's object. */
export class OldLocks {
  readonly #object: VersionedObject;
  readonly #versions: VersionList;
  readonly #read = new Map<string, LockInfo | undefined>();

  constructor(object: VersionedObject) {
    this.#object = object;
    this.#versions = new VersionList(object);
  }

  /** The locks that were held at `time`. There can be several, because some services round times to seconds. */
  async heldAt(time: Date): Promise<BucketResult<readonly LockInfo[]>> {
    const held = new Map<string, LockInfo>();
    let replaced: Date | undefined;
    for (let index = 0; ; index++) {
      const found = await this.#versions.at(index);
      if (found.kind !== "done") return found;
      const version = found.value;
      const end = version?.endTime ?? replaced;
      if (version === undefined || (end !== undefined && end < time)) return done([...held.values()]);
      replaced = version.time;
      if (version.isDeletion === true || version.time > time) continue;
      const lock = await this.#lock(version.id);
      if (lock.kind !== "done") return lock;
      // A lock that cannot be read may be the writer's, so no other lock is certain.
      if (lock.value === undefined) return done([]);
      held.set(lock.value.id, lock.value);
    }
  }

  async #lock(id: string): Promise<BucketResult<LockInfo | undefined>> {
    if (!this.#read.has(id)) {
      const content = await this.#object.read(id);
      if (content.kind === "unreadable") return done(undefined);
      if (content.kind !== "done") return content;
      this.#read.set(id, content.value && parseLockInfoJson(Buffer.from(content.value.data).toString()));
    }
    return done(this.#read.get(id));
  }
}
