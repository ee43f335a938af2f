import { isSameLocation, type StateLocation } from "@landform/backends";
import { addToGroup } from "@landform/diagnostics";
import type { RootOutline } from "./root-outline.js";

interface Entry {
  readonly name: string;
  readonly location: StateLocation;
}

/** An index of root outlines, to find without loading any root which ones may own or read a state. */
export class RootOutlines {
  readonly #outlines: ReadonlyMap<string, RootOutline>;
  /** The roots that own each state, by the key of its location. */
  readonly #owners = new Map<string, Entry[]>();
  readonly #readers = new Map<string, Entry[]>();

  constructor(outlines: ReadonlyMap<string, RootOutline>) {
    this.#outlines = outlines;
    for (const [name, outline] of outlines) {
      for (const location of outline.states ?? []) addToGroup(this.#owners, location.key, { name, location });
      for (const location of outline.reads ?? []) addToGroup(this.#readers, location.key, { name, location });
    }
  }

  get(name: string): RootOutline | undefined {
    return this.#outlines.get(name);
  }

  namesWhere(test: (outline: RootOutline) => boolean): readonly string[] {
    return [...this.#outlines].filter(([, outline]) => test(outline)).map(([name]) => name);
  }

  /** The roots whose outlines have their own state at `location`. */
  ownersOf(location: StateLocation): readonly string[] {
    return rootNamesAtLocation(this.#owners, location);
  }

  /** Whether any outline reads a state. */
  get hasReaders(): boolean {
    return this.#readers.size > 0;
  }

  /** The roots whose outlines read the state at `location`. */
  readersOf(location: StateLocation): readonly string[] {
    return rootNamesAtLocation(this.#readers, location);
  }
}

function rootNamesAtLocation(index: ReadonlyMap<string, readonly Entry[]>, wanted: StateLocation): readonly string[] {
  const entries = index.get(wanted.key) ?? [];
  return entries.filter(({ location }) => isSameLocation(location, wanted)).map(({ name }) => name);
}
