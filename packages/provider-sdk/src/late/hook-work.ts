import { setImmediate } from "node:timers";
import timers from "node:timers/promises";
import { isGuard } from "./guard-timers.js";
import { currentWork, observeWork, type Work, type WorkList } from "./observe-work.js";

const pollingMs = 5;
// The original, because waiting is not work.
const { setTimeout: sleep, setImmediate: nextTask } = timers;

/** The timers, requests, processes and file operations that one call starts, directly or not. */
export class HookWork {
  readonly #list: WorkList = new Map();
  #stop: (() => void) | undefined = observeWork();
  /** What was pending when a hook that has waited for something returned. */
  #outrun: ReadonlySet<Work> | undefined;
  #hasWaited = false;

  run<T>(action: () => T): T {
    return currentWork.run(this.#list, action);
  }

  /** Call when the hook starts. */
  noteStart(): void {
    setImmediate(() => (this.#hasWaited = true));
  }

  /** Call when the hook has returned. */
  noteReturn(): void {
    this.#outrun = new Set(this.#hasWaited ? this.#list.values() : []);
  }

  /** Whether the work has ended within `limitMs`. What cannot end by then is not awaited. */
  async finish(limitMs: number): Promise<boolean> {
    const deadline = performance.now() + limitMs;
    const canEnd = ({ timer, isEndless }: Work): boolean => isEndless !== true && (timer?.dueAt ?? 0) < deadline;
    // The callback of one request may start the next, and Node announces both the end and the start in a later task.
    for (let idleTasks = 0; idleTasks < 3 && performance.now() < deadline; ) {
      const isBusy = this.#pending().some(canEnd);
      idleTasks = isBusy ? 0 : idleTasks + 1;
      await (isBusy ? sleep(pollingMs) : nextTask());
    }
    return this.#pending().length === 0;
  }

  close(): void {
    this.#stop?.();
    this.#stop = undefined;
  }

  #pending(): readonly Work[] {
    return [...this.#list.values()].filter(
      (work) => work.isBusy() && !(work.timer && isGuard(work.timer, this.#outrun?.has(work) === true)),
    );
  }
}
