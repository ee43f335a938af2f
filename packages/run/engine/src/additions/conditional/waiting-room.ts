import type { Vertex } from "../../graph/vertex.js";

/** Holds steps of a walk back, and notices when the walk has stalled: some steps wait, and no work is under way. */
export class WaitingRoom<Reason> {
  readonly #waiting = new Map<Vertex, { readonly reason: Reason; readonly resume: (mayStart: boolean) => void }>();
  readonly #onStall: () => Promise<void>;
  #running = 0;
  #onIdle: (() => void) | undefined;
  #bug: { readonly error: unknown } | undefined;

  /** `onStall` must release a step, or start work that will. */
  constructor(onStall: () => Promise<void>) {
    this.#onStall = onStall;
  }

  get waiting(): readonly (readonly [Vertex, Reason])[] {
    return Array.from(this.#waiting, ([vertex, { reason }]) => [vertex, reason]);
  }

  reasonOf(vertex: Vertex): Reason | undefined {
    return this.#waiting.get(vertex)?.reason;
  }

  /** Count `work` as under way until it ends. */
  track<T>(work: Promise<T>): Promise<T> {
    this.#running++;
    const remember = (error: unknown): void => {
      this.#bug ??= { error };
    };
    void work.catch(remember).then(() => this.#rest());
    return work;
  }

  /** Pause tracked work until `release`. False means that the step is skipped. */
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

  /** Wait for all tracked work, and throw what any of it has thrown. */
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

  /** A walk starts the successors of a step a few promises after its end, but before the event loop's next turn. */
  #checkSoon(): void {
    setImmediate(() => {
      if (this.#running > 0) return;
      if (this.#waiting.size === 0) this.#onIdle?.();
      else if (this.#bug !== undefined) this.skipAll();
      else void this.track(this.#onStall());
    });
  }
}
