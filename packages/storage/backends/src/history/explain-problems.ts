import { abridge, escapeLine } from "@landform/diagnostics";
import { type HistoryProblem, historyProblem } from "@landform/state";
import type { BucketFailure, VersionedBucket } from "../object-storage/versioned-bucket.js";

export function explain({ location, cures }: VersionedBucket, { kind, message }: BucketFailure): HistoryProblem {
  if (kind === "unreadable") return historyProblem(kind, `The backend cannot return this version: ${message}`);
  return historyProblem(kind, `${location}: ${message}`, ...(kind === "failed" ? [] : [cures[kind]]));
}

/** Like `explain`, but before it says that nothing is kept, it looks for soft-deleted versions. */
export async function explainListing(bucket: VersionedBucket, failure: BucketFailure): Promise<HistoryProblem> {
  const { kind } = failure;
  const hidden = kind === "unversioned" || kind === "unsupported" ? await softDeletedProblem(bucket, kind) : undefined;
  return hidden ?? explain(bucket, failure);
}

/** For a state that has no earlier version to list. Undefined if it has no soft-deleted one either. */
export async function softDeletedProblem(
  bucket: VersionedBucket,
  kind: "unversioned" | "unsupported" = "unversioned",
): Promise<HistoryProblem | undefined> {
  const found = await describeSoftDeleted(bucket);
  if (found === undefined) return undefined;
  const summary = "The state's earlier versions are soft-deleted";
  return { kind, problem: { severity: "error", summary, detail: `${found}\n\n${bucket.cures[kind]}` } };
}

const mostNamed = 10;

export async function describeSoftDeleted({ location, softDeleted }: VersionedBucket): Promise<string | undefined> {
  const versions = (await softDeleted?.list()) ?? [];
  if (softDeleted === undefined || versions.length === 0) return undefined;
  const lines = versions.map(({ id, time, size }) => `${escapeLine(id)}, written ${time.toJSON()}, ${size} bytes`);
  return [
    `${location} has soft-deleted versions, which cannot be read, and are kept only for a limited time:`,
    ...abridge(lines, mostNamed).map((line) => `  ${line}`),
    softDeleted.cure,
  ].join("\n");
}
