import type { LockInfo, StateHistory } from "@landform/state";
import { bucketHistory } from "../history/bucket-history.js";
import { onlyCurrent } from "../object-storage/rest-versions.js";
import { absent, done, mapResult } from "../object-storage/storage.js";
import type { BucketResult, ObjectVersion, VersionedObject } from "../object-storage/versioned-bucket.js";
import type { BlobContainer } from "./blob-container.js";
import type { BlobVersion } from "./blob-versions.js";

const cures = {
  denied: "Grant Storage Blob Data Reader on the container, or use a SAS token that may read and list it.",
  unversioned:
    'Turn on blob versioning for the storage account, or set "snapshot = true" in the backend block. The history starts with the next write.',
  unsupported:
    "An account with a hierarchical namespace has no blob versions. For a history, move the state to an account without one.",
};

/**
 * The history of a blob, from its versions and snapshots.
 *
 * A run describes its lock in the blob's metadata before it writes. So the lock that belongs to a write is the one on the
 * version that it replaced. The lock on a version itself may be that of a later plan.
 */
export function blobHistory(container: BlobContainer, name: string): StateHistory {
  const location = container.location(name);
  /** Oldest first. */
  let listed: readonly BlobVersion[] = [];
  const state: VersionedObject = {
    async list() {
      const result = await container.versions(name);
      if (result.kind !== "done") return result;
      listed = result.value;
      if (listed.length === 1 && listed[0]?.kind === "current") return onlyCurrent;
      const deletion = await deletionAfter(listed, container, name);
      return deletion.kind === "done" ? done({ items: [...deletion.value, ...writesIn(listed)], next: "" }) : deletion;
    },
    read: (id, firstBytes) => container.getVersion(name, id, firstBytes),
  };
  const { serialOf } = bucketHistory({ location, state, cures });

  async function lockOfWrite(id: string): Promise<BucketResult<LockInfo | undefined>> {
    const index = listed.findIndex((each) => each.id === id);
    const [replaced, version] = [listed[index - 1], listed[index]];
    if (replaced === undefined || version === undefined) return done(undefined);
    const held = await container.lockOn(name, replaced);
    if (held.kind !== "done" || held.value === undefined) return held;
    if (version.kind === "version") {
      // Both tools keep the description when they write. An upload by hand drops it.
      const kept = await container.lockOn(name, version);
      return kept.kind === "done" ? done(kept.value?.id === held.value.id ? held.value : undefined) : kept;
    }
    if (replaced.kind !== "snapshot") return done(undefined);
    // Somebody may have written since without making a snapshot.
    const [before, after] = await Promise.all([serialOf(replaced.id), serialOf(id)]);
    if (before.kind !== "done" || after.kind !== "done") return done(undefined);
    return done(after.value === (before.value ?? 0) + 1 ? held.value : undefined);
  }

  const read: VersionedObject["read"] = async (id, firstBytes) => {
    const content = await state.read(id, firstBytes);
    if (content.kind !== "done" || content.value === undefined || firstBytes === undefined) return content;
    const lock = await lockOfWrite(id);
    return lock.kind === "done" ? done({ ...content.value, lock: lock.value }) : lock;
  };
  const softDeleted = {
    list: () => softDeletedVersions(container, name),
    cure: `This brings them all back, and the history then lists them:\n  az storage blob undelete --blob-url '${location}'`,
  };
  return bucketHistory({ location, state: { ...state, read }, cures, softDeleted });
}

/** Newest first. An empty blob only carries a lock, unless it has taken the place of a state. */
function writesIn(listed: readonly BlobVersion[]): readonly ObjectVersion[] {
  return listed
    .map((version, index) => withTimeOfWrite(version, listed[index - 1]))
    .filter(({ size }, index) => size > 0 || (listed[index - 1]?.size ?? 0) > 0)
    .reverse();
}

/** A deletion leaves no marker and no time. It only leaves no version live. */
async function deletionAfter(
  listed: readonly BlobVersion[],
  container: BlobContainer,
  name: string,
): Promise<BucketResult<readonly ObjectVersion[]>> {
  const last = listed.at(-1);
  if (last === undefined || listed.some(({ isLive }) => isLive)) return done([]);
  return mapResult(await container.properties(name), ({ etag }) =>
    etag === absent ? [{ id: "deleted", time: last.time, size: 0, isDeletion: true, isUndated: true }] : [],
  );
}

async function softDeletedVersions(container: BlobContainer, name: string): Promise<readonly ObjectVersion[]> {
  const all = await container.versions(name, "deleted,snapshots,versions");
  // An account with a hierarchical namespace has soft delete, but refuses to list versions.
  const found = all.kind === "unsupported" ? await container.versions(name, "deleted") : all;
  return found.kind === "done"
    ? found.value.filter(({ isSoftDeleted, size }) => isSoftDeleted && size > 0).reverse()
    : [];
}

/** Without versioning, a blob's time is that of its last lock. Its content was written right after the snapshot before it. */
function withTimeOfWrite(
  { kind, id, time, size, digest }: BlobVersion,
  replaced: BlobVersion | undefined,
): ObjectVersion {
  const isUnversioned = kind === "current" && replaced?.kind === "version";
  return { id, size, digest, isUnversioned, time: (kind !== "version" && replaced?.takenAt) || time };
}
