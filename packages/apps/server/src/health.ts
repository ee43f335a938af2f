/** Long enough to replace silent connections, or to restart a server. */
const toleratedOutageMs = 30_000;

/** What `/healthz` reports: whether work can proceed. */
export class Health {
  readonly #outageMs: () => number;
  #jobs = 0;

  /** `outageMs` says for how long the database or the server has not answered. */
  constructor(outageMs: () => number) {
    this.#outageMs = outageMs;
  }

  /** A failure makes a service manager restart the worker, which would lose the results that a job waits to store. */
  get isGood(): boolean {
    return this.#jobs > 0 || !isLongOutage(this.#outageMs());
  }

  /** Stay healthy until `job` has ended. */
  protect(job: Promise<void>): Promise<void> {
    this.#jobs++;
    return job.finally(() => this.#jobs--);
  }
}

export function isLongOutage(durationMs: number): boolean {
  return durationMs > toleratedOutageMs;
}
