/** Terraform's limit for all calls. No service gets more from one plan, and the brake returns to it. */
export const usualLimit = 10;

/** How long a quota gets to recover from the calls beyond the usual limit. */
export const recoveryMs = 1000;

/**
 * How many objects of a service to refresh at once. Further requests would use up the quota that a slow read waits
 * for, and double its next pause. The floor bounds the loss if reads are slow for another reason.
 */
export function placesBeside(slowReads: number): number {
  return Math.max(usualLimit / 2, usualLimit - 2 * slowReads);
}

/** Counts calls that may exceed the usual limit: those of one plan, or those of all plans to one service. */
export class Crowd {
  readonly #wideLimit: number;
  #running = 0;
  #holds = 0;
  #isNarrowed = false;
  #calmFrom = Number.NEGATIVE_INFINITY;

  constructor(wideLimit: number) {
    this.#wideLimit = wideLimit;
  }

  get running(): number {
    return this.#running;
  }

  get hasRoom(): boolean {
    return this.#running < (this.#isNarrowed || this.#holds > 0 ? usualLimit : this.#wideLimit);
  }

  get isNarrowed(): boolean {
    return this.#isNarrowed;
  }

  get hasBeenWide(): boolean {
    return this.#calmFrom > Number.NEGATIVE_INFINITY;
  }

  /** When no more than the usual limit have run for `recoveryMs`. Infinite while more are running. */
  get calmFrom(): number {
    return this.#calmFrom;
  }

  /** Keep to the usual limit for good. */
  narrow(): void {
    this.#isNarrowed = true;
  }

  /** Keep to the usual limit until `release`. */
  hold(): void {
    this.#holds++;
  }

  release(): void {
    this.#holds--;
  }

  enter(): void {
    if (++this.#running > usualLimit) this.#calmFrom = Number.POSITIVE_INFINITY;
  }

  leave(): void {
    if (--this.#running === usualLimit) this.#calmFrom = performance.now() + recoveryMs;
  }
}
