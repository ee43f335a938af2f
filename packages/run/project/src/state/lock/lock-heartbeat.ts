import { isRecord } from "@landform/diagnostics";
import type { LockInfo, SideObjects } from "@landform/state";

export const heartbeatName = "heartbeat";
export const beatsPerLease = 12;

/** A sign of life from the holder of a lock, in a side object. */
export interface Heartbeat {
  readonly lockId: string;
  /** Milliseconds since 1970, by the holder's clock. */
  readonly time: number;
  readonly leaseMs: number;
  /** False only if the holder has begun no change, and begins none before it has replaced this heartbeat. */
  readonly mayHaveBegun: boolean;
}

/**
 * The `info` of a lock with a heartbeat. It must not read "landform run ID, lease 60s": releases up to 0.10.0 take such
 * a lock over, whatever its holder has begun.
 */
export function leaseInfo({ id }: LockInfo, leaseMs: number): string {
  return `landform run ${id}, with a lease of ${leaseMs / 1000}s`;
}

/** The seconds between two heartbeats, if a lock's `info` names its lease. */
export function heartbeatSeconds(info: string): number | undefined {
  const lease = /^landform run \S+, with a lease of ([\d.]+)s/.exec(info)?.[1];
  return lease === undefined ? undefined : Number(lease) / beatsPerLease;
}

export function hasLease({ info }: LockInfo): boolean {
  return info.startsWith("landform run ");
}

export function encodeHeartbeat(heartbeat: Heartbeat): Uint8Array {
  return Buffer.from(JSON.stringify({ version: 2, ...heartbeat }));
}

/** Undefined for the lock of another tool, and if the heartbeat is missing or cannot be read. */
export async function heartbeatOf(holder: LockInfo, sideObjects: SideObjects): Promise<Heartbeat | undefined> {
  if (!hasLease(holder)) return undefined;
  const stored = await sideObjects.get(heartbeatName);
  return stored.kind === "done" ? decodeHeartbeat(stored.value, holder) : undefined;
}

/** Undefined unless `bytes` are a heartbeat of `holder`. */
export function decodeHeartbeat(bytes: Uint8Array | undefined, holder: LockInfo): Heartbeat | undefined {
  const json = bytes && parse(bytes);
  if (!isRecord(json) || (json.version !== 1 && json.version !== 2)) return undefined;
  const { lockId, time, leaseMs } = json;
  if (lockId !== holder.id || typeof time !== "number" || typeof leaseMs !== "number" || leaseMs <= 0) return undefined;
  // Version 1 does not say what its holder has begun, but a plan changes no object.
  const mayHaveBegun = json.version === 1 ? holder.operation !== "OperationTypePlan" : json.mayHaveBegun !== false;
  return { lockId: holder.id, time, leaseMs, mayHaveBegun };
}

function parse(bytes: Uint8Array): unknown {
  try {
    return JSON.parse(Buffer.from(bytes).toString());
  } catch {
    return undefined;
  }
}
