import path from "node:path";
import type { Diagnostic } from "@landform/diagnostics";
import {
  type ModuleFetcher,
  Picture,
  type RootSource,
  sharedVariableNames,
  sketchRoot,
  soleOwner,
} from "@landform/repository/picture";
import { rootError } from "@landform/repository/roots";
import { withSlashes } from "@landform/system";
import type { LoadedRoot } from "../loaded-root.js";
import type { Root, RootSet, RootsRun } from "../root.js";
import { graphOf, type LinkedRoot, type LinkedRoots, withUpstream } from "./link-roots.js";
import { loadRoot, type Purpose } from "./load-root.js";

export interface LoaderOptions extends Pick<RootsRun, "rootParallelism"> {
  readonly purpose: Purpose;
  /** Downloads the sources and modules of Terragrunt units. */
  readonly remote?: ModuleFetcher | undefined;
  /** Whether `remote` also downloads the modules of other roots. */
  readonly fetchesAllModules?: boolean;
}

/**
 * Loads the roots of a set for a command, whenever the picture needs one. A root that fails to load keeps its diagnostics,
 * and the dependencies that its files show.
 */
export class RootLoader {
  readonly picture: Picture;
  readonly #set: RootSet;
  readonly #options: LoaderOptions;
  readonly #outer: ReadonlySet<string>;
  readonly #sharedVariables: Promise<ReadonlySet<string>>;
  readonly #loaded = new Map<string, LoadedRoot>();
  readonly #reached = new Set<string>();

  private constructor(
    set: RootSet,
    drafted: readonly RootSource[],
    outer: readonly RootSource[],
    options: LoaderOptions,
  ) {
    this.#set = set;
    this.#options = options;
    this.#outer = new Set(outer.map(({ name }) => name).filter((name) => !set.roots.has(name)));
    this.#sharedVariables = sharedVariableNames(set);
    this.picture = new Picture(
      [...outer, ...drafted, ...Array.from(set.roots.values(), (root) => this.#withOuterDependencies(root))],
      {
        scanner: set.scanner,
        load: (root) => this.#loadOne(root),
        remote: options.fetchesAllModules ? options.remote : undefined,
        parallelism: options.rootParallelism,
      },
    );
  }

  static async open(set: RootSet, options: LoaderOptions): Promise<RootLoader> {
    return new RootLoader(set, (await set.unevaluated?.draft()) ?? [], (await set.outer?.()) ?? [], options);
  }

  /** Whether a root of the picture belongs to the set, evaluated or not. */
  readonly isMember = (name: string): boolean => !this.#outer.has(name);

  /** Load these roots, and those that they depend on or read, directly or not. */
  async loadWithDependencies(names: Iterable<string>): Promise<void> {
    let next = [...names];
    while (next.length > 0) {
      const added = [...new Set(next)].filter((name) => this.#set.roots.has(name) && !this.#reached.has(name));
      for (const name of added) this.#reached.add(name);
      await this.#load(added);
      next = [];
      for (const name of added) {
        const { dependsOn, reads } = await this.#upstreamOf(name);
        next.push(...dependsOn, ...reads.flatMap(({ owners }) => owners.map((owner) => owner.name)));
      }
    }
  }

  /** The roots that have been loaded so far, with their dependency graph. */
  async link(): Promise<LinkedRoots> {
    const { picture, isMember } = this;
    const ownersOf = await picture.ownerLookup();
    const linking = { purpose: this.#options.purpose, loaded: this.#loaded, isMember };
    const roots = new Map<string, LinkedRoot>();
    for (const root of [...this.#set.roots.keys()].flatMap((name) => this.#loaded.get(name) ?? []))
      roots.set(root.name, withUpstream(root, await this.#upstreamOf(root.name), linking));
    const loadedDependencies = (name: string) => roots.get(name)?.dependsOn.filter((other) => roots.has(other)) ?? [];
    const { directory, chdir, moves, past, stacks, sources, unevaluated } = this.#set;
    return {
      ...{ directory, chdir, moves, past, stacks, sources, unevaluated, roots, picture },
      allRoots: new Map([...this.#set.roots, ...roots]),
      graph: graphOf([...roots.keys()], loadedDependencies),
      rootAt: (location) => soleOwner(ownersOf(location).filter(({ name }) => isMember(name))),
    };
  }

  /** An error for each variable that is given for all roots, or in the roots file for one of `names`, and that no root declares. */
  async undeclaredVariables(names: readonly string[]): Promise<readonly Diagnostic[]> {
    const { roots, scanner, unevaluated } = this.#set;
    // A unit that has no working copy may declare any variable.
    if (unevaluated !== undefined || [...roots.values()].some(({ unit }) => unit?.unprepared)) return [];
    const inFile = names.flatMap((name) => {
      const { variables, deployment } = roots.get(name)?.settings ?? {};
      // A Stack ignores the inputs of a deployment that it does not declare.
      return [...(variables?.keys() ?? [])].filter((variable) => !deployment?.inputPlaces.has(variable));
    });
    const isInLoadedRoot = (variable: string): boolean =>
      [...this.#loaded.values()].some(({ project }) => project.root.module.variables.has(variable));
    const isInText = (variable: string): boolean =>
      [...roots.values()].some(
        ({ unit, options }) => !unit && scanner?.scan(path.resolve(options.directory)).variables().has(variable),
      );
    const given = new Set([...(await this.#sharedVariables), ...inFile]);
    const doubtful = [...given].filter((variable) => !isInLoadedRoot(variable) && !isInText(variable));
    if (doubtful.length === 0) return [];
    await this.#load([...roots.keys()]);
    if ([...this.#loaded.values()].some(({ project }) => project.rootErrors.length > 0)) return [];
    return doubtful
      .filter((variable) => !isInLoadedRoot(variable))
      .map((name) =>
        rootError(
          "Value for undeclared variable",
          `No root declares a variable "${name}". Correct or remove the value.`,
        ),
      );
  }

  /** A unit's settings have only the dependencies that the command can run. The picture needs the others too. */
  #withOuterDependencies(root: Root): RootSource {
    if (this.#outer.size === 0) return root;
    const nameOf = (file: string): string => withSlashes(path.relative(this.#set.directory, path.dirname(file)));
    const outer = (root.unit?.described?.dependencies ?? [])
      .map(({ file }) => nameOf(file))
      .filter((name) => this.#outer.has(name));
    if (outer.length === 0) return root;
    return { ...root, settings: { ...root.settings, dependsOn: [...root.settings.dependsOn, ...outer] } };
  }

  async #upstreamOf(name: string) {
    const root = this.picture.roots.get(name);
    return root ? await this.picture.upstreamOf(root) : { dependsOn: [], reads: [], mayReadAnything: false };
  }

  async #load(names: readonly string[]): Promise<void> {
    await Promise.all(names.map((name) => this.picture.load(name)));
  }

  async #loadOne(source: RootSource) {
    const { purpose, remote: given, fetchesAllModules } = this.#options;
    const remote = source.unit || fetchesAllModules ? given : undefined;
    const root = this.#set.roots.get(source.name);
    if (root === undefined) return sketchRoot(source, remote);
    const loaded = await loadRoot(root, await this.#sharedVariables, purpose, remote);
    this.#loaded.set(root.name, loaded);
    return loaded;
  }
}
