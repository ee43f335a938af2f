import { journaledName, type OpenOperation, type ProviderOperation } from "@landform/state";

/** The operations of one snapshot, and what to call once it is stored. */
export interface Announcement {
  readonly operations: readonly OpenOperation[];
  readonly onStored: () => void;
}

/** An announcement covers this many times the operations that started since the one before. */
const headroom = 3;

/**
 * Without side objects, an operation may start only if the stored snapshot names it. So that few have to wait for a
 * write, each snapshot announces those that are likely to start before the next one.
 */
export class Announcements {
  readonly #planned: () => readonly ProviderOperation[];
  readonly #started = new Set<string>();
  #least: number;
  #startedSince = 0;
  /** Named by the stored snapshot, and also by one that is being written. */
  #stored = new Set<string>();
  #wasMissed = false;

  /** `planned` returns the operations that may start next, in the expected order. */
  constructor(planned: () => readonly ProviderOperation[], parallelism: number) {
    this.#planned = planned;
    this.#least = (headroom + 1) * parallelism;
  }

  /** Note that an operation is about to start. False if it must wait for a snapshot. */
  start(operation: OpenOperation): boolean {
    const key = keyOf(operation);
    this.#started.add(key);
    this.#startedSince++;
    this.#wasMissed ||= this.#stored.size > 0 && !this.#stored.has(key);
    return this.#stored.has(key);
  }

  /** Announce some, all or none of the operations that have not started. */
  announce(extent: "some" | "all" | "none"): Announcement {
    if (this.#wasMissed) this.#least *= 2;
    const some = Math.max(this.#least, headroom * this.#startedSince);
    const count = { some, all: Number.POSITIVE_INFINITY, none: 0 }[extent];
    const announced = this.#upcoming(count);
    this.#startedSince = 0;
    this.#wasMissed = false;
    this.#stored = this.#stored.intersection(announced);
    const onStored = () => {
      this.#stored = new Set(announced.keys());
    };
    return { operations: [...announced.values()], onStored };
  }

  /** Whether the stored snapshot names a create that has not started. After a kill, a person must settle each of those. */
  get hasPendingCreates(): boolean {
    return this.#stored
      .difference(this.#started)
      .values()
      .some((key) => /^(create|replace) /.test(key));
  }

  /** After a failed write, the next operation waits for one that succeeds. */
  revoke(): void {
    this.#stored.clear();
  }

  #upcoming(count: number): ReadonlyMap<string, OpenOperation> {
    const upcoming = new Map<string, OpenOperation>();
    for (const operation of this.#planned()) {
      if (upcoming.size >= count) break;
      const key = keyOf(operation);
      if (!this.#started.has(key)) upcoming.set(key, { kind: "begin", ...operation });
    }
    return upcoming;
  }
}

function keyOf(operation: ProviderOperation | OpenOperation): string {
  return `${operation.action} ${journaledName(operation)}`;
}
