import path from "node:path";
import { DiagnosticList } from "@landform/diagnostics";
import { dialects } from "@landform/dialect";
import type { CdktfApp, Directory, RootsDirectory } from "@landform/repository/roots";
import type { Evaluator, FoundRoots, GeneratedDirectories, UnitEvaluator } from "@landform/repository/search";
import { openUninitialized } from "@landform/repository/states";
import type { Filter, UnitReader } from "@landform/terragrunt";
import { synthesizeCdktfApp } from "./cdktf/synthesize.js";
import { type RootSet, standaloneRoot } from "./root.js";
import type { RootsOptions } from "./roots-options.js";
import { directoriesWithStacks } from "./units/find-stacks.js";
import { runnerOptions, storedFiltersOf } from "./units/tree-options.js";
import type { UnitRoots } from "./units/unit-roots.js";
import type { UnitTree } from "./units/unit-tree.js";

/** Runs the user's code while the roots of a command are searched. The same programs' results then serve the run. */
export class RunEvaluator implements Evaluator {
  readonly #options: RootsOptions;
  #units: { readonly tree: UnitTree; readonly storedFilters: readonly Filter[] } | undefined;
  /** The directories of the apps that have run. */
  readonly #apps = new Set<string>();
  #stackSources: ReadonlyMap<string, Uint8Array> | undefined;

  constructor(options: RootsOptions) {
    this.#options = options;
  }

  /** The reader that has evaluated the units, if there are any. */
  get unitReader(): UnitReader | undefined {
    return this.#units?.tree.runner.reader;
  }

  /** A search that starts again at a roots file further down does not run an app twice. */
  async runApp(directory: string, diags: DiagnosticList): Promise<CdktfApp | undefined> {
    const reusesStacks = this.#options.units.reusesStacks === true || this.#apps.has(directory);
    this.#apps.add(directory);
    return synthesizeCdktfApp(directory, this.#options.env, { ...this.#options.units, reusesStacks }, diags);
  }

  async reachOfFilters(): Promise<readonly string[]> {
    // `openUnits` reports the mistakes in stored filters.
    const stored = await storedFiltersOf(this.#options, new DiagnosticList());
    const filters = [...(this.#options.units.filters ?? []), ...stored];
    if (filters.length === 0) return [];
    return (await import("@landform/terragrunt")).reachOfFilters(filters, path.resolve(this.#options.directory));
  }

  async generate(
    directory: RootsDirectory,
    listed: readonly Directory[],
    diags: DiagnosticList,
  ): Promise<GeneratedDirectories> {
    const options = () => runnerOptions(this.#options);
    const searched = await directoriesWithStacks(directory, options, diags, directory.path, listed);
    this.#stackSources = searched.stacks?.sources;
    return searched;
  }

  async programHasBackend(directory: string): Promise<boolean> {
    const { env, variables } = this.#options;
    const { project } = await openUninitialized(
      standaloneRoot({ dialect: dialects.tofu, directory, env, variables }),
      undefined,
    );
    const { backend, cloud } = project.root.module;
    return backend !== undefined || cloud !== undefined;
  }

  async openUnits(diags: DiagnosticList): Promise<UnitEvaluator> {
    const { createUnitTree } = await import("./units/unit-roots.js");
    const options = await runnerOptions(this.#options);
    const tree = createUnitTree({ ...options, stackSources: this.#stackSources }, this.#options.directory);
    this.#units = { tree, storedFilters: await storedFiltersOf(this.#options, diags) };
    return { reader: tree.runner.reader, isOffline: options.command === "graph", filters: options.filters ?? [] };
  }

  /** The units that the search has found, as roots that can be run. Undefined if it has found none. */
  async unitRoots(found: FoundRoots): Promise<(UnitRoots & Pick<RootSet, "storedFilters">) | undefined> {
    if (this.#units === undefined) return undefined;
    const { unitRoots } = await import("./units/unit-roots.js");
    return { ...unitRoots(found, this.#units.tree), storedFilters: this.#units.storedFilters };
  }
}
