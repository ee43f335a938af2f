/** A cache that forgets what has not been used between two calls of `age`. It ages by itself after `limit` new entries. */
export class Recent<T> {
  readonly #limit: number;
  #young = new Map<string, T>();
  #old = new Map<string, T>();

  constructor(limit: number) {
    this.#limit = limit;
  }

  /** The entry for `key`. `create` makes it if it is missing, or if `isCurrent` rejects it. */
  get(key: string, create: () => T, isCurrent: (entry: T) => boolean = () => true): T {
    const known = this.#young.get(key) ?? this.#old.get(key);
    const entry = known !== undefined && isCurrent(known) ? known : create();
    this.#old.delete(key);
    if (this.#young.size >= this.#limit && !this.#young.has(key)) this.age();
    this.#young.set(key, entry);
    return entry;
  }

  /** Returns whether there were any. */
  deleteWhere(isStale: (entry: T, key: string) => boolean): boolean {
    const before = this.#young.size + this.#old.size;
    for (const entries of [this.#young, this.#old])
      for (const [key, entry] of entries) if (isStale(entry, key)) entries.delete(key);
    return this.#young.size + this.#old.size < before;
  }

  /** The entries for `kept` count as used. */
  age(kept: ReadonlySet<string> = new Set()): void {
    [this.#old, this.#young] = [
      new Map([...[...this.#old].filter(([key]) => kept.has(key)), ...this.#young]),
      new Map(),
    ];
  }
}
