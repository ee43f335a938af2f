import path from "node:path";
import type { StateLocation } from "@landform/backends";
import { Limiter } from "@landform/dag";
import { type Diagnostic, hasErrors } from "@landform/diagnostics";
import type { LoadedRoot } from "../loaded-root.js";
import {
  declaredDependencies,
  type ModuleFetcher,
  type Root,
  type RootSet,
  type RootsRun,
  rootError,
} from "../root.js";
import { graphOf, type LinkedRoots, linkLoadedRoots, statesReadBy } from "./link-roots.js";
import { loadRoot, type Purpose, sharedVariableNames } from "./load-root.js";
import { type RootOutline, scanRootOutline } from "./root-outline.js";
import { RootOutlines } from "./root-outlines.js";

/**
 * The outline for a Terragrunt unit without a working copy. Its only known dependencies are those that its
 * `terragrunt.hcl` declares.
 */
const noStates: RootOutline = { states: [], reads: [], missingModules: [] };

/**
 * Loads the roots that a command needs, and builds their dependency graph. Another root is loaded only if a scan of its
 * text suggests that it shares a state or a dependency with them. A root that fails to load keeps its diagnostics, and
 * the dependencies that its files show.
 */
export class RootLoader {
  readonly #set: RootSet;
  readonly #purpose: Purpose;
  readonly #remote: ModuleFetcher | undefined;
  readonly #limiter: Limiter;
  readonly #sharedVariables: Promise<ReadonlySet<string>>;
  readonly #loading = new Map<string, Promise<LoadedRoot>>();
  readonly #loaded = new Map<string, LoadedRoot>();
  #knownOutlines: RootOutlines | undefined;
  #linked: LinkedRoots | undefined;

  /** With `remote`, the sources and modules of Terragrunt units are downloaded. */
  constructor(
    set: RootSet,
    { rootParallelism }: Pick<RootsRun, "rootParallelism">,
    purpose: Purpose,
    remote?: ModuleFetcher,
  ) {
    this.#remote = remote;
    this.#set = set;
    this.#purpose = purpose;
    this.#limiter = new Limiter(rootParallelism);
    this.#sharedVariables = sharedVariableNames(set);
  }

  /** Load these roots, those that they depend on directly or not, and every root that may have the same state as one of them. */
  async loadWithDependencies(names: Iterable<string>): Promise<void> {
    const reached = new Set(names);
    let added = await this.#load(reached);
    if (added.length === 0 || this.#isComplete) return;
    const unlocated = await this.#load(this.#outlines.namesWhere(({ states }) => states === undefined));
    const ownersOf = (location: StateLocation | undefined): readonly string[] => {
      if (location === undefined) return [];
      const loadedOwners = unlocated.filter((root) => root.location?.key === location.key);
      return [...this.#outlines.ownersOf(location), ...loadedOwners.map(({ name }) => name)];
    };
    while (added.length > 0) {
      const linked = added.flatMap((root) => [
        ...declaredDependencies(root),
        ...ownersOf(root.location),
        ...statesReadBy(root).flatMap(({ location }) => ownersOf(location)),
      ]);
      added = await this.#load(addAndReturnNewNames(reached, linked));
    }
  }

  /** Load every root that may depend on one of these loaded roots. With `direct`, not those that only do so through others. */
  async loadDependents(names: Iterable<string>, depth: "direct" | "all"): Promise<void> {
    if (this.#isComplete) return;
    const unclear = await this.#load(this.#outlines.namesWhere(({ reads }) => reads === undefined));
    const reached = new Set(names);
    if (depth === "all") for (const { name } of unclear) reached.add(name);
    let added = await this.#load(reached);
    do {
      const dependents = added.flatMap(({ name, location }) =>
        this.#outlines.dependentsOf(name, location ? [location] : []),
      );
      added = await this.#load(addAndReturnNewNames(reached, dependents));
    } while (depth === "all" && added.length > 0);
  }

  /** The roots that may read further states, because a module is missing or a location is not known. Call `loadDependents` first. */
  namesWithUnknownLinks(): readonly string[] {
    const { roots } = this.link();
    const lacksModules = (name: string): boolean => (this.#outlines.get(name)?.missingModules.length ?? 0) > 0;
    return [...this.#set.roots.keys()].filter((name) => roots.get(name)?.hasUnknownLinks ?? lacksModules(name));
  }

  /** The roots that have been loaded so far, with their dependency graph. */
  link(): LinkedRoots {
    if (this.#linked?.roots.size === this.#loaded.size) return this.#linked;
    const loaded = [...this.#set.roots.keys()].flatMap((name) => this.#loaded.get(name) ?? []);
    const { roots, duplicates, rootAt } = linkLoadedRoots(loaded, this.#purpose);
    const loadedDependencies = (name: string) => roots.get(name)?.dependsOn.filter((other) => roots.has(other)) ?? [];
    // A state location that becomes known only during a plan may belong to a root that has not been loaded.
    const unloadedAt = (location: StateLocation): string | undefined =>
      this.#isComplete ? undefined : this.#outlines.ownersOf(location).find((name) => !roots.has(name));
    const { directory, chdir, moves, past, stacks, sources, unevaluated } = this.#set;
    this.#linked = {
      ...{ directory, chdir, moves, past, stacks, sources, unevaluated, roots, duplicates },
      allRoots: new Map([...this.#set.roots, ...roots]),
      graph: graphOf([...roots.keys()], loadedDependencies),
      rootAt: (location) => rootAt(location) ?? unloadedAt(location),
    };
    return this.#linked;
  }

  /** An error for each variable that is given for all roots, or in the roots file for one of `names`, and that no root declares. */
  async undeclaredVariables(names: readonly string[]): Promise<readonly Diagnostic[]> {
    const { roots, scanner } = this.#set;
    if ([...roots.values()].some(({ unit }) => unit?.unprepared)) return [];
    const inFile = names.flatMap((name) => [...(roots.get(name)?.settings.variables?.keys() ?? [])]);
    const isInLoadedRoot = (variable: string): boolean =>
      [...this.#loaded.values()].some(({ project }) => project.root.module.variables.has(variable));
    const isInText = (variable: string): boolean =>
      [...roots.values()].some(
        ({ unit, options }) => !unit && scanner?.scan(path.resolve(options.directory)).variables().has(variable),
      );
    const given = new Set([...(await this.#sharedVariables), ...inFile]);
    const doubtful = [...given].filter((variable) => !isInLoadedRoot(variable) && !isInText(variable));
    if (doubtful.length === 0) return [];
    const all = await this.#load(roots.keys());
    if (all.some(({ project }) => project.rootErrors.length > 0)) return [];
    return doubtful
      .filter((variable) => !isInLoadedRoot(variable))
      .map((name) =>
        rootError(
          "Value for undeclared variable",
          `No root declares a variable "${name}". Correct or remove the value.`,
        ),
      );
  }

  get #isComplete(): boolean {
    return this.#loaded.size === this.#set.roots.size;
  }

  get #outlines(): RootOutlines {
    this.#knownOutlines ??= new RootOutlines(this.#set.roots.values(), (root) => {
      const { scanner } = this.#set;
      const unprepared = root.unit?.unprepared;
      const staysUnprepared = this.#purpose === "run" && unprepared !== undefined && !hasErrors(unprepared);
      return scanner && staysUnprepared ? noStates : scanRootOutline(root, scanner);
    });
    return this.#knownOutlines;
  }

  #load(names: Iterable<string>): Promise<readonly LoadedRoot[]> {
    const roots = [...names].flatMap((name) => this.#set.roots.get(name) ?? []);
    return Promise.all(
      roots.map((root) => {
        const loading = this.#loading.get(root.name) ?? this.#limiter.run(() => this.#loadOne(root));
        this.#loading.set(root.name, loading);
        return loading;
      }),
    );
  }

  async #loadOne(root: Root): Promise<LoadedRoot> {
    const loaded = await loadRoot(root, await this.#sharedVariables, this.#purpose, root.unit && this.#remote);
    this.#loaded.set(root.name, loaded);
    return loaded;
  }
}

/** Add `names` to `known`, and return those that it did not have. */
function addAndReturnNewNames(known: Set<string>, names: readonly string[]): readonly string[] {
  const added = [...new Set(names)].filter((name) => !known.has(name));
  for (const name of added) known.add(name);
  return added;
}
