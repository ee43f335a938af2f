import { Crowd, placesBeside } from "./crowd.js";

/** What one service of an account gets from all plans together, until a call to it is slow or fails. */
const sharedLimit = 20;

/** The calls of all plans to one service of an account. */
export class SharedService extends Crowd {
  #slowReads = 0;

  constructor() {
    super(sharedLimit);
  }

  get hasRoomForRead(): boolean {
    return this.hasRoom && (this.#slowReads === 0 || this.running < placesBeside(this.#slowReads));
  }

  /** A running read has turned out slow. Call `endSlowRead` when it ends. */
  startSlowRead(): void {
    this.#slowReads++;
    this.narrow();
  }

  endSlowRead(): void {
    this.#slowReads--;
  }
}

/** The gate of a running plan. */
export interface Sharer {
  readonly running: number;
  /** Start the waiting calls that have a place. */
  admit(): void;
}

/** The places of each service in each account, for plans that run at the same time. They start afresh once none runs. */
export class SharedPlaces {
  readonly #sharers = new Set<Sharer>();
  readonly #services = new Map<string, SharedService>();

  /** `sharer` must `leave` when its plan ends. */
  join(sharer: Sharer, quota: string): SharedService {
    this.#sharers.add(sharer);
    return this.#services.getOrInsertComputed(quota, () => new SharedService());
  }

  leave(sharer: Sharer): void {
    this.#sharers.delete(sharer);
    if (this.#sharers.size === 0) this.#services.clear();
  }

  /** Offer the free places, first to the plan with the fewest calls, so that a large one holds up no other. */
  offer(): void {
    for (const sharer of [...this.#sharers].sort((a, b) => a.running - b.running)) sharer.admit();
  }
}
