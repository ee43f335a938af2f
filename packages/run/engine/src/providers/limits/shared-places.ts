import { Crowd } from "./crowd.js";

/** What one service of an account gets from all plans together, until a call to it is slow or fails. */
const sharedLimit = 20;

/** The gate of a running plan. */
export interface Sharer {
  readonly running: number;
  /** Start the waiting calls that have a place. */
  admit(): void;
}

/** The places of each service in each account, for plans that run at the same time. They start afresh once none runs. */
export class SharedPlaces {
  readonly #sharers = new Set<Sharer>();
  readonly #crowds = new Map<string, Crowd>();

  /** `sharer` must `leave` when its plan ends. */
  join(sharer: Sharer, quota: string): Crowd {
    this.#sharers.add(sharer);
    return this.#crowds.getOrInsertComputed(quota, () => new Crowd(sharedLimit));
  }

  leave(sharer: Sharer): void {
    this.#sharers.delete(sharer);
    if (this.#sharers.size === 0) this.#crowds.clear();
  }

  /** Offer the free places, first to the plan with the fewest calls, so that a large one holds up no other. */
  offer(): void {
    for (const sharer of [...this.#sharers].sort((a, b) => a.running - b.running)) sharer.admit();
  }
}
