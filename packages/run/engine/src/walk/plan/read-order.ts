import { memoize } from "@landform/diagnostics";
import type { CallGate } from "../../resource/call-gate.js";
import { ReadTurns } from "./read-turns.js";
import { SlowTypes } from "./slow-types.js";

interface GroupTraits {
  readonly typeName: string;
  /** Set if the provider may be read widely. */
  readonly gate: CallGate | undefined;
  /** A data source or a provider configuration waits for these objects. */
  readonly isAwaited: boolean;
}

/** The objects of one type and provider configuration that take their turns together. */
export interface ReadGroup<Item> extends GroupTraits {
  /** In dependency order. Those that have had their turn are skipped. */
  readonly objects: Item[];
  next: number;
  /** How many have not started. 0 once none of them is pending. */
  left: number;
  /** Those that the walk waits for, which go first. */
  readonly wanted: Set<Item>;
}

export function emptyGroup<Item>(traits: GroupTraits): ReadGroup<Item> {
  return { ...traits, objects: [], next: 0, left: 0, wanted: new Set() };
}

/** Chooses the next object to read: one of an overdue type, or else by the turns. A busy service is passed over. */
export class ReadOrder<Item extends { readonly group: ReadGroup<Item> }> {
  readonly #isPending: (object: Item) => boolean;
  readonly #turns: ReadTurns<ReadGroup<Item>>;
  readonly #slowTypes = new SlowTypes<ReadGroup<Item>>();
  readonly #runningByService = new Map<string, number>();

  /** See `ReadTurns` for `stagger`. */
  constructor(isPending: (object: Item) => boolean, stagger: number | undefined) {
    this.#isPending = isPending;
    this.#turns = new ReadTurns(stagger);
  }

  /** `objects` are in dependency order, and their groups are new. */
  add(objects: readonly Item[]): void {
    for (const object of objects) object.group.left = object.group.objects.push(object);
    const groups = objects.map(({ group }) => group);
    for (const group of new Set(groups)) this.#slowTypes.add(group);
    this.#turns.add(groups, ({ isAwaited }) => isAwaited);
  }

  /** The object to read now, if any, while `limit` reads run at once. Call `end` when it is read. */
  start(limit: number): Item | undefined {
    const canStart = memoize((group: ReadGroup<Item>) => this.#canStart(group));
    const nextGroup = () => this.#slowTypes.overdue(limit, canStart) ?? this.#turns.next(canStart);
    for (let group = nextGroup(); group !== undefined; group = nextGroup()) {
      const object = this.#nextIn(group);
      // The rest of a group can belong to blocks that the walk has ended.
      const count = object === undefined ? group.left : 1;
      group.left -= count;
      this.#slowTypes.recordStart(group, count);
      if (object === undefined) continue;
      this.#countRunning(group, 1);
      return object;
    }
    return undefined;
  }

  recordDuration({ group }: Item, elapsedMs: number): void {
    this.#slowTypes.recordDuration(group, elapsedMs);
  }

  end({ group }: Item): void {
    this.#countRunning(group, -1);
  }

  /** The spare turns of a group that was read ahead of them never wait. */
  #canStart({ gate, left }: ReadGroup<Item>): boolean {
    return gate === undefined || left === 0 || (this.#runningByService.get(gate.service) ?? 0) < gate.places();
  }

  #nextIn(group: ReadGroup<Item>): Item | undefined {
    const [wanted] = group.wanted;
    if (wanted !== undefined) return wanted;
    while (group.next < group.objects.length) {
      const object = group.objects[group.next++];
      if (object !== undefined && this.#isPending(object)) return object;
    }
    return undefined;
  }

  #countRunning({ gate }: ReadGroup<Item>, change: number): void {
    if (gate !== undefined)
      this.#runningByService.set(gate.service, (this.#runningByService.get(gate.service) ?? 0) + change);
  }
}
