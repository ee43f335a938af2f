import type { EventEmitter } from "node:events";
import { setTimeout } from "node:timers/promises";

const pollingMs = 5;

/** For code that stays loaded: counts its running async functions, the promises that its statements drop, and its callbacks. */
export class UnawaitedWork {
  readonly #busyTests = new Set<() => boolean>();
  readonly #onIdle: (() => void)[] = [];
  #pending = 0;
  /** How much was left when a wait last gave up. No later wait includes it. */
  #abandoned = 0;

  begin(): void {
    this.#pending++;
  }

  end(): void {
    this.#pending--;
    this.#abandoned = Math.min(this.#abandoned, this.#pending);
    this.#notify();
  }

  /** A rejection stays unhandled. */
  track(result: unknown): void {
    if (!(result instanceof Promise)) return;
    this.begin();
    void result.finally(() => this.end());
  }

  /** The work lasts until `emitter` emits one of `events`, or the result is called. As in Node, `unref` makes it not count. */
  untilEvent(emitter: EventEmitter, events: readonly string[]): () => void {
    let isReferenced = true;
    // After `removeAllListeners`, the end would never be seen.
    const isBusy = (): boolean => isReferenced && events.every((event) => emitter.listeners(event).includes(end));
    for (const name of ["ref", "unref"].filter((each) => each in emitter)) {
      const value = new Proxy(Reflect.get(emitter, name), {
        apply(original, receiver, args) {
          isReferenced = name === "ref";
          return Reflect.apply(original, receiver, args);
        },
      });
      Object.defineProperty(emitter, name, { value, configurable: true, writable: true });
    }
    const end = (): void => {
      this.#busyTests.delete(isBusy);
      for (const event of events) emitter.off(event, end);
      this.#notify();
    };
    for (const event of events) emitter.on(event, end);
    this.waitWhile(isBusy);
    return end;
  }

  /** Let the next `finish` wait whenever `isBusy` holds. */
  waitWhile(isBusy: () => boolean): void {
    this.#busyTests.add(isBusy);
  }

  /** Call `listener` once no work is left, or a wait has given up. */
  whenIdle(listener: () => void): void {
    if (this.#isBusy) this.#onIdle.push(listener);
    else listener();
  }

  /** Whether the work has ended within `timeoutMs`. */
  async finish(timeoutMs: number): Promise<boolean> {
    const deadline = performance.now() + timeoutMs;
    while (this.#isBusy && performance.now() < deadline) await setTimeout(pollingMs);
    const hasEnded = !this.#isBusy;
    this.#abandoned = this.#pending;
    this.#busyTests.clear();
    for (const listener of this.#onIdle.splice(0)) listener();
    return hasEnded;
  }

  get #isBusy(): boolean {
    return this.#pending > this.#abandoned || [...this.#busyTests].some((test) => test());
  }

  /** Later, because the callback that follows the end of the work may start more. */
  #notify(): void {
    if (this.#onIdle.length === 0 || this.#isBusy) return;
    setImmediate(() => {
      for (const listener of this.#onIdle.splice(0)) this.whenIdle(listener);
    });
  }
}
