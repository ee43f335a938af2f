/** A read is slow if it takes `leastDelayMs` more than `usualSpread` times the fastest of its kind. */
const usualSpread = 1.5;
/** A little less than the shortest pause after a refused request. */
const leastDelayMs = 700;

/** How reads change the score. A service that is slow on its own weighs less, because it gets fewer calls anyway. */
const weights = { slow: 1, slowInSameService: 0.5, usual: -0.1 };
const mostScore = 2;

export interface ReadKind {
  /** Reads with the same key are expected to take equally long. */
  readonly key: string;
  readonly service: string;
}

/** Is told when a read turns out slow, and when such a read ends. */
interface SlowReadListener {
  startSlowRead(): void;
  endSlowRead(): void;
}

interface RunningRead extends ReadKind {
  readonly startedAt: number;
  readonly listener: SlowReadListener | undefined;
  isSlow: boolean;
}

/** Infers throttling from the durations of reads. A provider pauses after a refused request, and does not report that. */
export class Strain {
  readonly #fastestMs = new Map<string, number>();
  readonly #running = new Set<RunningRead>();
  #lastSlowService: string | undefined;
  #score = 0;

  get isHigh(): boolean {
    return this.#score > mostScore;
  }

  /** How many slow reads of a service are still running. */
  slowReadsOf(service: string): number {
    return this.#running.values().reduce((count, read) => count + Number(read.isSlow && read.service === service), 0);
  }

  /** A response that is not `isWhole`, such as an error, may have come early, and is no measure for other reads. */
  async watch<Response>(
    { key, service }: ReadKind,
    send: () => Promise<Response>,
    isWhole: (response: Response) => boolean,
    listener?: SlowReadListener,
  ): Promise<Response> {
    const read = { key, service, startedAt: performance.now(), listener, isSlow: false };
    this.#running.add(read);
    try {
      const response = await send();
      const elapsedMs = performance.now() - read.startedAt;
      if (isWhole(response)) this.#fastestMs.set(key, Math.min(elapsedMs, this.#fastestMs.get(key) ?? elapsedMs));
      this.#findSlowReads();
      if (!read.isSlow) this.#score = Math.max(0, this.#score + weights.usual);
      return response;
    } finally {
      this.#running.delete(read);
      if (read.isSlow) listener?.endSlowRead();
    }
  }

  /** A throttled read can pause for minutes, so it counts before it ends. */
  #findSlowReads(): void {
    const now = performance.now();
    for (const read of this.#running) {
      const fastestMs = this.#fastestMs.get(read.key);
      if (read.isSlow || fastestMs === undefined) continue;
      read.isSlow = now - read.startedAt > usualSpread * fastestMs + leastDelayMs;
      if (!read.isSlow) continue;
      read.listener?.startSlowRead();
      this.#score += read.service === this.#lastSlowService ? weights.slowInSameService : weights.slow;
      this.#lastSlowService = read.service;
    }
  }
}
