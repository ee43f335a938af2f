import type { Difference } from "@landform/plan/state-view";

/** Follows selected objects back through their moves. */
export class ObjectTrail {
  readonly #isSelected: (difference: Difference) => boolean;
  readonly #followed: Set<string>;

  /** `followed` continues an earlier trail. */
  constructor(isSelected: (difference: Difference) => boolean, followed: Iterable<string> = []) {
    this.#isSelected = isSelected;
    this.#followed = new Set(followed);
  }

  /** The addresses that selected objects had before the writes so far. */
  get followed(): ReadonlySet<string> {
    return this.#followed;
  }

  /** Those differences of a write that concern the objects. Call with each write, newest first. */
  select(differences: readonly Difference[]): readonly Difference[] {
    const selected = differences.filter((each) => this.#followed.has(each.entry.address) || this.#isSelected(each));
    // Before an object was added at an address or moved there, that address belonged to another one.
    for (const { entry, action } of selected)
      if (action === "added" || action === "moved") this.#followed.delete(entry.address);
    for (const { previousAddress } of selected)
      if (previousAddress !== undefined) this.#followed.add(structuredClone(previousAddress));
    return selected;
  }
}
