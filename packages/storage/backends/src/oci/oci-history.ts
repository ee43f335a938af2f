import type { StateHistory } from "@landform/state";
import { bucketHistory } from "../history/bucket-history.js";
import { onlyCurrent, withVersionProblem } from "../object-storage/rest-versions.js";
import { done } from "../object-storage/storage.js";
import type { VersionedObject } from "../object-storage/versioned-bucket.js";
import type { Headers, OciBucket } from "./oci-bucket.js";

const cures = {
  denied: "Grant `read objects` on the bucket. The service also answers like this if the bucket is missing.",
  unversioned:
    'Turn on versioning with "oci os bucket update --versioning Enabled". The history starts with the next write.',
  unsupported:
    'Check that the endpoint is Oracle\'s Object Storage. You can still compare two files with "state diff".',
};

/** The history of the object `name`, which is read with the headers `key`. */
export function ociHistory(bucket: OciBucket, name: string, key: Headers): StateHistory {
  const versionsOf = (object: string, headers: Headers): VersionedObject => ({
    async list() {
      const versions = await bucket.versions(object);
      return versions.kind === "done" ? done({ items: versions.value, next: "" }) : versions;
    },
    read: async (id, firstBytes) => withVersionProblem(await bucket.getVersion(object, id, headers, firstBytes)),
  });
  const state = versionsOf(name, key);
  const lock = versionsOf(`${name}.lock`, {});

  /** A version can have an ID without versioning too. Released locks tell, and need no right to read the bucket's settings. */
  const list: VersionedObject["list"] = async (token) => {
    const states = await state.list(token);
    if (states.kind !== "done" || states.value.items.length !== 1) return states;
    const locks = await lock.list("");
    if (locks.kind !== "done") return locks;
    return locks.value.items.some(({ isDeletion }) => isDeletion) ? states : onlyCurrent;
  };
  return bucketHistory({ location: bucket.location(name), state: { ...state, list }, lock, cures });
}
