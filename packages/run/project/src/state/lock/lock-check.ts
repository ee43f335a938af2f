import { setImmediate } from "node:timers/promises";
import type { Diagnostic } from "@landform/diagnostics";
import type { StateManager } from "@landform/state";
import { type HeldLock, lockLost } from "./held-lock.js";

export type LockCheck = () => Promise<readonly Diagnostic[]>;

/** Reading a whole state is costly, so it takes at most a tenth of the time. */
const restPerRead = 10;
const minimumRestMs = 250;
/** Changes that take no time must not flood the server, nor each wait for it. */
const checksPerSecond = 5;

/**
 * Create the check before each change of a remote state's objects. It returns errors if the lock is lost or, where the
 * lock cannot be confirmed, if another run has written the state. Changes that start together share one check.
 */
export function createLockCheck(lock: HeldLock | undefined, manager: StateManager): LockCheck {
  let next: Promise<readonly Diagnostic[]> | undefined;
  let reading: Promise<readonly Diagnostic[]> = Promise.resolve([]);
  let readAgainAt = 0;
  let last = reading;
  let recentStarts: readonly number[] = [];
  const read = async () => {
    const started = performance.now();
    readAgainAt = Number.POSITIVE_INFINITY;
    const problems = await manager.checkUnchanged();
    readAgainAt = performance.now() + Math.max(minimumRestMs, restPerRead * (performance.now() - started));
    return problems;
  };
  const check = async () => {
    next = undefined;
    const status = await lock?.confirm();
    if (status === "held") return [];
    if (status === "lost") return [lockLost];
    if (performance.now() >= readAgainAt) reading = read();
    return reading;
  };
  return () => {
    if (next !== undefined) return next;
    const now = performance.now();
    recentStarts = recentStarts.filter((started) => now - started < 1000);
    if (recentStarts.length >= checksPerSecond) return last;
    recentStarts = [...recentStarts, now];
    next = setImmediate().then(check);
    last = next;
    return next;
  };
}

/** Check only before the first change, because a lock is most often forced open while a plan waits for its approval. */
export function onlyOnce(check: LockCheck): LockCheck {
  let result: ReturnType<LockCheck> | undefined;
  return () => {
    result ??= check();
    return result;
  };
}
