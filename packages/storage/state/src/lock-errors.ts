import { type Diagnostic, escapeLine } from "@landform/diagnostics";
import { commandOf, type Dialect } from "@landform/dialect";
import { describeHolder, describeLock, type LockInfo } from "./lock-info.js";
import { freezeReason, jobInInfo } from "./lock-purpose.js";
import type { LockAttempt, StateLocking, UnlockResult } from "./state-store.js";

type Refusal = Exclude<LockAttempt, { kind: "locked" }>;
type Locking = Pick<StateLocking, "endsWithProcess">;

const acquireSummary = "Error acquiring the state lock";

/** If the holder is known, the error starts with who that is and what to do. The backend's own words follow. */
export function notAcquired(locking: Locking, attempt: Refusal, dialect: Dialect): Diagnostic {
  const error = { severity: "error", summary: acquireSummary } as const;
  const holder = attempt.kind === "held" ? attempt.holder : undefined;
  const message = backendMessage(attempt.message, holder);
  if (holder === undefined) return { ...error, detail: `${message}\n\n${acquireAdvice(locking, attempt, dialect)}` };
  const { id, who } = holder;
  const frozen = frozenError(holder, commandOf(dialect));
  if (frozen !== undefined) return frozen;
  const lockedBy = `The state is locked by ${describeHolder(holder)}.${jobLines(holder)}`;
  const detail = [lockedBy, acquireAdvice(locking, attempt, dialect), message.trimEnd()].join("\n\n");
  return { ...error, detail, extra: { kind: "lockHeld", id, who } };
}

/** Undefined unless `lock` is a freeze. `program` starts the command that thaws it. */
export function frozenError(lock: LockInfo, program: string): Diagnostic | undefined {
  const reason = freezeReason(lock);
  if (reason === undefined) return undefined;
  const frozenBy = `The state is frozen by ${describeHolder({ ...lock, operation: "" })}.`;
  const detail = [
    `${frozenBy}\n  Reason: ${escapeLine(reason)}${jobLines(lock)}`,
    `Run the command again after the freeze has been ended with "${program} state locks -thaw". Until then, a plan works with -lock=false.`,
    describeLock(lock).trimEnd(),
  ].join("\n\n");
  // Not `lockHeld`, on which programs release a lock by force.
  return { severity: "error", summary: acquireSummary, detail, extra: { kind: "stateFrozen", reason, who: lock.who } };
}

export function notReleased(
  { endsWithProcess }: Locking,
  { message, holder }: Extract<UnlockResult, { kind: "failed" }>,
  dialect: Dialect,
): Diagnostic {
  const command = dialect.target === undefined ? "force-unlock" : `${commandOf(dialect)} force-unlock`;
  const advice =
    endsWithProcess === true
      ? "The lock of a local state ends with its process, so it will not block the next run."
      : `The state may still be locked, which would block the next run. If so, make sure that no other run is active, then release the lock with "${command}" and its ID.`;
  const detail = `${backendMessage(message, holder)}\n\n${advice}`;
  return { severity: "error", summary: "Error releasing the state lock", detail };
}

function backendMessage(message: string, holder: LockInfo | undefined): string {
  return `Error message: ${message}${holder === undefined ? "" : `\n${describeLock(holder)}`}`;
}

/** Indented lines are not wrapped, so a URL stays whole. */
function jobLines({ info }: LockInfo): string {
  const { url, actor, commit } = jobInInfo(info);
  return Object.entries({ "Job:   ": url, "Actor: ": actor, "Commit:": commit })
    .map(([label, value]) => (value === undefined ? "" : `\n  ${label} ${escapeLine(value)}`))
    .join("");
}

function acquireAdvice({ endsWithProcess }: Locking, attempt: Refusal, dialect: Dialect): string {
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
