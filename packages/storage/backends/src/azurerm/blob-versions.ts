// How the service lists and names the versions and snapshots of a blob.
import { compareStrings } from "@landform/cty";
import { recordsOf } from "@landform/http";
import { type LockInfo, parseLockInfoJson } from "@landform/state";
import type { ObjectVersion } from "../object-storage/versioned-bucket.js";

/** The metadata that describes a lock. */
export const lockMetadataName = "terraformlockid";

export interface BlobVersion extends ObjectVersion {
  /** `current` is the blob itself in an account without versioning. */
  readonly kind: "version" | "snapshot" | "current";
  /** Of a snapshot. */
  readonly takenAt?: Date;
  /** It is the blob's live version. */
  readonly isLive: boolean;
  readonly isSoftDeleted: boolean;
  /** What its metadata describes. A listing leaves that out if the blob has a customer's key. */
  readonly lock: LockInfo | undefined;
}

const snapshotPrefix = "snapshot-";

export function parseLockMetadata(text = ""): LockInfo | undefined {
  return parseLockInfoJson(Buffer.from(text, "base64").toString());
}

/** The versions of the blob `name` on one page of a listing, and whether a later name follows them. */
export function readBlobVersions(page: string, name: string): { items: readonly BlobVersion[]; hasEnded: boolean } {
  const blobs = recordsOf(["Blob"], page).map(({ texts }) => texts);
  const items = blobs.filter((texts) => texts.get("Name") === name).map(readBlobVersion);
  return { items, hasEnded: items.length < blobs.length };
}

function readBlobVersion(texts: ReadonlyMap<string, string>): BlobVersion {
  // The service keeps the case in which a client has sent the name.
  const [, description] = [...texts].find(([path]) => path.toLowerCase() === `metadata/${lockMetadataName}`) ?? [];
  const common = {
    time: new Date(texts.get("Properties/Last-Modified") ?? 0),
    size: Number(texts.get("Properties/Content-Length")),
    digest: texts.get("Properties/Content-MD5"),
    lock: parseLockMetadata(description),
    isLive: texts.get("IsCurrentVersion") === "true",
    isSoftDeleted: texts.get("Deleted") === "true",
  };
  const [snapshot, version] = [texts.get("Snapshot"), texts.get("VersionId")];
  if (snapshot) return { ...common, kind: "snapshot", id: snapshotPrefix + snapshot, takenAt: new Date(snapshot) };
  if (version) return { ...common, kind: "version", id: version, time: new Date(version) };
  return { ...common, kind: "current", id: "current", isLive: !common.isSoftDeleted };
}

/** Snapshots and versions are named by their times, which have seven decimals and so sort as text, and before `current`. */
export function oldestFirst(versions: readonly BlobVersion[]): readonly BlobVersion[] {
  const timeOf = ({ id }: BlobVersion) => id.replace(snapshotPrefix, "");
  return versions.toSorted((a, b) => compareStrings(timeOf(a), timeOf(b)));
}

/** The query that selects a version. Undefined if `id` cannot be one. */
export function versionQuery(id: string): string | undefined {
  if (id === "current") return "";
  const time = id.replace(snapshotPrefix, "");
  if (!/^\d{4}-\d\d-\d\dT[\d:.]+Z$/.test(time)) return undefined;
  return `?${time === id ? "versionid" : "snapshot"}=${encodeURIComponent(time)}`;
}
