// Only the entries that `HidingRules` asks for are kept of a version, so that many versions can be shown together.

import { hash } from "node:crypto";
import { blockOf, blocksOf, HidingRules, isRemoteState, type KnownSecrets } from "./hiding-rules.js";
import type { StateContents, StateEntry } from "./read-state.js";

/**
 * Makes excerpts of versions, in which a viewer hides the same parts of the shown entries as in the whole versions. Each
 * version may show that more entries matter. An excerpt from an earlier `revision` must then be made again.
 */
export class VersionExcerpts {
  readonly #current: StateContents;
  readonly #known: KnownSecrets;
  /** The entries that are shown in any version. */
  readonly #shown = new Set<string>();
  /** The blocks that they depend on in a version without a record. */
  readonly #sources = new Set<string>();
  /** The objects that have a secret in any version. An output may come from each of them. */
  readonly #holders = new Set<string>();
  /** Each marked entry once, in the first version that had it. */
  readonly #marked: StateContents[] = [];
  /** By digest, so that versions share the entries which they have in common. */
  readonly #copies = new Map<string, StateEntry>();
  #needsHolders = false;

  constructor(current: StateContents, known: KnownSecrets) {
    this.#current = current;
    this.#known = known;
  }

  get revision(): number {
    const ofHolders = this.#needsHolders ? 1 + this.#holders.size + this.#marked.length : 0;
    return this.#shown.size + this.#sources.size + ofHolders;
  }

  show(address: string): void {
    if (!this.#shown.has(address)) this.#shown.add(structuredClone(address));
  }

  excerptOf(version: StateContents): StateContents {
    const entries = [...version.entries.values()];
    const marked = this.#copyMarked(version);
    if (!version.marks.isComplete || version.marks.isOfOlderRelease) {
      const shown = entries.filter(({ address }) => this.#shown.has(address));
      this.#needsHolders ||= shown.some(({ kind }) => kind === "output");
      this.#addSources(shown, version);
    }
    if (this.#needsHolders) this.#addHolders(version);
    const kept = entries.flatMap((entry) => marked.get(entry) ?? (this.#matters(entry) ? this.#copyOf(entry) : []));
    return withEntries(version, kept);
  }

  #matters(entry: StateEntry): boolean {
    if (this.#shown.has(entry.address) || this.#holders.has(entry.address)) return true;
    return entry.kind !== "output" && this.#sources.has(blockOf(entry));
  }

  /** The marked entries of `version`, each with its copy. */
  #copyMarked(version: StateContents): ReadonlyMap<StateEntry, StateEntry> {
    const copies = new Map<StateEntry, StateEntry>();
    const unseen: StateEntry[] = [];
    for (const entry of version.entries.values().filter(({ sensitivePaths }) => sensitivePaths.length > 0)) {
      const count = this.#copies.size;
      const copy = this.#copyOf(entry);
      copies.set(entry, copy);
      if (this.#copies.size > count) unseen.push(copy);
    }
    if (unseen.length > 0) this.#marked.push(withEntries(version, unseen));
    return copies;
  }

  #addSources(shown: readonly StateEntry[], version: StateContents): void {
    // Iteration includes what is added meanwhile.
    const reached = new Set(shown.flatMap((entry) => (entry.kind === "output" ? [] : entry.dependencies)));
    for (const block of reached) {
      if (!this.#sources.has(block)) this.#sources.add(structuredClone(block));
      for (const object of blocksOf(version).get(block) ?? [])
        for (const each of object.dependencies) reached.add(each);
    }
  }

  /** A remote state counts as a secret too, and so may a dependency that the version lacks. */
  #addHolders(version: StateContents): void {
    const rules = new HidingRules([version, ...this.#marked], this.#current, this.#known);
    const blocks = blocksOf(version);
    for (const [block, objects] of blocks)
      for (const { address, dependencies } of objects) {
        if (this.#holders.has(address)) continue;
        const isUnknown = isRemoteState(block) || dependencies.some((each) => !blocks.has(each));
        if (isUnknown || rules.secretPaths(address).length > 0) this.#holders.add(structuredClone(address));
      }
  }

  /** The texts of an entry are slices of its version's text, and would keep all of that in memory. */
  #copyOf(entry: StateEntry): StateEntry {
    return this.#copies.getOrInsertComputed(hash("sha256", JSON.stringify(entry)), () => structuredClone(entry));
  }
}

function withEntries(version: StateContents, entries: readonly StateEntry[]): StateContents {
  return { ...version, entries: new Map(entries.map((entry) => [entry.address, entry])) };
}
