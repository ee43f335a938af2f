import { type JournalRecord, journaledName, type OpenOperation } from "@landform/state";

export interface EarlyIntentOptions {
  readonly record: (record: JournalRecord) => void;
  /** Resolves to whether all records so far are stored. */
  readonly flush: () => Promise<boolean>;
  /** Called regularly while there are early intents, so that their operations find the lock just confirmed. */
  readonly confirmLock: () => void;
}

interface EarlyIntent {
  readonly operation: OpenOperation;
  readonly stored: Promise<boolean>;
  readonly expiresAt: number;
}

/** With a faster store, waiting costs too little to justify a longer list of unknown objects after a kill. */
const distantRoundTripMs = 50;
/** An operation that queues for longer than this would gain less than a tenth. */
const roundTripsUntilExpiry = 10;
const tickMs = 250;

/**
 * Stores the intents of the next operations while they queue, so that they need not wait for a distant store in their
 * turn. An early intent is an ordinary `begin` record, and an `end` withdraws it.
 */
export class EarlyIntents {
  readonly #options: EarlyIntentOptions;
  /** By `journaledName`, in order of arrival. */
  readonly #queued = new Map<string, OpenOperation>();
  readonly #intents = new Map<string, EarlyIntent>();
  #timer: NodeJS.Timeout | undefined;
  #isClosed = false;

  constructor(options: EarlyIntentOptions) {
    this.#options = options;
  }

  /** These may start without another write, so each batch and snapshot must name them. */
  get operations(): readonly OpenOperation[] {
    return Array.from(this.#intents.values(), ({ operation }) => operation);
  }

  /** Returns a function that takes the operation out of the queue, unless it has begun. */
  enqueue(operation: OpenOperation): () => void {
    const name = journaledName(operation);
    this.#queued.set(name, operation);
    return () => {
      this.#queued.delete(name);
      this.#withdraw(name);
    };
  }

  /** The operation begins. Resolves to whether its early intent is stored; undefined if it has none. */
  take(operation: OpenOperation): Promise<boolean> | undefined {
    const name = journaledName(operation);
    const intent = this.#intents.get(name);
    this.#queued.delete(name);
    this.#intents.delete(name);
    return intent?.operation.action === operation.action ? intent.stored : undefined;
  }

  /** Store one more intent, up to `limit`. Call this whenever an operation starts, so that a slow apply has few. */
  storeNext(limit: number, roundTripMs: number): void {
    if (this.#isClosed || roundTripMs < distantRoundTripMs || this.#intents.size >= limit) return;
    const operation = this.#nextInQueue();
    if (operation === undefined) return;
    this.#options.record(operation);
    const expiresAt = performance.now() + roundTripsUntilExpiry * roundTripMs;
    this.#intents.set(journaledName(operation), { operation, stored: this.#options.flush(), expiresAt });
    if (this.#timer === undefined) this.#tick();
  }

  /** Withdraw all early intents, and store no more. */
  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#timer);
    for (const name of this.#intents.keys()) this.#withdraw(name);
  }

  #nextInQueue(): OpenOperation | undefined {
    for (const [name, operation] of this.#queued) if (!this.#intents.has(name)) return operation;
    return undefined;
  }

  #tick(): void {
    this.#timer = undefined;
    for (const [name, { expiresAt }] of this.#intents) if (performance.now() >= expiresAt) this.#withdraw(name);
    if (this.#intents.size === 0) return;
    this.#options.confirmLock();
    this.#timer = setTimeout(() => this.#tick(), tickMs).unref();
  }

  #withdraw(name: string): void {
    const intent = this.#intents.get(name);
    if (intent === undefined) return;
    this.#intents.delete(name);
    const { address, deposedKey } = intent.operation;
    this.#options.record({ kind: "end", address, deposedKey });
  }
}
