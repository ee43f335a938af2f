import type { Vertex } from "../../graph/vertex.js";

/** Pauses steps of a graph walk, and detects when the walk has stalled: some steps are waiting, and none is running. */
export class WaitingRoom<Reason> {
  readonly #waiting = new Map<Vertex, { readonly reason: Reason; readonly resume: (mayStart: boolean) => void }>();
  readonly #onStall: () => Promise<void>;
  #running = 0;
  #onIdle: (() => void) | undefined;
  #bug: { readonly error: unknown } | undefined;

  /**
   * `onStall` is called when the walk has stalled. It must release a waiting step, or start work that will release one.
   */
  constructor(onStall: () => Promise<void>) {
    this.#onStall = onStall;
  }

  get waiting(): readonly (readonly [Vertex, Reason])[] {
    return Array.from(this.#waiting, ([vertex, { reason }]) => [vertex, reason]);
  }

  reasonOf(vertex: Vertex): Reason | undefined {
    return this.#waiting.get(vertex)?.reason;
  }

  /** Count `work` as running until its promise settles. */
  track<T>(work: Promise<T>): Promise<T> {
    this.#running++;
    const remember = (error: unknown): void => {
      this.#bug ??= { error };
    };
    void work.catch(remember).then(() => this.#rest());
    return work;
  }

  /**
   * Pause a step until `release` is called for it. The step must be running inside `track`. Resolves to false if the
   * step must be skipped.
   */
  wait(vertex: Vertex, reason: Reason): Promise<boolean> {
    this.#rest();
    return new Promise((resume) => this.#waiting.set(vertex, { reason, resume }));
  }

  release(vertex: Vertex, mayStart = true): void {
    this.#waiting.get(vertex)?.resume(mayStart);
    if (this.#waiting.delete(vertex)) this.#running++;
  }

  skipAll(): void {
    for (const vertex of this.#waiting.keys()) this.release(vertex, false);
  }

  /** Wait for all tracked work to finish. If any of it has thrown, rethrow the first exception. */
  async close(): Promise<void> {
    await new Promise<void>((resolve) => {
      this.#onIdle = resolve;
      this.#checkSoon();
    });
    if (this.#bug !== undefined) throw this.#bug.error;
  }

  #rest(): void {
    if (--this.#running <= 0) this.#checkSoon();
  }

  /**
   * Check for a stall in the next turn of the event loop. Checking at once would be too early, because the walk starts
   * the dependents of a finished step only a few microtasks later.
   */
  #checkSoon(): void {
    setImmediate(() => {
      if (this.#running > 0) return;
      if (this.#waiting.size === 0) this.#onIdle?.();
      else if (this.#bug !== undefined) this.skipAll();
      else void this.track(this.#onStall());
    });
  }
}
