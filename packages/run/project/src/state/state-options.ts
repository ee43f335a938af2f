import type { Diagnostic } from "@landform/diagnostics";
import type { LockInfo, LockStep, StateUse } from "@landform/state";
import type { CopyOptions } from "./copies/session-copies.js";
import type { WriteIntent } from "./writer.js";

export interface StateOptions extends CopyOptions {
  /** Omit to open the state without locking it. */
  readonly lock?: { readonly operation: string; readonly timeoutMs: number };
  /**
   * The state is going to be changed without a lock: the caller vouches that no other run is under way. The journal of a
   * killed run is then recovered, as it is with a lock.
   */
  readonly writesUnlocked?: boolean;
  /** The state is opened for a plan, which needs no right to write: where it cannot save a recovery, it recovers in memory. */
  readonly onlyPlans?: boolean;
  /** Without it, no writer is noted. */
  readonly intent?: WriteIntent | undefined;
  /** The caller only shows what it would change, which read-only mode allows. */
  readonly isDryRun?: boolean;
  /** The caller reads or restores earlier versions, so a damaged state opens as none. See `StateManager.damage`. */
  readonly acceptsDamage?: boolean;
  /** `false`: leave all journals as they are. */
  readonly recovers?: false;
  /** Look for the journals that earlier runs have left in side objects, even with `recovery = false`. */
  readonly findsSideObjects?: boolean;
  /** What the state is opened for. A remote workspace may refuse, before it is locked. */
  readonly uses?: readonly StateUse[];
  readonly signal?: AbortSignal;
  /** Called when locking or unlocking is slow enough to tell the user. */
  readonly onSlowLock?: (step: LockStep) => void;
  /** Called once for each run whose lock this one waits for. */
  readonly onLockWait?: (holder: LockInfo) => void;
  /**
   * Called with warnings that must not wait for the end of a step, such as a backend that does not answer. Without it,
   * they are among the diagnostics of `open`, `save` or `close`.
   */
  readonly onNotice?: (warning: Diagnostic) => void;
}

export function mayWrite({ lock, writesUnlocked }: StateOptions): boolean {
  return lock !== undefined || writesUnlocked === true;
}

/** Read-only mode takes no lock, and recovers only in memory. Undefined if the state is opened to be changed. */
export function readOnlyOptions({ lock, writesUnlocked, ...options }: StateOptions): StateOptions | undefined {
  if (lock === undefined && writesUnlocked !== true) return options;
  return options.onlyPlans === true || options.isDryRun === true ? { ...options, onlyPlans: true } : undefined;
}
