import { formatAbsResourceInstance } from "@landform/addrs";
import type { HealthRecord, HealthRecords, ResourceInstanceChange } from "@landform/plan";

/**
 * The health records that the state has for an object. They are looked up by its previous address, so they survive a
 * `moved` block.
 */
export function recordsOf(change: ResourceInstanceChange, records: HealthRecords): readonly HealthRecord[] {
  if (records.size === 0) return [];
  return records.get(formatAbsResourceInstance(change.previousAddress)) ?? [];
}

export function hasRecord(change: ResourceInstanceChange, kind: HealthRecord["kind"], records: HealthRecords): boolean {
  return recordsOf(change, records).some((record) => record.kind === kind);
}
