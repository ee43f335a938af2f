import { journaledName, type OpenOperation, type ProviderOperation } from "@landform/state";

/** The operations of one snapshot, and what to call once it is stored. */
export interface Announcement {
  readonly operations: readonly OpenOperation[];
  readonly onStored: () => void;
}

/** How many of the operations that have not started are announced. `paced` is `some`, with fewer creates. */
type Extent = "none" | "paced" | "some" | "all";

type Keyed = readonly [key: string, operation: OpenOperation];

/** An announcement covers this many times the operations that have started, or ended, since the one before. */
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
  #endedSince = 0;
  #createsPerEnd = headroom;
  #lastCreate: string | undefined;
  /** Named by the stored snapshot, and also by one that is being written. */
  #stored = new Set<string>();
  /** What the snapshot that is being written announces. */
  #writing: { readonly keys: ReadonlySet<string>; readonly outcome: PromiseWithResolvers<boolean> } | undefined;
  #wasMissed = false;

  /** `planned` returns the operations that may start next, in the expected order. */
  constructor(planned: () => readonly ProviderOperation[], parallelism: number) {
    this.#planned = planned;
    this.#least = (headroom + 1) * parallelism;
  }

  /** Note that an operation is about to start. False if it needs a new snapshot. A promise if that depends on the one being written. */
  start(operation: OpenOperation): boolean | Promise<boolean> {
    const key = keyOf(operation);
    this.#started.add(key);
    this.#startedSince++;
    if (isCreate(key)) this.#lastCreate = key;
    if (this.#stored.has(key)) return true;
    if (this.#writing?.keys.has(key) === true) return this.#writing.outcome.promise;
    this.#wasMissed ||= this.#stored.size > 0;
    return false;
  }

  /** Note that an operation has ended. */
  end(): void {
    this.#endedSince++;
  }

  announce(extent: Extent): Announcement {
    if (this.#wasMissed) this.#least *= 2;
    // Announced creates were passed over, so the expected order is wrong. Each further miss would cost a write.
    if (this.#wasMissed && this.hasPendingCreates) this.#createsPerEnd *= 2;
    const announced = new Map(this.#choose(extent));
    this.#startedSince = 0;
    this.#endedSince = 0;
    this.#wasMissed = false;
    this.#stored = this.#stored.intersection(announced);
    const keys = new Set(announced.keys());
    this.#writing = { keys, outcome: Promise.withResolvers() };
    const onStored = () => {
      this.#stored = keys;
      this.#endWrite(true);
    };
    return { operations: [...announced.values()], onStored };
  }

  /** Whether the stored snapshot names a create that has not started. After a kill, a person must settle each of those. */
  get hasPendingCreates(): boolean {
    return this.#stored.difference(this.#started).values().some(isCreate);
  }

  /** After a failed write, the next operation waits for one that succeeds. */
  revoke(): void {
    this.#stored.clear();
    this.#endWrite(false);
  }

  #endWrite(isStored: boolean): void {
    this.#writing?.outcome.resolve(isStored);
    this.#writing = undefined;
  }

  #choose(extent: Extent): readonly Keyed[] {
    if (extent === "none") return [];
    const planned = this.#planned().map((operation): Keyed => [keyOf(operation), { kind: "begin", ...operation }]);
    const isWaiting = ([key]: Keyed) => !this.#started.has(key);
    if (extent === "all") return planned.filter(isWaiting);
    const count = Math.max(this.#least, headroom * this.#startedSince);
    if (extent === "some") return planned.filter(isWaiting).slice(0, count);

    // Creates that come before the last one and have not started probably wait for a slow operation.
    const next = planned.findIndex(([key]) => key === this.#lastCreate) + 1;
    const creates = [...planned.slice(next), ...planned.slice(0, next)].filter(([key]) => isCreate(key));
    const others = planned.filter(([key]) => !isCreate(key));
    // After a kill, a person must look for each announced create. Another one starts only when an operation has ended.
    const mostCreates = Math.min(count, this.#createsPerEnd * this.#endedSince);
    return [...creates.filter(isWaiting).slice(0, mostCreates), ...others.filter(isWaiting).slice(0, count)];
  }
}

function isCreate(key: string): boolean {
  return /^(create|replace) /.test(key);
}

function keyOf(operation: ProviderOperation | OpenOperation): string {
  return `${operation.action} ${journaledName(operation)}`;
}
