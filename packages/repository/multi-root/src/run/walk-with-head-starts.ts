/** Work that an item does while it waits. */
interface Early {
  /** False if it has come to nothing, and needs its place no longer. */
  readonly isUseful: Promise<boolean>;
  close(): Promise<void>;
}

interface Walk<Item, Own, Result> {
  readonly waitsFor: (item: Item) => readonly string[];
  readonly limit: number;
  /** Called at most once for an item that waits. Its result is closed after the visit. */
  readonly start: (item: Item) => Own | undefined;
  readonly visit: (item: Item, before: readonly Result[], early: Own | undefined) => Promise<Result>;
}

interface Entry<Item, Own> {
  readonly item: Item;
  readonly above: readonly Entry<Item, Own>[];
  /** The length of the longest chain above it. */
  readonly depth: number;
  hasPlace: boolean;
  /** It has had a place, or keeps one until its visit ends. */
  isSure: boolean;
  early?: Own | undefined;
}

/**
 * Like `walkRoots`, but an item that waits may `start` in a place that no ready item wants, and keeps that place for its
 * visit. It does so only when all that it waits for are sure of their own places, so it never keeps them from one.
 */
export async function walkWithHeadStarts<Item extends { readonly name: string }, Own extends Early, Result>(
  items: readonly Item[],
  { waitsFor, limit, start, visit }: Walk<Item, Own, Result>,
): Promise<readonly Result[]> {
  const entries = new Map<string, Entry<Item, Own>>();
  for (const item of items) {
    const above = waitsFor(item).flatMap((name) => entries.get(name) ?? []);
    const depth = above.reduce((most, each) => Math.max(most, each.depth + 1), 0);
    entries.set(item.name, { item, above, depth, hasPlace: false, isSure: false });
  }
  const places = new Places([...entries.values()], limit, start);
  const results = new Map<string, Promise<Result>>();
  const run = async (entry: Entry<Item, Own>): Promise<Result> => {
    try {
      const before = entry.above.length === 0 ? [] : await Promise.all(resultsAbove(entry));
      await places.enter(entry);
      return await visit(entry.item, before, entry.early);
    } finally {
      await places.leave(entry);
    }
  };
  const resultsAbove = ({ above }: Entry<Item, Own>) => above.flatMap(({ item }) => results.get(item.name) ?? []);
  for (const [name, entry] of entries) results.set(name, run(entry));
  await Promise.allSettled(results.values());
  return Promise.all(results.values());
}

class Places<Item, Own extends Early> {
  readonly #start: (item: Item) => Own | undefined;
  /** Those that may still start early, the nearest to their turn first. */
  readonly #waiting: Set<Entry<Item, Own>>;
  readonly #ready: (() => void)[] = [];
  #free: number;

  constructor(entries: readonly Entry<Item, Own>[], limit: number, start: (item: Item) => Own | undefined) {
    this.#waiting = new Set(entries.filter(({ above }) => above.length > 0).sort((a, b) => a.depth - b.depth));
    this.#free = limit;
    this.#start = start;
  }

  /** Resolves when the entry, which is ready, has a place. */
  enter(entry: Entry<Item, Own>): Promise<void> {
    this.#waiting.delete(entry);
    return new Promise((resolve) => {
      const take = (): void => {
        if (!entry.hasPlace) this.#free--;
        entry.hasPlace = true;
        entry.isSure = true;
        resolve();
      };
      if (entry.hasPlace || this.#free > 0) take();
      else this.#ready.push(take);
      this.#offerSoon();
    });
  }

  async leave(entry: Entry<Item, Own>): Promise<void> {
    this.#waiting.delete(entry);
    await entry.early?.close();
    entry.early = undefined;
    this.#release(entry);
  }

  #release(entry: Entry<Item, Own>): void {
    if (entry.hasPlace) this.#free++;
    entry.hasPlace = false;
    while (this.#free > 0 && this.#ready.length > 0) this.#ready.shift()?.();
    this.#offerSoon();
  }

  /** The entries that a result makes ready come first. */
  #offerSoon(): void {
    if (this.#waiting.size > 0) setImmediate(() => this.#offer());
  }

  #offer(): void {
    for (const entry of this.#waiting) {
      if (this.#free === 0) return;
      if (!entry.above.every(({ isSure }) => isSure)) continue;
      this.#waiting.delete(entry);
      entry.early = this.#start(entry.item);
      if (entry.early === undefined) continue;
      this.#free--;
      entry.hasPlace = true;
      void entry.early.isUseful.then((isUseful) => {
        entry.isSure ||= isUseful;
        if (entry.isSure) this.#offerSoon();
        else this.#release(entry);
      });
    }
  }
}
