const tasksPerTurn = 50;

/**
 * Limits how many tasks run at once; the others wait in order. It regularly yields to the event loop, because tasks
 * without I/O would otherwise hold up signals, timers and the I/O of other tasks until the last of them is done.
 */
export class Limiter {
  readonly limit: number;
  readonly #outer: Limiter | undefined;
  #free: number;
  readonly #line: (() => void)[] = [];
  #served = 0;
  #started = 0;
  #nextTurn: Promise<void> | undefined;

  /** A task also needs a place in `outer`, which it does not take while it waits for one here. */
  constructor(limit: number, outer?: Limiter) {
    this.#outer = outer;
    this.limit = Math.max(1, limit);
    this.#free = this.limit;
  }

  /** A lower limit for some of the tasks, which also count for this one. */
  within(limit: number): Limiter {
    return new Limiter(limit, this);
  }

  /** Only a `RankedLimiter` heeds a rank. */
  async run<T>(task: () => Promise<T>, _rank?: number): Promise<T> {
    if (this.#free > 0) this.#free--;
    else await this.#queue();
    if (++this.#started % tasksPerTurn === 0) this.#nextTurn ??= this.#yield();
    if (this.#nextTurn !== undefined) await this.#nextTurn;
    try {
      return await (this.#outer === undefined ? task() : this.#outer.run(task));
    } finally {
      this.#leave();
    }
  }

  /** Run `task` for each item; an item's task is not even made before there is room for it. Results in item order. */
  async map<T extends object | number | string, R>(
    items: readonly T[],
    task: (item: T, index: number) => Promise<R>,
    rank?: number,
  ): Promise<R[]> {
    const only = items.length === 1 ? items[0] : undefined;
    if (only !== undefined) return [await this.run(() => task(only, 0), rank)];
    const results: R[] = new Array(items.length);
    let next = 0;
    const worker = async (): Promise<void> => {
      for (let index = next++; index < items.length; index = next++) {
        const item = items[index];
        if (item !== undefined) results[index] = await this.run(() => task(item, index), rank);
      }
    };
    await Promise.all(Array.from({ length: Math.min(items.length, this.limit) }, worker));
    return results;
  }

  /** From inside a task: give its place to others until `waiting` has settled. */
  async pause<T>(waiting: Promise<T>): Promise<T> {
    const limiters = this.#withOuter();
    for (const limiter of limiters) limiter.#leave();
    try {
      return await waiting;
    } finally {
      for (const limiter of limiters) {
        if (limiter.#free > 0) limiter.#free--;
        else await limiter.#queue();
      }
    }
  }

  #withOuter(): readonly Limiter[] {
    return this.#outer === undefined ? [this] : [this, ...this.#outer.#withOuter()];
  }

  #queue(): Promise<void> {
    return new Promise((resolve) => this.#line.push(resolve));
  }

  async #yield(): Promise<void> {
    await new Promise((resolve) => setImmediate(resolve));
    this.#nextTurn = undefined;
  }

  /** The place goes to the next in line, if any. */
  #leave(): void {
    const next = this.#line[this.#served];
    if (next === undefined) {
      this.#free++;
      return;
    }
    this.#served++;
    if (this.#served === this.#line.length) {
      this.#line.length = 0;
      this.#served = 0;
    }
    next();
  }
}
