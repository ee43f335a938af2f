import { isRecord } from "@landform/diagnostics";
import type { PendingRead, Plan } from "../plan.js";
import type { ArchiveEntry } from "./archive.js";
import { parsed } from "./plan-notes.js";

type PendingPolicies = Pick<Plan, "pendingPolicies" | "pendingReads">;

const name = "landform-policies.json";
const version = 1;

/** No entry if no policy is pending. The other tools ignore it. */
export function pendingPolicyEntries({
  pendingPolicies: pending = [],
  pendingReads: reads,
}: PendingPolicies): readonly ArchiveEntry[] {
  return pending.length === 0 ? [] : [{ name, content: Buffer.from(JSON.stringify({ version, pending, reads })) }];
}

/** Undefined if the entry is unreadable. Unlike the notes, it must not be left out then. */
export function readPendingPolicies(entries: ReadonlyMap<string, Uint8Array>): PendingPolicies | undefined {
  const content = entries.get(name);
  if (content === undefined) return {};
  const entry = parsed(content);
  if (!isRecord(entry) || entry.version !== version || !Array.isArray(entry.pending)) return undefined;
  const { pending, reads = [] } = entry;
  if (!pending.every((each) => typeof each === "string") || !Array.isArray(reads) || !reads.every(isRead))
    return undefined;
  return { pendingPolicies: pending, ...(reads.length > 0 && { pendingReads: reads }) };
}

function isRead(read: unknown): read is PendingRead {
  if (!isRecord(read) || typeof read.ordinal !== "number") return false;
  return [read.policy, read.address, read.location].every((each) => typeof each === "string");
}
