import type { Value } from "@landform/cty";
import { addToGroup } from "@landform/diagnostics";
import type { PendingRead } from "@landform/plan";
import { contradicts } from "./final-values.js";
import type { Policy } from "./policy.js";
import type { Slot } from "./slot.js";

/** A part of a slot's value. `location` is as for a `Reader`. */
export interface Place {
  readonly key: string;
  readonly location: string;
}

export function placeOf(key: string, location: string): string {
  return `${key}\n${location}`;
}

/** What the policies of one check have read of a plan, and so what its apply has to show them again. */
export class PlanReads {
  readonly #slots: ReadonlyMap<string, Slot>;
  /** The keys of the slots that any policy has read. */
  readonly #read = new Set<string>();
  /** By the key of a slot, the policies that have read an unknown value in it. */
  readonly #waiting = new Map<string, Set<Policy>>();
  /** The policies that have read a value that is unknown or may change. */
  readonly #pending = new Set<Policy>();
  /** Of the runs on the plan itself. `isOpen` is false for a value that nothing is expected to change. */
  readonly #ofPlan = new Map<Policy, Map<string, Place & { readonly isOpen: boolean }>>();
  /** Of those runs: by the key of a slot, the unknown values that were read, with their readers. */
  readonly #unknowns = new Map<string, Map<string, Policy>>();

  constructor(slots: ReadonlyMap<string, Slot>) {
    this.#slots = slots;
  }

  /** `isPlan` is false for a trial, and for a run during the apply. */
  note(policy: Policy, { key, location }: Place, isPlan: boolean): void {
    this.#read.add(key);
    const slot = this.#slots.get(key);
    if (!isPlan || slot?.isEarly !== true) return;
    this.#record(policy, { key, location: "" }, slot.mayChangeAt(location));
  }

  noteUnknown(policy: Policy, { key, location }: Place, isPlan: boolean): void {
    this.#pending.add(policy);
    this.#waiting.set(key, (this.#waiting.get(key) ?? new Set()).add(policy));
    if (!isPlan) return;
    this.#unknowns.set(key, (this.#unknowns.get(key) ?? new Map()).set(placeOf(key, location), policy));
    // Another process evaluates an early value anew, and may order the elements of a set differently.
    const stable = this.#slots.get(key)?.isEarly === true ? "" : location.replaceAll(/\/\d+(?=\/|$)/g, "/*");
    this.#record(policy, { key, location: stable }, true);
  }

  #record(policy: Policy, place: Place, isOpen: boolean): void {
    const places = this.#ofPlan.get(policy) ?? new Map();
    const id = placeOf(place.key, place.location);
    if (isOpen || !places.has(id)) this.#ofPlan.set(policy, places.set(id, { ...place, isOpen }));
    if (isOpen) this.#pending.add(policy);
  }

  get pending(): readonly Policy[] {
    return [...this.#pending];
  }

  waitingFor(key: string): readonly Policy[] {
    return [...(this.#waiting.get(key) ?? [])];
  }

  /** Whether the policies have yet to see that `slot` has this value. */
  isNews(slot: Slot, value: Value): boolean {
    return this.#waiting.has(slot.key) || (this.#read.has(slot.key) && contradicts(slot.planned, value));
  }

  /** The unknown values of the plan that were read in these slots, as `placeOf` names them, each with a reader. */
  unknownsIn(keys: readonly string[]): Map<string, Policy> {
    return new Map(keys.flatMap((key) => [...(this.#unknowns.get(key) ?? [])]));
  }

  /** In the form of a saved plan: those that the apply has to repeat, and all that it would. */
  get saved(): { readonly open: readonly PendingRead[]; readonly all: readonly PendingRead[] } {
    const readers = new Map<string, Policy[]>();
    const [open, all]: [PendingRead[], PendingRead[]] = [[], []];
    for (const [policy, places] of this.#ofPlan) {
      for (const { key, location, isOpen } of places.values()) {
        const address = this.#slots.get(key)?.address ?? key;
        const id = JSON.stringify([policy.name, address, location]);
        if (readers.get(id)?.includes(policy) !== true) addToGroup(readers, id, policy);
        const read = { policy: policy.name, address, location, ordinal: readers.get(id)?.indexOf(policy) ?? 0 };
        all.push(read);
        if (isOpen) open.push(read);
      }
    }
    return { open, all };
  }
}
