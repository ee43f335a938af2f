import { type Diagnostic, sleepUnlessEnded, timeoutSignal, type WithDiagnostics } from "@landform/diagnostics";
import { commandOf, type Dialect } from "@landform/dialect";
import { describeLock, type LockInfo } from "./lock-info.js";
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
  const holder = attempt.kind === "held" ? attempt.holder : undefined;
  const message = messageWithHolder(attempt.message, holder);
  const extra = holder && ({ kind: "lockHeld", id: holder.id, who: holder.who } as const);
  const error = lockError("Error acquiring the state lock", message, acquireAdvice(locking, attempt, options.dialect));
  return { value: undefined, diagnostics: [{ ...error, ...(extra && { extra }) }] };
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
  if (result.kind === "unlocked") return [];
  const message = messageWithHolder(result.message, result.holder);
  return [lockError("Error releasing the state lock", message, releaseAdvice(locking, options.dialect))];
}

/** Until locked, hopeless or out of time; waits 1 s after the first try, then twice as long each time, up to 16 s. */
async function tryUntil(locking: StateLocking, info: LockInfo, options: LockOptions): Promise<LockAttempt> {
  const ended = options.timeoutMs > 0 ? timeoutSignal(options.timeoutMs, options.signal) : undefined;
  let namedId: string | undefined;
  for (let delayMs = firstDelayMs; ;) {
    const attempt = await tryLockOnce(locking, info);
    if (attempt.kind !== "held") return attempt;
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

function messageWithHolder(message: string, holder: LockInfo | undefined): string {
  return holder === undefined ? message : `${message}\n${describeLock(holder)}`;
}

function lockError(summary: string, message: string, advice: string): Diagnostic {
  return { severity: "error", summary, detail: `Error message: ${message}\n\n${advice}` };
}

function acquireAdvice({ endsWithProcess }: StateLocking, attempt: LockAttempt, dialect: Dialect): string {
  if (endsWithProcess !== true) {
    const id = attempt.kind === "held" ? (attempt.holder?.id ?? "") : "";
    // The ID comes from the backend, and people paste this line into a shell.
    const command = `${commandOf(dialect)} force-unlock ${/^\w[\w./:@+=-]*$/.test(id) ? id : "LOCK_ID"}`;
    return `If another run is using this state, wait for it, or retry with -lock-timeout=5m. If you are sure that the other run has ended and left its lock behind, release the lock:\n  ${command}`;
  }
  return attempt.kind === "held"
    ? "Another run is using this state. Wait for it, or retry with -lock-timeout=5m. The lock of a local state ends with its process, so look for a command that is still running or suspended."
    : "Check that you may write the state file and its directory, and that their file system supports locks.";
}

function releaseAdvice({ endsWithProcess }: StateLocking, dialect: Dialect): string {
  return endsWithProcess === true
    ? "The lock of a local state ends with its process, so it will not block the next run."
    : `The state may still be locked, which would block the next run. If so, make sure that no other run is active, then release the lock with "${unlockCommand(dialect)}" and its ID.`;
}

function unlockCommand(dialect: Dialect): string {
  return dialect.target === undefined ? "force-unlock" : `${commandOf(dialect)} force-unlock`;
}
