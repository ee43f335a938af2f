import type { StateHistory } from "@landform/state";
import { bucketHistory } from "../history/bucket-history.js";
import { withVersionProblem } from "../object-storage/rest-versions.js";
import { done, mapResult } from "../object-storage/storage.js";
import type { ObjectVersion, VersionedObject } from "../object-storage/versioned-bucket.js";
import type { GcsBucket, GcsEncryption } from "./gcs-bucket.js";

/** The generations of the state `name`, and of its lock. */
export function gcsHistory(bucket: GcsBucket, name: string, lockName: string, encryption: GcsEncryption): StateHistory {
  const state = versionedObject(bucket, name, encryption);
  const list: VersionedObject["list"] = async (token) => {
    const page = await state.list(token);
    if (page.kind !== "done" || page.value.items.length !== 1) return page;
    if (page.value.items[0]?.endTime !== undefined) return page;
    // An old lock shows that versions are kept. Few users of a bucket may read its settings.
    const locks = await bucket.generations(lockName);
    if (locks.kind === "done" && locks.value.some(({ endTime }) => endTime !== undefined)) return page;
    const isVersioned = await bucket.isVersioned();
    if (isVersioned.kind === "failed") return isVersioned;
    if (isVersioned.kind === "done" && isVersioned.value) return page;
    return { kind: "unversioned", message: "the bucket has only the current state." };
  };
  return bucketHistory({
    location: bucket.location(name),
    state: { ...state, list },
    lock: versionedObject(bucket, lockName, {}),
    cures: {
      denied: "Allow storage.objects.list and storage.objects.get on the bucket, as roles/storage.objectViewer does.",
      unversioned: `If the bucket's versioning is off, turn it on. The history then starts with the next write:\n  gcloud storage buckets update ${bucket.location("")} --versioning`,
      unsupported: "For a history, move the state to a bucket that keeps versions.",
    },
    softDeleted: {
      async list() {
        const found = await bucket.softDeletedGenerations(name);
        return found.kind === "done" ? newestFirst(found.value) : [];
      },
      cure: `Restoring one replaces the live state without a lock, so stop all runs and save that state first:\n  gcloud storage restore '${bucket.location(name)}#GENERATION'`,
    },
  });
}

function versionedObject(bucket: GcsBucket, name: string, encryption: GcsEncryption): VersionedObject {
  return {
    // The service lists the oldest generation first, so the newest needs every page.
    list: async () =>
      mapResult(await bucket.generations(name), (generations) => ({
        items: newestFirst(generations),
        next: "",
      })),
    async read(id, firstBytes) {
      if (!/^[1-9]\d{0,17}$/.test(id)) return done(undefined);
      const result = await bucket.getGeneration(name, id, encryption, firstBytes);
      return withVersionProblem(mapResult(result, (data) => data && { data }));
    },
  };
}

function newestFirst(generations: readonly ObjectVersion[]): readonly ObjectVersion[] {
  return generations.toSorted((a, b) => b.time.getTime() - a.time.getTime() || Number(b.id) - Number(a.id));
}
