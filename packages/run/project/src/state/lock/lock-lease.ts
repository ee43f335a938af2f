import { formatSeconds } from "@landform/backends";
import { type Diagnostic, sleepUnlessEnded } from "@landform/diagnostics";
import { type LockAttempt, type LockInfo, type SideObjects, type StateLocking, tryLockOnce } from "@landform/state";
import type { Notify } from "../journal/recovery-settings.js";
import { beatsPerLease, decodeHeartbeat, type Heartbeat, heartbeatName, heartbeatOf } from "./lock-heartbeat.js";

const missedBeats = 3;

export interface TakeoverOptions {
  readonly sideObjects: SideObjects;
  readonly notify: Notify;
  readonly signal: AbortSignal | undefined;
}

/**
 * Locking that takes over the lock of a landform run whose lease has expired before it began a change. A silent run may
 * only be suspended, and recovering its changes would taint the objects that it is still creating.
 *
 * Clocks differ between machines, so an old heartbeat is not enough: this run must itself see three beats go missing, or
 * a whole lease if the heartbeat looks new.
 */
export function withTakeover(locking: StateLocking, options: TakeoverOptions): StateLocking {
  let watched: { readonly last: Heartbeat; readonly since: number; readonly hasBeaten: boolean } | undefined;
  const tryLock = async (info: LockInfo): Promise<LockAttempt> => {
    const attempt = await locking.tryLock(info);
    const holder = attempt.kind === "held" ? attempt.holder : undefined;
    const last = holder && holder.id !== info.id ? await heartbeatOf(holder, options.sideObjects) : undefined;
    if (attempt.kind !== "held" || holder === undefined || last === undefined) return attempt;
    const isSameLock = watched?.last.lockId === last.lockId;
    const isNew = watched === undefined || !isSameLock || watched.last.time !== last.time;
    if (watched === undefined || isNew) watched = { last, since: performance.now(), hasBeaten: isSameLock };
    // A holder that was seen to beat with an old time has a wrong clock.
    const looksExpired = !watched.hasBeaten && Date.now() - last.time > last.leaseMs;
    const watchedMs = performance.now() - watched.since;
    const refusal = (reason: string) => ({ ...attempt, message: `${attempt.message}\n${lastSeen(last)} ${reason}` });
    if (last.mayHaveBegun) return refusal(looksExpired || watchedMs > last.leaseMs ? silentHolder : activeHolder);
    const beatMs = last.leaseMs / beatsPerLease;
    const waitMs = (looksExpired ? missedBeats * beatMs : last.leaseMs) - watchedMs;
    if (waitMs <= 0) return takeOver(locking, info, { ...attempt, holder }, options);
    if (looksExpired && isNew) options.notify(watching(holder, last, waitMs));
    if (looksExpired && (await sleepUnlessEnded(Math.min(waitMs, beatMs), options.signal))) return tryLock(info);
    return refusal(
      `It has begun no change. If it stays silent for ${formatSeconds(last.leaseMs)} in all, the next run takes the lock over. To wait for that, add -lock-timeout.`,
    );
  };
  const { holder } = locking;
  return { tryLock, unlock: (id) => locking.unlock(id), ...(holder && { holder: holder.bind(locking) }) };
}

const activeHolder = "It may have begun to change objects, so its lock does not expire, however long you wait.";
const silentHolder = `It has gone silent, but may only be suspended and could still continue. ${activeHolder}`;

type Refusal = Extract<LockAttempt, { kind: "held" }> & { readonly holder: LockInfo };

/**
 * The holder may have woken up and announced a change since its heartbeat was read, so the heartbeat is read again. That can
 * take minutes, in which the lock must not be free. Unlocking fails if another run was faster, which the new attempt reports.
 */
async function takeOver(
  locking: StateLocking,
  info: LockInfo,
  refusal: Refusal,
  { notify, sideObjects }: TakeoverOptions,
): Promise<LockAttempt> {
  const { holder } = refusal;
  const released = await locking.unlock(holder.id, { isTakeover: true });
  const attempt = await tryLockOnce(locking, info);
  if (attempt.kind === "held" || (attempt.kind !== "locked" && released.kind !== "unlocked")) return attempt;
  const objection = await findObjection(holder, sideObjects);
  if (objection === undefined) {
    if (attempt.kind === "locked") notify(tookOver(holder));
    return attempt;
  }
  if (attempt.kind === "locked") await locking.unlock(attempt.id);
  const restored = await locking.tryLock(holder);
  const message = `${refusal.message}\n${objection}`;
  if (restored.kind === "locked") return { ...refusal, message };
  // Another attempt could find the lock free, and recover the changes of a live run.
  return { kind: "held", message: `${message}\n${notRestored(holder, restored.message)}`, retryLater: false };
}

/** Why the holder must get its lock back. A failed read does not show that it is still silent. */
async function findObjection(holder: LockInfo, sideObjects: SideObjects): Promise<string | undefined> {
  const stored = await sideObjects.get(heartbeatName);
  if (stored.kind !== "done")
    return `Its heartbeat, which shows whether it is still running, could not be read: ${stored.message}\nIt may have begun to change objects, so this run has left its lock in place.`;
  return decodeHeartbeat(stored.value, holder)?.mayHaveBegun === true ? activeHolder : undefined;
}

function notRestored({ who }: LockInfo, problem: string): string {
  return `This run released that run's lock in order to take it over, and then could not put it back: ${problem}\nMake sure that the run of ${who} has ended before you try again.`;
}

function tookOver({ id, who }: LockInfo): Diagnostic {
  const detail = `The run of ${who} that held the lock ${id} stopped reporting that it is still running, and had not begun to change anything. So this run has released that lock, and continues.`;
  return { severity: "warning", summary: "Took over an expired state lock", detail };
}

function lastSeen({ time }: Heartbeat): string {
  return `The run that holds the lock was last seen ${formatSeconds(Math.max(0, Date.now() - time))} ago.`;
}

function watching({ who }: LockInfo, last: Heartbeat, waitMs: number): Diagnostic {
  const detail = `The state is locked by ${who}. ${lastSeen(last)} It had not begun to change anything, so this run takes the lock over unless that run reports again within ${formatSeconds(waitMs)}.`;
  return { severity: "warning", summary: "The state lock seems abandoned", detail };
}
