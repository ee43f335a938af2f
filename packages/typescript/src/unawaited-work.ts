import { setTimeout } from "node:timers/promises";

const pollingMs = 5;

/** For code that stays loaded: counts its running async functions, and the promises that its statements drop. */
export class UnawaitedWork {
  #pending = 0;
  /** How much was left when a wait last gave up. No later wait includes it. */
  #abandoned = 0;

  begin(): void {
    this.#pending++;
  }

  end(): void {
    this.#pending--;
    this.#abandoned = Math.min(this.#abandoned, this.#pending);
  }

  /** A rejection stays unhandled. */
  track(result: unknown): void {
    if (!(result instanceof Promise)) return;
    this.begin();
    void result.finally(() => this.end());
  }

  /** Call `start` with `args`. If the last of them is a callback, the work lasts until that is called. */
  untilCallback(start: (args: readonly unknown[]) => unknown, args: readonly unknown[]): unknown {
    const callback = args.at(-1);
    if (typeof callback !== "function") return start(args);
    const finish = (...results: unknown[]): void => {
      this.end();
      callback(...results);
    };
    const result = start(args.with(-1, finish));
    this.begin();
    return result;
  }

  /** Whether the work has ended within `timeoutMs`. */
  async finish(timeoutMs: number): Promise<boolean> {
    const deadline = performance.now() + timeoutMs;
    while (this.#pending > this.#abandoned) {
      if (performance.now() >= deadline) {
        this.#abandoned = this.#pending;
        return false;
      }
      await setTimeout(pollingMs);
    }
    return true;
  }
}
