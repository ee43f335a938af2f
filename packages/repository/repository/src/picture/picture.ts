import { isSameLocation, type StateLocation } from "@landform/backends";
import { compareStrings } from "@landform/cty";
import { Limiter } from "@landform/dag";
import { addToGroup, memoize, once } from "@landform/diagnostics";
import type { Answer } from "../answer.js";
import type { ModuleScanner } from "../find/module-scanner.js";
import { FileTree } from "../reads/file-tree.js";
import type { Reads } from "../reads/reads.js";
import { declaredDependencies, type ModuleFetcher, type RootSource } from "../root-source.js";
import { outlineOfRoot, type RootOutline, unknownRootOutline } from "../states/root-outline.js";
import { RootOutlines } from "../states/root-outlines.js";
import type { LoadedSource } from "../states/sketch-root.js";
import { rootsWhoseModulesReadStates, sketchRoot } from "./sketch.js";
import { linkRoot, type StateOwner, type Upstream } from "./upstream.js";

export interface PictureOptions<Root extends RootSource> {
  /** The scanner that has found the roots. It lets the picture skip unrelated roots. Without it, all are loaded. */
  readonly scanner?: ModuleScanner | undefined;
  /** Loads a root. By default this is `sketchRoot`. A run passes the roots as it has initialized them. */
  readonly load?: (root: Root) => Promise<LoadedSource | undefined>;
  /** Downloads the modules that are not installed, to see whether they read a state. */
  readonly remote?: ModuleFetcher | undefined;
  /** The most roots that are loaded at once. */
  readonly parallelism?: number | undefined;
}

/** A root that depends on another, or reads its state without waiting for it. */
export interface Dependent {
  readonly name: string;
  /** False if the root lists the other one under `ignore_dependencies`. */
  readonly waits: boolean;
}

/** A root that uses something. If `doubt` is set, that is not certain, and it says why, worded to follow "because". */
export interface User {
  readonly name: string;
  readonly doubt?: string | undefined;
}

/**
 * For each root: where its state is, which files its plan reads, and whose outputs it reads. Each answer is computed when
 * it is first asked for. A root is loaded only if its outline leaves open that it matters for the question.
 */
export class Picture<Root extends RootSource = RootSource> {
  readonly roots: ReadonlyMap<string, Root>;
  readonly scanner: ModuleScanner | undefined;
  /** The directories and links on the disk, as `filesOf` has seen them. */
  readonly tree = new FileTree();
  readonly #options: PictureOptions<Root>;
  readonly #limiter: Limiter;
  readonly #loading = new Map<string, Promise<LoadedSource | undefined>>();
  /** The states of the roots that have been loaded, by the key of their location. */
  readonly #owners = new Map<string, StateOwner[]>();
  #declaredDependents: Map<string, string[]> | undefined;

  constructor(roots: Iterable<Root>, options: PictureOptions<Root> = {}) {
    this.roots = new Map(Array.from(roots, (root) => [root.name, root]));
    this.scanner = options.scanner;
    this.#options = options;
    this.#limiter = new Limiter(options.parallelism ?? 8);
  }

  /** A root's configuration. Undefined if there is no such root, or if it cannot or must not be loaded. */
  load(name: string): Promise<LoadedSource | undefined> {
    const loading = this.#loading.get(name) ?? this.#limiter.run(() => this.#loadNow(name));
    this.#loading.set(name, loading);
    return loading;
  }

  async stateOf(name: string): Promise<Answer<StateLocation>> {
    const { location } = (await this.load(name)) ?? {};
    const reason = this.roots.get(name)?.whyNotLoaded ?? "its files do not give all arguments of its backend";
    return location ? { kind: "known", value: location } : { kind: "unknown", reason };
  }

  /** The files that a root is known to read. With `doubt`, it may read others too. */
  readonly filesOf = memoize(async (root: Root): Promise<Reads> => {
    const { findPathsReadByRoot } = await import("../reads/root-reads.js");
    return this.#limiter.run(() => findPathsReadByRoot(root, this.tree));
  });

  /** The roots that a root is known to depend on. With `doubt`, it may depend on others too. */
  readonly upstreamOf = memoize(
    async (root: Root): Promise<Upstream> =>
      linkRoot(root, await this.load(root.name), (location) => this.ownersOf(location)),
  );

  /** The roots whose state is known to be at `location`, sorted by name. */
  async ownersOf(location: StateLocation): Promise<readonly StateOwner[]> {
    await this.#loadAll((await this.#outlinesWithStates()).ownersOf(location));
    return this.#loadedOwnersOf(location);
  }

  /** The names of the roots whose state is known, and passes `test`. */
  async ownersWhere(test: (location: StateLocation) => boolean): Promise<readonly string[]> {
    await this.#loadAll((await this.#outlinesWithStates()).namesWhere(({ states = [] }) => states.some(test)));
    return [...this.#owners.values()].flat().flatMap(({ name, location }) => (test(location) ? name : []));
  }

  /** For a caller that cannot wait: returns a function like `ownersOf`, which also gives the unloaded roots that may be owners. */
  async ownerLookup(): Promise<(location: StateLocation) => readonly StateOwner[]> {
    const outlines = await this.#outlinesWithStates();
    return (location) => {
      const loaded = this.#loadedOwnersOf(location);
      const unloaded = outlines.ownersOf(location).filter((name) => !this.#loading.has(name));
      return loaded.length > 0 ? loaded : unloaded.map((name) => ({ name, location }));
    };
  }

  /** The roots that are known to have the same state as `name`, itself included. Empty if its state is unknown. */
  async sharingStateWith(name: string): Promise<readonly string[]> {
    const state = await this.stateOf(name);
    return state.kind === "known" ? (await this.ownersOf(state.value)).map((owner) => owner.name) : [];
  }

  /** The names of the roots whose files do not say where their state is. */
  async withUnknownState(): Promise<readonly string[]> {
    const names: string[] = [];
    for (const name of (await this.#outlinesWithStates()).namesWhere(({ states }) => !states?.length))
      if ((await this.#loading.get(name))?.location === undefined) names.push(name);
    return names;
  }

  /** The roots that are known to depend on `name` directly, or to read its state. */
  async dependentsOf(name: string): Promise<readonly Dependent[]> {
    const dependents = new Map(this.#declaredDependentsOf(name).map((other) => [other, true]));
    for (const reader of await this.#readersOf(name))
      if (!dependents.has(reader.name)) dependents.set(reader.name, !reader.settings.ignored?.includes(name));
    return [...dependents].map(([other, waits]) => ({ name: other, waits }));
  }

  /** The names of the roots whose upstream is unknown. */
  async withUnknownUpstream(): Promise<readonly string[]> {
    const outlines = await this.#outlines();
    const names = this.#options.remote
      ? []
      : [...outlines.namesWhere(({ missingModules }) => missingModules.length > 0)];
    for (const root of await this.#rootsWithUnclearReads())
      if ((await this.upstreamOf(root)).doubt !== undefined) names.push(root.name);
    return [...new Set(names)].sort(compareStrings);
  }

  /** The roots that are known to read the state at `location`, other than its owners. */
  async readersOfState(location: StateLocation): Promise<readonly Root[]> {
    const outlined = (await this.#outlines()).readersOf(location);
    const unclear = (await this.#readersAmongUnclear()).get(location.key) ?? [];
    const readers: Root[] = [];
    for (const root of this.#rootsNamed([...outlined, ...unclear])) {
      const { reads } = await this.upstreamOf(root);
      if (reads.some((read) => read.location && isSameLocation(read.location, location))) readers.push(root);
    }
    return readers;
  }

  /** The roots that read a state of which no owner is known. One whose own state is unknown may be that owner. */
  async readersOfUnownedStates(): Promise<readonly string[]> {
    const outlined = (await this.#outlines()).namesWhere(({ reads }) => reads === undefined || reads.length > 0);
    const names: string[] = [];
    for (const root of new Set([...this.#rootsNamed(outlined), ...(await this.#rootsWithUnclearReads())])) {
      const { reads } = await this.upstreamOf(root);
      if (reads.some(({ location, owners }) => location !== undefined && owners.length === 0)) names.push(root.name);
    }
    return names;
  }

  async #readersOf(name: string): Promise<readonly Root[]> {
    // Do not load the root for its state if nothing reads any.
    if (!(await this.#outlines()).hasReaders && (await this.#readersAmongUnclear()).size === 0) return [];
    const state = await this.stateOf(name);
    return state.kind === "known" ? this.readersOfState(state.value) : [];
  }

  #declaredDependentsOf(name: string): readonly string[] {
    if (this.#declaredDependents === undefined) {
      this.#declaredDependents = new Map();
      for (const root of this.roots.values())
        for (const other of declaredDependencies(root)) addToGroup(this.#declaredDependents, other, root.name);
    }
    return this.#declaredDependents.get(name) ?? [];
  }

  /** The roots with unclear outlines, by the keys of the states that they turn out to read. */
  readonly #readersAmongUnclear = once(async () => {
    const readers = new Map<string, string[]>();
    for (const root of await this.#rootsWithUnclearReads())
      for (const { location } of (await this.upstreamOf(root)).reads)
        if (location) addToGroup(readers, location.key, root.name);
    return readers;
  });

  /** The roots that have to be loaded to see which states they read. They are loaded when this resolves. */
  readonly #rootsWithUnclearReads = once(async (): Promise<readonly Root[]> => {
    const outlines = await this.#outlines();
    const { remote } = this.#options;
    const names = [
      ...outlines.namesWhere(({ reads }) => reads === undefined),
      ...(remote ? await rootsWhoseModulesReadStates(this.roots.values(), outlines, remote) : []),
    ];
    await this.#loadAll(names);
    return this.#rootsNamed(names);
  });

  /** The outlines, once the roots whose outlines lack their state have been loaded. */
  readonly #outlinesWithStates = once(async () => {
    const outlines = await this.#outlines();
    await this.#loadAll(outlines.namesWhere(({ states }) => states === undefined));
    return outlines;
  });

  readonly #outlines = once(async () => {
    const outlines = new Map<string, RootOutline>();
    for (const root of this.roots.values()) {
      const outline = this.#outlineOf(root);
      outlines.set(root.name, outline instanceof Promise ? await outline : outline);
    }
    return new RootOutlines(outlines);
  });

  #outlineOf(root: Root): RootOutline | Promise<RootOutline> {
    const { scanner } = this;
    const { unit, former, whyNotLoaded } = root;
    // A root that is being loaded anyway needs no outline.
    if (!scanner || former || whyNotLoaded || this.#loading.has(root.name)) return unknownRootOutline;
    if (unit === undefined) return outlineOfRoot(root, scanner);
    return import("../states/unit-outline.js").then(({ outlineOfUnit }) => outlineOfUnit(unit, scanner));
  }

  async #loadNow(name: string): Promise<LoadedSource | undefined> {
    const root = this.roots.get(name);
    if (root === undefined || root.whyNotLoaded !== undefined) return undefined;
    const { load, remote } = this.#options;
    const loaded = await (load ? load(root) : sketchRoot(root, remote));
    if (loaded?.location) addToGroup(this.#owners, loaded.location.key, { name, location: loaded.location });
    return loaded;
  }

  async #loadAll(names: readonly string[]): Promise<void> {
    await Promise.all(names.map((name) => this.load(name)));
  }

  #loadedOwnersOf(location: StateLocation): readonly StateOwner[] {
    return (this.#owners.get(location.key) ?? [])
      .filter((owner) => isSameLocation(owner.location, location))
      .sort((a, b) => compareStrings(a.name, b.name));
  }

  #rootsNamed(names: readonly string[]): readonly Root[] {
    return [...new Set(names)].flatMap((name) => this.roots.get(name) ?? []);
  }
}
