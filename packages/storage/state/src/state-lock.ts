import { type Diagnostic, sleepUnlessEnded, timeoutSignal, type WithDiagnostics } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import { notAcquired, notReleased } from "./lock-errors.js";
import type { LockInfo } from "./lock-info.js";
import { isFreeze } from "./lock-purpose.js";
import type { LockAttempt, StateLocking } from "./state-store.js";

export interface LockOptions {
  readonly dialect: Dialect;
  /** How long to go on trying while someone else holds the lock; 0: try once. */
  readonly timeoutMs: number;
  /** Aborted: stop waiting. */
  readonly signal?: AbortSignal;
  /** Called once when it takes longer than a person wants to wait without a word. */
  readonly onSlow?: (step: LockStep) => void;
  /** Called once for each holder that it waits for, after `onSlow`. */
  readonly onWait?: ((holder: LockInfo) => void) | undefined;
}

export type LockStep = "acquire" | "release";

const slowAfterMs = 400;
const firstDelayMs = 1_000;
const longestDelayMs = 16_000;

/** Take the lock; `value` is its id for `releaseStateLock`, undefined with an error. */
export async function acquireStateLock(
  locking: StateLocking,
  info: LockInfo,
  options: LockOptions,
): Promise<WithDiagnostics<string | undefined>> {
  const attempt = await withSlowNotice(
    () => options.onSlow?.("acquire"),
    () => tryUntil(locking, info, options),
  );
  if (attempt.kind === "locked") return { value: attempt.id, diagnostics: attempt.diagnostics };
  return { value: undefined, diagnostics: [notAcquired(locking, attempt, options.dialect)] };
}

/** Give the lock up. `onSlow` as for taking it. */
export async function releaseStateLock(
  locking: StateLocking,
  id: string,
  options: Pick<LockOptions, "dialect" | "onSlow">,
): Promise<readonly Diagnostic[]> {
  const result = await withSlowNotice(
    () => options.onSlow?.("release"),
    () => locking.unlock(id),
  );
  return result.kind === "unlocked" ? [] : [notReleased(locking, result, options.dialect)];
}

/** Until locked, hopeless or out of time; waits 1 s after the first try, then twice as long each time, up to 16 s. */
async function tryUntil(locking: StateLocking, info: LockInfo, options: LockOptions): Promise<LockAttempt> {
  const ended = options.timeoutMs > 0 ? timeoutSignal(options.timeoutMs, options.signal) : undefined;
  let namedId: string | undefined;
  for (let delayMs = firstDelayMs; ;) {
    const attempt = await tryLockOnce(locking, info);
    if (attempt.kind !== "held") return attempt;
    // A run that waited for the thaw would apply what was planned for the time before the incident.
    if (attempt.holder !== undefined && isFreeze(attempt.holder)) return attempt;
    if (attempt.retryNow === true) continue;
    const mayBeReleased = attempt.retryLater ?? Boolean(attempt.holder?.id);
    if (!mayBeReleased || ended === undefined) return attempt;
    const { holder } = attempt;
    const nameHolder = (): void => {
      if (holder !== undefined && holder.id !== namedId) options.onWait?.(holder);
      namedId = holder?.id ?? namedId;
    };
    if (!(await withSlowNotice(nameHolder, () => sleepUnlessEnded(delayMs, ended)))) return attempt;
    delayMs = Math.min(delayMs * 2, longestDelayMs);
  }
}

/** If the answer to a lock request is lost, the run holds a lock that its store does not know of. Release it and retry. */
export async function tryLockOnce(locking: StateLocking, info: LockInfo): Promise<LockAttempt> {
  const attempt = await locking.tryLock(info);
  if (attempt.kind === "locked") return attempt;
  const holder = attempt.kind === "held" ? attempt.holder : await currentHolder(locking);
  // Some stores replace the ID with their own.
  const isOwn = holder !== undefined && (holder.id === info.id || holder.info.includes(info.id));
  if (!isOwn || (await locking.unlock(holder.id)).kind !== "unlocked") return attempt;
  return locking.tryLock(info);
}

async function currentHolder(locking: StateLocking): Promise<LockInfo | undefined> {
  const result = await locking.holder?.();
  return result?.kind === "done" ? result.value : undefined;
}

async function withSlowNotice<T>(notice: () => void, work: () => Promise<T>): Promise<T> {
  const timer = setTimeout(notice, slowAfterMs);
  try {
    return await work();
  } finally {
    clearTimeout(timer);
  }
}
