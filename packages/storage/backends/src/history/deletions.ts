// How a deletion of the state shows in a listing: as a marker, or as a version that ended before the next one began.
import type { Author, StoredVersion } from "@landform/state";
import type { ObjectVersion } from "../object-storage/versioned-bucket.js";
import type { Head } from "./version-head.js";

/** A replaced version ends when the next one begins, give or take the rounding of both times. */
const roundingMs = 10;

export function deletionOfMarker({ id, time, isUndated }: ObjectVersion): StoredVersion {
  return { id, size: 0, isDeletion: true, ...(isUndated === true ? { notBefore: time } : { time }) };
}

/** The deletion that has ended `version`, unless `next` has replaced it. Only for a service without markers. */
export function deletionBetween(
  version: ObjectVersion | undefined,
  next: ObjectVersion | undefined,
): StoredVersion | undefined {
  if (version?.endTime === undefined) return undefined;
  const isReplaced = next !== undefined && next.time.getTime() - version.endTime.getTime() <= roundingMs;
  return isReplaced ? undefined : { id: `${version.id}-deleted`, time: version.endTime, size: 0, isDeletion: true };
}

/**
 * A version that somebody has removed leaves the same gap in time as a deletion, but also one in the serials. A command
 * that replaces the whole state may skip serials by itself.
 */
export function lacksVersionsBetween(earlier: Head, later: Head, author: Author | undefined): boolean {
  const isReplaced = author?.command === "state recover" || author?.command === "state push";
  if (isReplaced || earlier.serial === undefined || later.serial === undefined) return false;
  return earlier.lineage === later.lineage && later.serial > earlier.serial + 1;
}
