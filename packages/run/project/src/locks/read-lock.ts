import type { WithDiagnostics } from "@landform/diagnostics";
import { freezeReason, jobInInfo, type LockInfo, type LockJob, purposeOfLock } from "@landform/state";
import { hasLease, heartbeatOf } from "../state/lock/lock-heartbeat.js";
import type { OpenedLock } from "./open-lock.js";

/** `unknown`: the backend cannot show its lock without taking it. `disabled`: it does not lock at all. */
export type StateLock = { readonly kind: "unlocked" | "unknown" | "disabled" } | TakenLock;

/** Every text is as somebody stored it, so it may hold control characters. */
export interface TakenLock {
  readonly kind: "locked" | "frozen";
  /** What `force-unlock` takes. */
  readonly id: string;
  /** Usually `user@host`. Empty if the lock does not say. */
  readonly who: string;
  /** Such as `apply`, `plan` or `freeze`. Empty if the lock does not say. */
  readonly operation: string;
  readonly job: LockJob;
  /** By the holder's clock. */
  readonly created: Date | undefined;
  /** By the holder's clock. Undefined if the lock has no lease, and `unknown` if its heartbeat cannot be read. */
  readonly lastHeartbeat: Date | "unknown" | undefined;
  /** Only of a freeze. */
  readonly reason: string | undefined;
  /** The lock's `Info`. */
  readonly info: string;
  /** Set if the server keeps no reason with a lock, so that a freeze looks like this too. */
  readonly mayBeFreeze?: true;
}

/** Look at a lock, without trying to take it. */
export async function readLock({ store }: Pick<OpenedLock, "store">): Promise<WithDiagnostics<StateLock | undefined>> {
  const { locking, sideObjects } = store;
  if (locking?.holder === undefined) return { value: { kind: locking ? "unknown" : "disabled" }, diagnostics: [] };
  const found = await locking.holder();
  if (found.kind !== "done") {
    const summary = "Failed to read the state lock";
    return { value: undefined, diagnostics: [{ severity: "error", summary, detail: found.message }] };
  }
  const holder = found.value;
  if (holder === undefined) return { value: { kind: "unlocked" }, diagnostics: [] };
  const heartbeat = sideObjects && (await heartbeatOf(holder, sideObjects));
  const lastHeartbeat = hasLease(holder) ? (dateOf(heartbeat?.time) ?? "unknown") : undefined;
  return { value: { ...takenLock(holder), lastHeartbeat }, diagnostics: [] };
}

/** The lock without its heartbeat. */
export function takenLock(holder: LockInfo): TakenLock {
  const { id, who, info } = holder;
  const reason = freezeReason(holder);
  return {
    kind: reason === undefined ? "locked" : "frozen",
    id,
    who,
    operation: purposeOfLock(holder),
    job: jobInInfo(info),
    created: dateOf(holder.created),
    lastHeartbeat: undefined,
    reason,
    info,
    ...(holder.mayBeFreeze && { mayBeFreeze: true }),
  };
}

/** Go writes a time that is not set as the year 1. */
function dateOf(time: string | number | undefined): Date | undefined {
  const date = new Date(time ?? 0);
  return date.getTime() > 0 ? date : undefined;
}
