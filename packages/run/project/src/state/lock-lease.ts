import { formatSeconds } from "@landform/backends";
import { isRecord, sleepUnlessEnded } from "@landform/diagnostics";
import {
  type Heartbeat,
  type LockAttempt,
  type LockInfo,
  readHeartbeat,
  type SideObjects,
  type StateLocking,
} from "@landform/state";
import type { Notify } from "./recovery-settings.js";

export const heartbeatName = "heartbeat";

/** Heartbeats in snapshots are rarer, because some servers keep every snapshot. */
export const beatsPerLease = { sideObject: 12, snapshot: 3 } as const;
const missedBeats = 3;

/** The `info` of a lock whose holder keeps a heartbeat in a side object. */
export function leaseInfo({ id }: LockInfo, leaseMs: number): string {
  return `landform run ${id}, lease ${leaseMs / 1000}s`;
}

export function encodeHeartbeat(heartbeat: Heartbeat): Uint8Array {
  return Buffer.from(JSON.stringify({ version: 1, ...heartbeat }));
}

export interface TakeoverOptions {
  readonly sideObjects: SideObjects | undefined;
  /** Read the heartbeat in the stored snapshot. */
  readonly snapshotHeartbeat: () => Promise<Heartbeat | undefined>;
  readonly notify: Notify;
  readonly onTakeover: () => void;
  readonly signal: AbortSignal | undefined;
}

interface Sighting extends Heartbeat {
  readonly beatMs: number;
}

/**
 * Locking that takes over the lock of a landform run whose lease has expired. Clocks differ between machines, so an old
 * heartbeat is not enough: this run must itself see three beats go missing, or a whole lease if the heartbeat looks new.
 */
export function withTakeover(locking: StateLocking, options: TakeoverOptions): StateLocking {
  let watched: { readonly last: Sighting; readonly since: number; readonly hasBeaten: boolean } | undefined;
  const tryLock = async (info: LockInfo): Promise<LockAttempt> => {
    const attempt = await locking.tryLock(info);
    const holder = attempt.kind === "held" ? attempt.holder : undefined;
    const last = holder && holder.id !== info.id ? await lastSighting(holder, options) : undefined;
    if (attempt.kind !== "held" || holder === undefined || last === undefined) return attempt;
    const isSameLock = watched?.last.lockId === last.lockId;
    const isNew = watched === undefined || !isSameLock || watched.last.time !== last.time;
    if (watched === undefined || isNew) watched = { last, since: performance.now(), hasBeaten: isSameLock };
    // A holder that was seen to beat with an old time has a wrong clock.
    const looksExpired = !watched.hasBeaten && Date.now() - last.time > last.leaseMs;
    const waitMs = (looksExpired ? missedBeats * last.beatMs : last.leaseMs) - (performance.now() - watched.since);
    if (waitMs <= 0) return takeOver(locking, info, holder, options);
    if (looksExpired && isNew) options.notify(watching(holder, last, waitMs));
    if (looksExpired && (await sleepUnlessEnded(Math.min(waitMs, last.beatMs), options.signal))) return tryLock(info);
    return {
      ...attempt,
      message: `${attempt.message}\n${lastSeen(last)} If it has died, a run takes the lock over ${formatSeconds(last.leaseMs)} after that; -lock-timeout waits for this.`,
    };
  };
  const { holder } = locking;
  return { tryLock, unlock: (id) => locking.unlock(id), ...(holder && { holder: holder.bind(locking) }) };
}

/** Unlocking fails if another run was faster, which the new attempt then reports. */
async function takeOver(
  locking: StateLocking,
  info: LockInfo,
  dead: LockInfo,
  { notify, onTakeover }: TakeoverOptions,
): Promise<LockAttempt> {
  await locking.unlock(dead.id);
  const attempt = await locking.tryLock(info);
  const detail = `The lock ${dead.id} of ${dead.who} had no heartbeat for longer than its lease, so this run released it.`;
  if (attempt.kind !== "locked") return attempt;
  notify({ severity: "warning", summary: "Took over an expired state lock", detail });
  onTakeover();
  return attempt;
}

/** Undefined for the lock of another tool, or if the heartbeat cannot be read. Such a lock is never taken over. */
async function lastSighting(
  holder: LockInfo,
  { sideObjects, snapshotHeartbeat }: TakeoverOptions,
): Promise<Sighting | undefined> {
  const leaseMs = 1000 * Number(/^landform run \S+, lease ([\d.]+)s/.exec(holder.info)?.[1]);
  if (!(leaseMs > 0)) {
    const heartbeat = await snapshotHeartbeat();
    return heartbeat?.lockId === holder.id
      ? { ...heartbeat, beatMs: heartbeat.leaseMs / beatsPerLease.snapshot }
      : undefined;
  }
  const stored = await sideObjects?.get(heartbeatName);
  if (stored?.kind !== "done") return undefined;
  const heartbeat = stored.value && decodeHeartbeat(stored.value);
  if (stored.value !== undefined && heartbeat === undefined) return undefined;
  // The holder may have died before its first heartbeat.
  const time = heartbeat?.lockId === holder.id ? heartbeat.time : Date.parse(holder.created);
  return Number.isNaN(time)
    ? undefined
    : { lockId: holder.id, time, leaseMs, beatMs: leaseMs / beatsPerLease.sideObject };
}

function decodeHeartbeat(bytes: Uint8Array): Heartbeat | undefined {
  try {
    const json: unknown = JSON.parse(Buffer.from(bytes).toString());
    return isRecord(json) && json.version === 1 ? readHeartbeat(json) : undefined;
  } catch {
    return undefined;
  }
}

function lastSeen({ time }: Heartbeat): string {
  return `The holder was last seen ${formatSeconds(Math.max(0, Date.now() - time))} ago, by its clock.`;
}

function watching({ who }: LockInfo, last: Heartbeat, waitMs: number): Parameters<Notify>[0] {
  const detail = `The state is locked by ${who}. ${lastSeen(last)} This run takes the lock over unless a heartbeat arrives within ${formatSeconds(waitMs)}.`;
  return { severity: "warning", summary: "The state lock seems abandoned", detail };
}
