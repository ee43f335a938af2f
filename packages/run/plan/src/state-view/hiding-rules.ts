// What a view of stored versions hides. The rules and their reasons are in `docs/contributing/design/secrets.md`.

import { configResourceOf, formatConfigResource } from "@landform/addrs";
import { isRecord, memoize } from "@landform/diagnostics";
import { isPlainWord, secretFinder } from "../secrets/find-secrets.js";
import { createSecretMasker } from "../secrets/secret-masker.js";
import { type StateContents, type StateEntry, type StateObject, storedValue } from "./read-state.js";
import { childrenOf, follow, isEmpty, type Steps, startsWith, textsIn } from "./value-parts.js";

/** What the caller knows about secrets, beyond the versions. */
export interface KnownSecrets {
  /** Such as the values of sensitive variables, and of the sensitive outputs of other states. */
  readonly values: readonly unknown[];
  /** Further places that are secret in an entry, whose value is `value`. */
  readonly pathsOf: (entry: StateEntry, value: unknown) => readonly Steps[];
  readonly isKey: (key: string, block: string) => boolean;
  /** Whether the state that a `terraform_remote_state` has read is still read, has all these outputs, and no sensitive one. */
  readonly isPlainRead: (reader: StateObject, outputs: readonly string[]) => boolean;
  /** Any value may be a secret without a mark. */
  readonly hidesAll?: boolean;
}

export class HidingRules {
  readonly #versions: readonly StateContents[];
  readonly #current: StateContents;
  readonly #known: KnownSecrets;
  readonly #isSecret: (text: string) => boolean;
  readonly #paths = new Map<string, readonly Steps[]>();
  /** For each version, whether a block holds an unmarked secret or depends on one that does. */
  readonly #spreading = memoize((_: StateContents) => new Map<string, boolean>());
  #isMarkedText: ((text: string) => boolean) | undefined;
  #hasCopiedText: ((text: string) => boolean) | undefined;

  constructor(shown: readonly StateContents[], current: StateContents, known: KnownSecrets) {
    this.#versions = [...new Set([...shown, current])];
    this.#current = current;
    this.#known = known;
    const outputs = this.#markedEntries().filter(({ kind }) => kind === "output");
    const all = [...known.values, ...outputs.map((output) => storedValue(output))];
    const { hasSecret } = createSecretMasker(all.filter((value) => typeof value === "string"));
    // A sensitive collection also has ordinary texts, such as a region, which are a part of many others.
    const elements = new Set(all.flatMap(textsIn).filter(isUnusual));
    this.#isSecret = (text) => elements.has(text) || hasSecret(text);
  }

  /** Whether an instance key in the address of `entry` comes from a secret. */
  isSecretKey(key: string, block: string, entry: StateEntry, version: StateContents): boolean {
    if (this.#known.isKey(key, block) || this.#isSecret(key)) return true;
    return isUnusual(key) && !this.#current.entries.has(entry.address) && this.isDerived(entry, version);
  }

  /** The places that are marked in any version, and those that have a copy of a secret. */
  secretPaths(address: string): readonly Steps[] {
    const paths = this.#paths.get(address) ?? this.#findSecretPaths(address);
    this.#paths.set(address, paths);
    return paths;
  }

  /** The places in a current output that contain a secret of which a provider has made an unmarked copy. */
  pathsFromCopies(output: StateEntry): readonly Steps[] {
    if (this.#current.hasCompleteMarks === true) return [];
    this.#hasCopiedText ??= containsAny([...this.#current.entries.values()].flatMap(copiedTexts));
    return placesOf(storedValue(output), [], this.#hasCopiedText, true);
  }

  /** Whether any value of `entry` may have been computed from a secret that `version` does not mark. */
  isDerived(entry: StateEntry, version: StateContents): boolean {
    if (version.hasCompleteMarks === true) return false;
    const sources = entry.kind === "output" ? [...blocksOf(version).keys()] : entry.dependencies;
    return sources.some((block) => this.#spreads(block, version));
  }

  #spreads(block: string, version: StateContents): boolean {
    const results = this.#spreading(version);
    const known = results.get(block);
    if (known !== undefined) return known;
    // A cycle ends here.
    results.set(block, false);
    const objects = blocksOf(version).get(block);
    const spreads =
      objects?.some((object) => this.#holdsUnmarked(object) || this.isDerived(object, version)) ??
      (isRemoteState(block) || this.#objectsIn(block).some((object) => this.#holdsUnmarked(object)));
    results.set(block, spreads);
    return spreads;
  }

  #holdsUnmarked(object: StateObject): boolean {
    const value = storedValue(object);
    if (object.kind === "data" && isRemoteState(blockOf(object)) && !this.#readsNoSecret(object)) return true;
    const marked = object.sensitivePaths.map((path) => follow(value, path).steps);
    return this.secretPaths(object.address).some((path) => {
      const part = follow(value, path);
      const isThere = part.steps.length === path.length && !isEmpty(part.value);
      return isThere && !marked.some((each) => startsWith(path, each));
    });
  }

  /** An output that the other state has lost since may have been sensitive. */
  #readsNoSecret(reader: StateObject): boolean {
    const { value } = follow(storedValue(reader), ["outputs"]);
    return this.#known.isPlainRead(reader, isRecord(value) ? Object.keys(value) : []);
  }

  #findSecretPaths(address: string): readonly Steps[] {
    const entries = this.#versions.flatMap((version) => version.entries.get(address) ?? []);
    const marked = entries.flatMap((entry) => {
      const value = storedValue(entry);
      return [...entry.sensitivePaths, ...entry.concealedPaths, ...this.#known.pathsOf(entry, value)]
        .filter(([name]) => name === undefined || childrenOf(value).some(([step]) => step === name))
        .map((steps) => follow(value, steps));
    });
    // Providers copy secrets into other attributes of the same object, and those have no mark.
    const own = createSecretMasker(marked.flatMap(({ value }) => textsIn(value)));
    // An object that has moved has its present marks at another address.
    const isGone = !this.#current.entries.has(address);
    const isSecret = (text: string): boolean =>
      own.hasSecret(text) || this.#isSecret(text) || (isGone && this.#hasMarkedText(text));
    const copies = entries.flatMap((entry) => placesOf(storedValue(entry), [], isSecret, entry.kind === "output"));
    // One version can have a text, such as JSON, where another marks a member.
    const texts = entries
      .flatMap((entry) => marked.map(({ steps }) => follow(storedValue(entry), steps)))
      .filter(({ value }) => typeof value === "string" && value !== "");
    return [...[...marked, ...texts].map(({ steps }) => steps), ...copies];
  }

  #hasMarkedText(text: string): boolean {
    this.#isMarkedText ??= createSecretMasker(new Set(this.#markedEntries().flatMap(markedTexts))).hasSecret;
    return this.#isMarkedText(text);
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

/** The objects of a version, by the addresses that dependencies use. */
const blocksOf: (version: StateContents) => ReadonlyMap<string, readonly StateObject[]> = memoize(
  ({ entries }: StateContents) =>
    Map.groupBy(
      [...entries.values()].filter((entry) => entry.kind !== "output"),
      blockOf,
    ),
);

function blockOf({ instance }: StateObject): string {
  return formatConfigResource(configResourceOf(instance));
}

function isRemoteState(block: string): boolean {
  return /(?:^|\.)data\.terraform_remote_state\.[^.]+$/.test(block);
}

function markedTexts(entry: StateEntry): readonly string[] {
  return entry.sensitivePaths.flatMap((path) => {
    const { steps, value } = follow(storedValue(entry), path);
    return steps.length === path.length && typeof value === "string" && isUnusual(value) ? value : [];
  });
}

/** The marked texts that a resource also has in a place without a mark. A data source's schema says which results are secret. */
function copiedTexts(entry: StateEntry): readonly string[] {
  if (entry.kind !== "managed") return [];
  const isUnmarked = (place: Steps): boolean =>
    !entry.sensitivePaths.some((path) => startsWith(place, follow(storedValue(entry), path).steps));
  return markedTexts(entry).filter((text) =>
    placesOf(storedValue(entry), [], containsAny([text]), false).some(isUnmarked),
  );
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
