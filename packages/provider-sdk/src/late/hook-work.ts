import timers from "node:timers/promises";
import { isGuard } from "./guard-timers.js";
import { observeWork } from "./observe-work.js";
import { currentWork, inNextTask, type OwnCallerTest, type Scope, type Work, type WorkList } from "./work.js";

const pollingMs = 5;
/** A shorter timer is awaited even if it seems to be a guard, because that costs little. */
const shortestGuardMs = 1000;
// The original, because waiting is not work.
const { setTimeout: sleep } = timers;

let task: Promise<void> | undefined;

/** Shared, because all calls of an operation wait at once. */
function nextTask(): Promise<void> {
  task ??= new Promise((resolve) =>
    inNextTask(() => {
      task = undefined;
      resolve();
    }),
  );
  return task;
}

/** The timers, requests, processes and file operations that one call starts, directly or not. */
export class HookWork {
  readonly #list: WorkList;
  readonly #limitMs: number;
  #stop: (() => void) | undefined = observeWork();
  /** What was pending when a hook that has waited for something returned. */
  #outrun: ReadonlySet<Work> | undefined;
  #hasWaited = false;

  constructor(scope: Scope, limitMs: number, isOwnCaller?: OwnCallerTest) {
    this.#list = { scope, isOwnCaller, items: new Map(), dueTimes: new Map(), hasReturned: false };
    this.#limitMs = limitMs;
  }

  run<T>(action: () => T): T {
    return currentWork.run(this.#list, action);
  }

  /** Call when the hook starts. */
  noteStart(): void {
    this.#list.hasReturned = false;
    inNextTask(() => (this.#hasWaited = true));
  }

  /** Call when the hook has returned. */
  noteReturn(): void {
    this.#list.hasReturned = true;
    this.#outrun = new Set(this.#hasWaited ? this.#list.items.values() : []);
  }

  /** Whether the work has ended within `waitMs`. What cannot end by then is not awaited. */
  async finish(waitMs = this.#limitMs): Promise<boolean> {
    const { scope, items, isOwnCaller } = this.#list;
    if (scope === "timeouts") for (const [key, { timer }] of items) if (timer === undefined) items.delete(key);
    const start = performance.now();
    const deadline = start + waitMs;
    const isAwaited = (work: Work): boolean =>
      work.isEndless !== true && (work.timer?.dueAt ?? 0) < deadline && !this.#isSkipped(work);
    // The callback of one request may start the next, and Node announces both the end and the start in a later task.
    for (let idleTasks = 0; ; ) {
      const isBusy = items.size > 0 && performance.now() < deadline && this.#pending().some(isAwaited);
      if (!isBusy && idleTasks === 3) break;
      idleTasks = isBusy ? 0 : idleTasks + 1;
      await (isBusy ? sleep(pollingMs) : nextTask());
    }
    const isDistant = ({ timer }: Work): boolean =>
      isOwnCaller === undefined &&
      timer !== undefined &&
      timer.delayMs > this.#limitMs &&
      timer.dueAt >= start + this.#limitMs;
    const isFree = (work: Work): boolean => scope !== "all" && (isDistant(work) || work.isPooled?.() === true);
    return this.#pending().every((work) => isFree(work) || this.#isGuard(work));
  }

  /** Whether a timer is left that would keep a process alive, and is no time limit. This does not wait for it. */
  async hasTimer(): Promise<boolean> {
    await this.finish(0);
    return this.#pending().some((work) => work.timer !== undefined && !this.#isGuard(work));
  }

  close(): void {
    this.#stop?.();
    this.#stop = undefined;
  }

  #pending(): readonly Work[] {
    return [...this.#list.items.values()].filter((work) => work.isBusy());
  }

  #isGuard(work: Work): boolean {
    return work.timer !== undefined && isGuard(work.timer, this.#outrun?.has(work) === true);
  }

  #isSkipped(work: Work): boolean {
    const { timer } = work;
    if (timer === undefined) return false;
    if (timer.isUpkeep) return true;
    // It may be the upkeep of the pool, which never ends. The warning remains.
    if (timer.isInterval) return [...this.#list.items.values()].some((each) => each.isPooled?.());
    if (timer.delayMs >= shortestGuardMs) return this.#isGuard(work);
    // Every plan would pay for the short ones, so those that plainly give up on something that has ended are left out.
    return this.#list.scope !== "all" && this.#outrun?.has(work) === true && isGuard(timer, false);
  }
}
