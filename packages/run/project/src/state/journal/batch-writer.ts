import { setImmediate } from "node:timers/promises";
import type { JournalCipher } from "@landform/encryption";
import type { JournalRecord, OpenOperation, SideObjects, StoreResult } from "@landform/state";
import { deleteBatches, encodeBatch, type StartRecord } from "./journal-batches.js";

export interface BatchSource {
  readonly start: StartRecord;
  readonly cipher: JournalCipher | undefined;
  /** The answer to `tryDeletion`, if that was called ahead of the first batch. */
  readonly triedDeletion?: StoreResult<void> | undefined;
  readonly progress: () => { readonly position: number; readonly running: readonly OpenOperation[] };
  /** Called once, for the first write that fails. Nothing is written after it. */
  readonly onFailure: (failure: Failure) => void;
}

type Failure = Exclude<StoreResult<void>, { kind: "done" }>;

/** How long a result waits for an intent to share a batch with. */
const resultDelayMs = 250;

/** Has the form of a batch's name, so that the same permissions apply to it. */
const unusedName = "journal-0000000000000000-0-0-1";

/** Batches that cannot be deleted would pile up, and every later run would take them for an interrupted one. */
export function tryDeletion(objects: SideObjects): Promise<StoreResult<void>> {
  return objects.delete(unusedName);
}

/** Writes a journal to side objects, one batch at a time. Records that arrive during a write share the next. */
export class BatchWriter {
  readonly #objects: SideObjects;
  readonly #source: BatchSource;
  #pending: JournalRecord[] = [];
  /** The operations that were running before the first pending record. */
  #running: readonly OpenOperation[] = [];
  /** The names of each batch that is not deleted yet, by index. */
  readonly #names = new Map<number, readonly string[]>();
  #count = 0;
  #hasStored = false;
  #roundTripMs: number | undefined;
  #written: Promise<boolean> = Promise.resolve(true);
  #flushing: Promise<boolean> | undefined;
  #timer: NodeJS.Timeout | undefined;

  constructor(objects: SideObjects, source: BatchSource) {
    this.#objects = objects;
    this.#source = source;
  }

  /** The number of batches so far, including those that are still being written. */
  get count(): number {
    return this.#count;
  }

  get hasStored(): boolean {
    return this.#hasStored;
  }

  /** The time of the fastest request so far, which load and outages do not distort. */
  get roundTripMs(): number | undefined {
    return this.#roundTripMs;
  }

  /** Nothing is written before the first `flush`, so an apply without provider calls leaves nothing to delete. */
  add(record: JournalRecord): void {
    this.#pending.push(record);
    if (this.#count > 0) this.#timer ??= setTimeout(() => this.flush(), resultDelayMs);
  }

  /** Resolves to whether all records so far are stored. Waits for those of the same turn of the event loop. */
  flush(): Promise<boolean> {
    this.#flushing ??= this.#written
      .then(() => setImmediate())
      .then(() => {
        this.#flushing = undefined;
        return this.endBatch();
      });
    return this.#flushing;
  }

  /** Like `flush`, but later records go to another batch. */
  endBatch(): Promise<boolean> {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    if (this.#pending.length === 0) return this.#written;
    const { start, cipher, progress } = this.#source;
    const { position, running } = progress();
    const index = this.#count++;
    const parts = encodeBatch(
      { index, start: { ...start, position }, records: [...this.#running, ...this.#pending] },
      cipher,
    );
    this.#names.set(index, [...parts.keys()]);
    this.#pending = [];
    this.#running = running;
    this.#written = this.#written.then((isWhole) => isWhole && this.#put(parts));
    return this.#written;
  }

  /** Delete the batches before `index`. Resolves to whether all are gone. */
  async deleteBefore(index: number): Promise<boolean> {
    const indexes = [...this.#names.keys()].filter((each) => each < index);
    const isDeleted = await deleteBatches(
      this.#objects,
      indexes.flatMap((each) => this.#names.get(each) ?? []),
    );
    if (isDeleted) for (const each of indexes) this.#names.delete(each);
    return isDeleted;
  }

  async #put(parts: ReadonlyMap<string, Uint8Array>): Promise<boolean> {
    const failure = (this.#hasStored ? undefined : await this.#checkDelete()) ?? (await this.#store(parts));
    if (failure !== undefined) this.#source.onFailure(failure);
    this.#hasStored ||= failure === undefined;
    return failure === undefined;
  }

  async #checkDelete(): Promise<Failure | undefined> {
    const result = this.#source.triedDeletion ?? (await this.#timed(tryDeletion(this.#objects)));
    return result.kind === "done" ? undefined : result;
  }

  async #store(parts: ReadonlyMap<string, Uint8Array>): Promise<Failure | undefined> {
    const results = await Promise.all(
      Array.from(parts, ([name, bytes]) => this.#timed(this.#objects.put(name, bytes))),
    );
    return results.find((result) => result.kind !== "done");
  }

  async #timed<T>(request: Promise<T>): Promise<T> {
    const started = performance.now();
    const result = await request;
    this.#roundTripMs = Math.min(this.#roundTripMs ?? Number.POSITIVE_INFINITY, performance.now() - started);
    return result;
  }
}
