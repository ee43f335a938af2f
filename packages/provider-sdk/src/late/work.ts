import { AsyncLocalStorage } from "node:async_hooks";
import { setImmediate } from "node:timers";
import type { Timer } from "./guard-timers.js";

export interface Work {
  readonly isBusy: () => boolean;
  readonly timer?: Timer | undefined;
  /** Waiting would not end it. */
  readonly isEndless?: boolean;
  /** Whether it is a referenced connection of a pool, which may also carry the requests of other calls. */
  readonly isPooled?: () => boolean;
}

/**
 * What counts as the work of a call. `all`: of a hook that changes something. `finite`: all but intervals, distant
 * timeouts and connections that await no answer. `timeouts`: of those, only timeouts that do not repeat, and what they start.
 * Outside of a plugin, every timer counts in each, but is not always awaited.
 */
export type Scope = "all" | "finite" | "timeouts";

/** Whether the running function of Node's was called by the provider's own code, and not by a package. */
export type OwnCallerTest = () => boolean;

/** The work of one call. */
export interface WorkList {
  readonly scope: Scope;
  /** Absent in a plugin, which does not learn when the operation ends. */
  readonly isOwnCaller: OwnCallerTest | undefined;
  /** By any key that is unique to the work. */
  readonly items: Map<unknown, Work>;
  /** When the timeouts so far were due, by their delay and code. */
  readonly dueTimes: Map<string, number>;
  hasReturned: boolean;
}

export const currentWork = new AsyncLocalStorage<WorkList | undefined>();

/** `setImmediate` for the observers themselves, whose tasks are no call's work. */
export function inNextTask(task: () => void): void {
  currentWork.run(undefined, () => setImmediate(task));
}
