import { AsyncLocalStorage } from "node:async_hooks";

const current = new AsyncLocalStorage<Silence>();

/** How long a socket may make no progress before its request fails. */
export interface StallLimits {
  readonly usualMs: number;
  /** For an upload, which may be leaving the buffers of a proxy or tunnel unseen. */
  readonly uploadMs: number;
}

/**
 * The time that some work has spent without progress. Progress excuses the time that it took, and does not reset the
 * count, so attempts that always break off still use up a limit.
 */
export class Silence {
  readonly stallLimits: StallLimits | undefined;
  readonly #outer = current.getStore();
  #since = performance.now();

  private constructor(stallLimits: StallLimits | undefined) {
    this.stallLimits = stallLimits;
  }

  /** The innermost `measure` around the caller. */
  static get current(): Silence | undefined {
    return current.getStore();
  }

  /** Run `work`. Each HTTP request that it makes reports its progress here, and fails after `stallLimits`. */
  static async measure<T>(work: (silence: Silence) => Promise<T>, stallLimits?: StallLimits): Promise<T> {
    const silence = new Silence(stallLimits);
    return current.run(silence, work, silence);
  }

  get ms(): number {
    return performance.now() - this.#since;
  }

  /** Take time off this count, and off those around it. */
  excuse(ms: number): void {
    this.#since = Math.min(this.#since + ms, performance.now());
    this.#outer?.excuse(ms);
  }
}
