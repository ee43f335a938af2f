// What a view of stored versions hides. The rules and their reasons are in `docs/contributing/design/secrets.md`.

import { configResourceOf, formatConfigResource } from "@landform/addrs";
import { isRecord, memoize } from "@landform/diagnostics";
import { isMarkedKey, keysEntry } from "../marks/version-marks.js";
import { dependencyTest } from "../secrets/dependency-test.js";
import { isPlainWord, secretFinder } from "../secrets/find-secrets.js";
import { createSecretMasker } from "../secrets/secret-masker.js";
import { laterPlaces } from "./later-places.js";
import { typeAndId } from "./pair-moves.js";
import { type StateContents, type StateEntry, type StateObject, storedValue } from "./read-state.js";
import { childAt, childrenOf, follow, isEmpty, type Part, type Steps, startsWithAny, textsIn } from "./value-parts.js";

/** What the caller knows about secrets, beyond the versions. */
export interface KnownSecrets {
  /** Such as the values of sensitive variables, and of the sensitive outputs of other states. */
  readonly values: readonly unknown[];
  /** Earlier values of that kind. Only versions without a record are searched for them. */
  readonly earlierValues?: readonly unknown[];
  /** Further places that are secret in an entry of `version`, whose value is `value`. */
  readonly pathsOf?: (entry: StateEntry, value: unknown, version: StateContents) => readonly Steps[];
  /** Whether `pathsOf` has the marks of a schema that declares this attribute. */
  readonly isInSchema?: (object: StateObject, attribute: string) => boolean;
  readonly isKey?: (key: string, block: string) => boolean;
  /** Whether the state that a `terraform_remote_state` has read is still read, has all these outputs, and no sensitive one. */
  readonly isPlainRead: (reader: StateObject, outputs: readonly string[]) => boolean;
  /** The addresses that one object has had, by each of them. What is marked at one is hidden at all. */
  readonly aliases?: ReadonlyMap<string, ReadonlySet<string>>;
  /** In a version without a complete record of marks, any value may be a secret. */
  readonly hasUnmarkedSecrets?: boolean;
  /** The user has asked for the secrets. */
  readonly showsAll?: boolean;
}

/** An entry in one of the versions. */
interface Side {
  readonly version: StateContents;
  readonly entry: StateEntry;
  readonly value: unknown;
  readonly marked: readonly Part[];
}

export class HidingRules {
  readonly #versions: readonly StateContents[];
  readonly #current: StateContents;
  readonly #known: KnownSecrets;
  readonly #paths = new Map<string, readonly Steps[]>();
  /** For each version, whether a block holds an unmarked secret or depends on one that does. */
  readonly #spreads = memoize((version: StateContents) =>
    dependencyTest(
      (block) => (blocksOf(version).get(block) ?? []).flatMap(({ dependencies }) => dependencies),
      (block) => this.#isHolder(block, version),
    ),
  );
  /** The same for any of its blocks, since a state does not say which of them an output reads. */
  readonly #spreadsAnywhere = memoize((version: StateContents) =>
    blocksOf(version).keys().some(this.#spreads(version)),
  );
  /** For each version, whether a text holds a known value or that of a sensitive output. */
  readonly #isSecretIn = memoize((version: StateContents) => {
    const { values, earlierValues = [] } = this.#known;
    const outputs = this.#markedEntries().filter(({ kind }) => kind === "output");
    const isSearched = ({ address }: StateEntry): boolean =>
      !version.marks.isComplete || !version.entries.get(address)?.sensitivePaths.length;
    const earlier = version.marks.isComplete && !version.marks.isOfOlderRelease ? [] : earlierValues;
    return holdsOneOf([...values, ...earlier, ...outputs.filter(isSearched).map((output) => storedValue(output))]);
  });
  /** For each version, whether a text holds one that any object marks. */
  readonly #isMarkedTextIn = memoize((version: StateContents) => {
    const own = version.marks.isComplete ? markedTextsIn(version) : new Set();
    return createSecretMasker(new Set(this.#markedEntries().flatMap(markedTexts)).difference(own)).hasSecret;
  });
  /** For each version, a function that lists the parts of a text which the current version marks, and that one does not. */
  readonly #markedSince = memoize((version: StateContents) => {
    const find = secretFinder(markedTextsIn(this.#current).difference(markedTextsIn(version)));
    return (text: string): readonly string[] => find(text).map(({ start, end }) => text.slice(start, end));
  });
  #hasCopiedText: ((text: string) => boolean) | undefined;

  constructor(shown: readonly StateContents[], current: StateContents, known: KnownSecrets) {
    this.#versions = [...new Set([...shown, current])];
    this.#current = current;
    this.#known = known;
  }

  /** Whether an instance key in the address of `entry` comes from a secret. */
  isSecretKey(key: string, block: string, entry: StateEntry, version: StateContents): boolean {
    if (this.#known.isKey?.(key, block) === true || this.#isSecretIn(version)(key)) return true;
    if (this.#versions.some(({ marks }) => isMarkedKey(marks, key))) return true;
    if (!isUnusual(key) || this.#current.entries.has(entry.address)) return false;
    const { isComplete, isLost, isOfOlderRelease, code } = version.marks;
    if (isLost || code.has(keysEntry(block))) return true;
    return (!isComplete || isOfOlderRelease) && this.#dependsOnHolder(entry, version);
  }

  /** Whether `output` has the value that the last apply has printed, and nothing has marked that since. */
  isPrintedOutput(output: StateEntry): boolean {
    const current = this.#current;
    const today = current.entries.get(output.address);
    if (output.kind !== "output" || !current.marks.isComplete || today?.json !== output.json) return false;
    const hasSecret = textsIn(storedValue(today)).some(this.#isSecretIn(current));
    return !hasSecret && this.#markedParts(today, current).length === 0;
  }

  /** The places that are marked in any version, and those that have a copy of a secret. */
  secretPaths(address: string): readonly Steps[] {
    const paths = this.#paths.get(address) ?? this.#findSecretPaths(address);
    this.#paths.set(address, paths);
    return paths;
  }

  /** The places in a current output that contain a secret of which a provider has made an unmarked copy. */
  pathsFromCopies(output: StateEntry): readonly Steps[] {
    if (this.#current.marks.isComplete) return [];
    this.#hasCopiedText ??= containsAny([...this.#current.entries.values()].flatMap(copiedTexts));
    return placesOf(storedValue(output), [], this.#hasCopiedText, true);
  }

  /** Whether any value of `entry` may have been computed from a secret that `version` does not mark. */
  isDerived(entry: StateEntry, version: StateContents): boolean {
    return !version.marks.isComplete && this.#dependsOnHolder(entry, version);
  }

  #dependsOnHolder(entry: StateEntry, version: StateContents): boolean {
    if (entry.kind === "output") return this.#spreadsAnywhere(version);
    return entry.dependencies.some((block) => this.#spreads(version)(block));
  }

  #isHolder(block: string, version: StateContents): boolean {
    const objects = blocksOf(version).get(block);
    if (objects === undefined && isRemoteState(block)) return true;
    return (objects ?? this.#objectsIn(block)).some((object) => this.#holdsUnmarked(object));
  }

  #holdsUnmarked(object: StateObject): boolean {
    const value = storedValue(object);
    if (object.kind === "data" && isRemoteState(blockOf(object)) && !this.#readsNoSecret(object)) return true;
    const isMarked = markTest(object);
    return this.secretPaths(object.address).some((path) => {
      const part = follow(value, path);
      const isThere = part.steps.length === path.length && !isEmpty(part.value);
      return isThere && !isMarked(path);
    });
  }

  /** An output that the other state has lost since may have been sensitive. */
  #readsNoSecret(reader: StateObject): boolean {
    const { value } = follow(storedValue(reader), ["outputs"]);
    return this.#known.isPlainRead(reader, isRecord(value) ? Object.keys(value) : []);
  }

  #findSecretPaths(address: string): readonly Steps[] {
    const sides = this.#sidesOf(address);
    const marked = sides.flatMap((side) => side.marked);
    const later = sides.flatMap(({ entry, version }) => laterPlaces(entry, version, this.#current));
    const all = [...marked.map(({ steps }) => steps), ...later];
    const places = [...new Map(all.map((steps) => [JSON.stringify(steps), steps])).values()];
    const secrets = textsOf(marked);
    const hasUnmarkedSecret = this.#unmarkedSecretTest(sides, places, secrets);
    // An object that has moved has its present marks at another address.
    const today = this.#current.entries.get(address);
    // Providers copy secrets into other attributes of the same object, and those have no mark.
    const copies = sides.flatMap(({ version, entry, value }) => {
      const own = createSecretMasker(secrets.difference(searchedTexts(entry, version)));
      const isMarkedElsewhere = today ? this.#leftSecretTest(today, version) : this.#isMarkedTextIn(version);
      const isSecret = (text: string): boolean =>
        own.hasSecret(text) || hasUnmarkedSecret(text) || this.#isSecretIn(version)(text) || isMarkedElsewhere(text);
      return placesOf(value, [], isSecret, entry.kind === "output");
    });
    const hidden = sides.flatMap(({ value }) => partsHiddenBy(places, value));
    return [...hidden.map(({ steps }) => steps), ...copies];
  }

  /** A test for whether a text of `version` holds one that has been marked since, and that the current entry has lost. */
  #leftSecretTest(today: StateEntry, version: StateContents): (text: string) => boolean {
    const markedSince = this.#markedSince(version);
    const staying = new Set(textsIn(storedValue(today)).flatMap(markedSince));
    return (text) => markedSince(text).some((each) => !staying.has(each));
  }

  /** The entries that have been at `address` or an alias, and the one that has their ID today. */
  #sidesOf(address: string): readonly Side[] {
    const addresses = [...(this.#known.aliases?.get(address) ?? [address])];
    const sideOf = (entry: StateEntry, version: StateContents): Side => {
      return { version, entry, value: storedValue(entry), marked: this.#markedParts(entry, version) };
    };
    const sides = this.#versions.flatMap((version) =>
      addresses.flatMap((each) => version.entries.get(each) ?? []).map((entry) => sideOf(entry, version)),
    );
    if (sides.some(({ version }) => version === this.#current)) return sides;
    const ids = new Set(sides.flatMap(({ entry }) => typeAndId(entry) ?? []));
    const moved = [...ids].map((id) => entriesById(this.#current).get(id) ?? []).filter(({ length }) => length === 1);
    return [...sides, ...moved.flat().map((entry) => sideOf(entry, this.#current))];
  }

  /**
   * A test for whether a text holds a value that no version marks, but that one has at a marked place. A text is plain if a
   * record leaves it unmarked in the current version, or in one that has marks and no such value.
   */
  #unmarkedSecretTest(
    sides: readonly Side[],
    places: readonly Steps[],
    markedSecrets: ReadonlySet<string>,
  ): (text: string) => boolean {
    const unmarkedIn = memoize(({ value }: Side) => textsOf(partsHiddenBy(places, value)).difference(markedSecrets));
    const secrets = sides.flatMap((side) => [...unmarkedIn(side)]);
    if (secrets.length === 0) return () => false;
    const isTrusted = (side: Side): boolean =>
      side.version.marks.isComplete &&
      (side.version === this.#current || (side.marked.length > 0 && unmarkedIn(side).size === 0));
    const plain = textsOf(sides.filter(isTrusted));
    const { hasSecret } = createSecretMasker(new Set(secrets));
    return (text) => !plain.has(text) && hasSecret(text);
  }

  #markedParts(entry: StateEntry, version: StateContents): readonly Part[] {
    const today = this.#known.pathsOf?.(entry, storedValue(entry), version) ?? [];
    return partsAt(entry, [...entry.sensitivePaths, ...entry.concealedPaths, ...today]);
  }

  #markedEntries(): readonly StateEntry[] {
    return this.#versions.flatMap(({ entries }) =>
      [...entries.values()].filter((each) => each.sensitivePaths.length > 0),
    );
  }

  #objectsIn(block: string): readonly StateObject[] {
    return this.#versions.flatMap((version) => blocksOf(version).get(block) ?? []);
  }
}

function partsAt(entry: StateEntry, paths: readonly Steps[]): readonly Part[] {
  const value = storedValue(entry);
  return paths
    .filter(([name]) => name === undefined || childAt(value, name) !== undefined)
    .map((steps) => follow(value, steps));
}

/** The parts of `value` at these places. One version can have a text, such as JSON, where another marks a member. */
function partsHiddenBy(places: readonly Steps[], value: unknown): readonly Part[] {
  return places.flatMap((place) => {
    const part = follow(value, place);
    return part.steps.length === place.length || (typeof part.value === "string" && part.value !== "") ? part : [];
  });
}

function textsOf(parts: readonly { readonly value: unknown }[]): ReadonlySet<string> {
  return new Set(parts.flatMap(({ value }) => textsIn(value)));
}

/** The texts whose copies in `entry` the record of its version already lists. */
function searchedTexts(entry: StateEntry, { marks }: StateContents): ReadonlySet<string> {
  return textsOf(marks.isComplete ? partsAt(entry, [...entry.sensitivePaths, ...entry.concealedPaths]) : []);
}

function holdsOneOf(secrets: readonly unknown[]): (text: string) => boolean {
  const { hasSecret } = createSecretMasker(secrets.filter((value) => typeof value === "string"));
  // A sensitive collection also has ordinary texts, such as a region, which are a part of many others.
  const elements = new Set(secrets.flatMap(textsIn).filter(isUnusual));
  return (text) => elements.has(text) || hasSecret(text);
}

/** The objects of a version, by the addresses that dependencies use. */
export const blocksOf: (version: StateContents) => ReadonlyMap<string, readonly StateObject[]> = memoize(
  ({ entries }: StateContents) =>
    Map.groupBy(
      [...entries.values()].filter((entry) => entry.kind !== "output"),
      blockOf,
    ),
);

export function blockOf({ instance }: StateObject): string {
  return formatConfigResource(configResourceOf(instance));
}

export function isRemoteState(block: string): boolean {
  return /(?:^|\.)data\.terraform_remote_state\.[^.]+$/.test(block);
}

const entriesById = memoize(({ entries }: StateContents) => Map.groupBy(entries.values(), typeAndId));

const markedTextsIn = memoize(
  ({ entries }: StateContents): ReadonlySet<string> => new Set(entries.values().flatMap(markedTexts)),
);

function markedTexts(entry: StateEntry): readonly string[] {
  return entry.sensitivePaths.flatMap((path) => {
    const { steps, value } = follow(storedValue(entry), path);
    return steps.length === path.length && typeof value === "string" && isUnusual(value) ? value : [];
  });
}

/** The marked texts that a resource also has in a place without a mark. A data source's schema says which results are secret. */
function copiedTexts(entry: StateEntry): readonly string[] {
  if (entry.kind !== "managed") return [];
  const isMarked = markTest(entry);
  return markedTexts(entry).filter((text) =>
    placesOf(storedValue(entry), [], containsAny([text]), false).some((place) => !isMarked(place)),
  );
}

/** A test for whether a place lies within one that `entry` marks. */
function markTest(entry: StateEntry): (place: Steps) => boolean {
  return startsWithAny(entry.sensitivePaths.map((path) => follow(storedValue(entry), path).steps));
}

/** Each secret counts only as a whole, because a marked document also has ordinary lines. */
function containsAny(secrets: readonly string[]): (text: string) => boolean {
  const find = secretFinder(secrets);
  return (text) => find(text).length > 0;
}

/** The paths of the texts that have a secret, and of the maps that have one in a key. The names of attributes are no keys. */
function placesOf(
  value: unknown,
  steps: Steps,
  isSecret: (text: string) => boolean,
  hasKeys: boolean,
): readonly Steps[] {
  const children = childrenOf(value);
  if (children.length === 0) return textsIn(value).some(isSecret) ? [steps] : [];
  if (hasKeys && children.some(([step]) => typeof step === "string" && isUnusual(step) && isSecret(step)))
    return [steps];
  return children.flatMap(([step, child]) => placesOf(child, [...steps, step], isSecret, true));
}

function isUnusual(text: string): boolean {
  return text.length >= 6 && !isPlainWord(text);
}
