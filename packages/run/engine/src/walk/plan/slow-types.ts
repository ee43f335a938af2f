/** A quicker read cannot delay the end of a plan by much. */
const leastSlowMs = 300;
/** Types that are closer to the average stay mixed, or their clumps would be throttled. */
const leastRatioToAverage = 1.5;

/** The objects of one type that take their turns together. */
export interface TypeGroup {
  readonly typeName: string;
  /** How many have not started. */
  readonly left: number;
}

interface TypePace<Group> {
  readonly groups: Group[];
  left: number;
  firstStartedAt?: number;
  fastestMs?: number;
}

/** Finds the types whose reads would outlast all others if they waited for their turns. */
export class SlowTypes<Group extends TypeGroup> {
  readonly #types = new Map<string, TypePace<Group>>();

  add(group: Group): void {
    const type = this.#types.getOrInsertComputed(group.typeName, () => ({ groups: [], left: 0 }));
    type.groups.push(group);
    type.left += group.left;
  }

  recordStart({ typeName }: Group, count: number): void {
    const type = this.#types.get(typeName);
    if (type === undefined) return;
    type.left -= count;
    type.firstStartedAt ??= performance.now();
  }

  recordDuration({ typeName }: Group, elapsedMs: number): void {
    const type = this.#types.get(typeName);
    if (type !== undefined) type.fastestMs = Math.min(elapsedMs, type.fastestMs ?? elapsedMs);
  }

  /** A group of the slowest type for which one read takes half of the time that the rest needs, with `limit` at once. */
  overdue(limit: number, canStart: (group: Group) => boolean): Group | undefined {
    const now = performance.now();
    // Until the first read of a type has ended, its time so far is the best estimate.
    const estimates = [...this.#types.values()].flatMap(({ groups, left, firstStartedAt, fastestMs }) =>
      left > 0 && firstStartedAt !== undefined ? { groups, left, ms: fastestMs ?? now - firstStartedAt } : [],
    );
    const slow = estimates.filter(({ ms }) => ms > leastSlowMs);
    if (slow.length === 0) return undefined;
    const averageMs = sum(estimates.map(({ left, ms }) => left * ms)) / sum(estimates.map(({ left }) => left));
    const remainingMs = (averageMs * sum([...this.#types.values()].map(({ left }) => left))) / limit;
    return slow
      .filter(({ ms }) => ms > remainingMs / 2 && ms > leastRatioToAverage * averageMs)
      .sort((a, b) => b.ms - a.ms)
      .flatMap(({ groups }) => groups)
      .find((group) => group.left > 0 && canStart(group));
  }
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}
