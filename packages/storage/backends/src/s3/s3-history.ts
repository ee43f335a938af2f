import type { ListObjectVersionsCommandOutput } from "@aws-sdk/client-s3";
import { type AwsProblem, isAwsProblem } from "@landform/http";
import { noteMetadataName, type StateHistory } from "@landform/state";
import { bucketHistory } from "../history/bucket-history.js";
import { done } from "../object-storage/storage.js";
import type { BucketFailure, ObjectVersion, VersionedObject } from "../object-storage/versioned-bucket.js";
import type { S3Bucket } from "./s3-bucket.js";

/** The versions of the state `key`. Its old locks count also without `hasLockFile`, which may have been set earlier. */
export function s3History(bucket: S3Bucket, key: string, hasLockFile: boolean): StateHistory {
  const lock = versionedObject(bucket, `${key}.tflock`);
  return bucketHistory({
    location: `s3://${bucket.name}/${key}`,
    state: versionedState(bucket, key),
    lock: hasLockFile ? lock : withoutDeniedListing(lock),
    cures: {
      denied: "Allow s3:ListBucketVersions on the bucket, and s3:GetObjectVersion on the state and its .tflock object.",
      unversioned: `If the bucket's versioning is off, turn it on. The history then starts with the next write:\n  aws s3api put-bucket-versioning --bucket ${bucket.name} --versioning-configuration Status=Enabled`,
      unsupported:
        "Directory buckets and some services, such as Cloudflare R2, keep no versions. For a history, move the state to a bucket that does.",
    },
  });
}

/** Tells a bucket without versions from a state without a past. */
function versionedState(bucket: S3Bucket, key: string): VersionedObject {
  const { list, read } = versionedObject(bucket, key);
  return {
    read,
    async list(token) {
      const page = await list(token);
      if (page.kind !== "done" || token !== "" || page.value.next !== "") return page;
      const { items } = page.value;
      if (items.length === 1 && items[0]?.id === "null")
        return { kind: "unversioned", message: "the bucket has only the current state." };
      if (items.length === 0 && (await bucket.etagOf(key)) !== undefined)
        return { kind: "unsupported", message: "the state exists, but the server lists no version of it." };
      return page;
    },
  };
}

function withoutDeniedListing({ list, read }: VersionedObject): VersionedObject {
  return {
    read,
    async list(token) {
      const page = await list(token);
      return page.kind === "denied" ? done({ items: [], next: "" }) : page;
    },
  };
}

function versionedObject(bucket: S3Bucket, key: string): VersionedObject {
  let mayReadVersions = false;
  return {
    async list(token) {
      // A token has the markers after the previous page, and says whether that ended with a deletion.
      const { deletion, ...markers } = Object.fromEntries(new URLSearchParams(token));
      const page = await bucket.listVersions(key, markers);
      if (isAwsProblem(page)) return failure(page);
      const items = inOrder(page, key, deletion !== undefined);
      const { IsTruncated, NextKeyMarker, NextVersionIdMarker, Versions = [], DeleteMarkers = [] } = page;
      // Side objects follow under the same prefix.
      const hasOtherKey = items.length < Versions.length + DeleteMarkers.length;
      if (IsTruncated !== true || hasOtherKey) return done({ items, next: "" });
      const next = new URLSearchParams({
        KeyMarker: NextKeyMarker || key,
        ...(NextVersionIdMarker && { VersionIdMarker: NextVersionIdMarker }),
        ...(items.at(-1)?.isDeletion === true && { deletion: "" }),
      });
      return done({ items, next: next.toString() });
    },
    async read(id, firstBytes) {
      const object = await bucket.getVersion(key, id, firstBytes);
      if (!isAwsProblem(object)) {
        mayReadVersions ||= object !== undefined;
        return done(object && { data: object.body, note: object.metadata[noteMetadataName] });
      }
      if (object.status === 416) return done({ data: new Uint8Array() });
      // Another customer's key is answered like a missing permission, but that would hold for every version.
      const hasOtherKey = object.code === "AccessDenied" && mayReadVersions && bucket.hasCustomerKey;
      if (hasOtherKey) return { kind: "unreadable", message: `it may have another encryption key: ${object.message}` };
      if (isOfOneVersion(object)) return { kind: "unreadable", message: object.message };
      // 405 is the answer for a delete marker.
      const isMissing = ["NoSuchVersion", "InvalidArgument"].includes(object.code) || object.status === 405;
      return isMissing ? done(undefined) : failure(object);
    },
  };
}

/** The version is archived, its KMS key is disabled or deleted, or it is encrypted in another way than the request says. */
function isOfOneVersion({ code, status, message }: AwsProblem): boolean {
  if (/^(?:InvalidObjectState|KMS\.(?:Disabled|NotFound|KMSInvalidState)Exception)$/.test(code)) return true;
  return status === 400 && /encrypt/i.test(message);
}

/**
 * The SDK separates versions from delete markers, and their times are whole seconds. Within a second they are taken in
 * turn, as a lock is created and deleted in turn.
 */
function inOrder(page: ListObjectVersionsCommandOutput, key: string, followsDeletion: boolean): ObjectVersion[] {
  const ofKey = (listed: ListObjectVersionsCommandOutput["Versions"] = [], isDeletion = false) =>
    listed
      .filter(({ Key }) => Key === key)
      .map(({ VersionId, LastModified: time = new Date(0), Size: size = 0, ETag: digest, IsLatest: isLatest }) => ({
        id: VersionId || "null",
        ...{ time, size, digest, isDeletion, isLatest },
      }));
  const versions = ofKey(page.Versions);
  const deletions = ofKey(page.DeleteMarkers, true);
  const merged: ObjectVersion[] = [];
  for (;;) {
    const [version, deletion] = [versions[0], deletions[0]];
    if (version === undefined || deletion === undefined) return [...merged, ...versions, ...deletions];
    const newerByMs = deletion.time.getTime() - version.time.getTime();
    const isVersionsTurn = version.isLatest === true || (merged.at(-1)?.isDeletion ?? followsDeletion);
    const next = newerByMs < 0 || (newerByMs === 0 && isVersionsTurn) ? versions : deletions;
    merged.push(...next.splice(0, 1));
  }
}

function failure({ code, status, message }: AwsProblem): BucketFailure {
  if (code === "NotImplemented" || status === 501 || status === 405) return { kind: "unsupported", message };
  // An unknown access key is answered with 403 too.
  const isDenied = status === 403 && !/^(?:Invalid|Signature|Expired|RequestTime)/.test(code);
  return { kind: isDenied ? "denied" : "failed", message };
}
