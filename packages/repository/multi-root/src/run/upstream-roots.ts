import { type DiagnosticList, memoize, type WithDiagnostics } from "@landform/diagnostics";
import type { LinkedRoot, LinkedRoots } from "../link/link-roots.js";
import { readOutputs } from "../link/load-root.js";
import {
  crossRootLinksFromConfiguration,
  type DependencyOutputs,
  dependencyOutputsFromState,
  isEmptyState,
  unreadOutputs,
} from "../link/upstream.js";
import type { StoredOutputs } from "../loaded-root.js";
import { openProjectForState } from "../moves/read-state.js";
import type { RootsRun } from "../root.js";

type OutputsResult = WithDiagnostics<DependencyOutputs | undefined>;

/** Stands for a root that is being visited. */
const inProgress: OutputsResult = { value: undefined, diagnostics: [] };

/**
 * The outputs that dependents get from each root in one round: the planned ones, or else the stored ones, which are
 * read once.
 */
export class UpstreamRoots {
  readonly #set: LinkedRoots;
  readonly #run: RootsRun;
  readonly #planned = new Map<string, DependencyOutputs>();
  readonly #stored = new Map<string, Promise<StoredOutputs>>();

  constructor(set: LinkedRoots, run: RootsRun) {
    this.#set = set;
    this.#run = run;
  }

  setPlanned(name: string, upstream: DependencyOutputs): void {
    this.#planned.set(name, upstream);
  }

  dropPlanned(name: string): void {
    this.#planned.delete(name);
  }

  /** The outputs of each root that `root` reads or depends on. */
  of(root: LinkedRoot, diags: DiagnosticList): Promise<ReadonlyMap<string, DependencyOutputs>> {
    return this.#dependencyOutputs(root, new Map([[root.name, inProgress]]), diags);
  }

  /** The stored outputs of `root`. Undefined if its state cannot be read. */
  async stored(root: LinkedRoot): Promise<DependencyOutputs | undefined> {
    return (await this.#read(root, new Map())).value;
  }

  /**
   * Collect the outputs of a root's dependencies. `offers` has the results of the roots already visited, which also
   * ends cycles.
   */
  async #dependencyOutputs(root: LinkedRoot, offers: Map<string, OutputsResult>, diags?: DiagnosticList) {
    const found = new Map<string, DependencyOutputs>();
    for (const name of new Set([...root.dependsOn, ...root.reads.map((read) => read.root)])) {
      const other = this.#set.roots.get(name);
      if (other === undefined) continue;
      const planned = root.dependsOn.includes(name) ? this.#planned.get(name) : undefined;
      const isInput = root.settings.inputs.some((input) => input.root === name);
      const result = planned
        ? { value: planned, diagnostics: [] }
        : await this.#read(isInput ? await this.#withWorkingCopy(other) : other, offers);
      const { value, diagnostics } = result;
      if (value !== undefined) found.set(name, value);
      // Report read errors only for input variables. A data source has its own credentials, and reports its own errors.
      else if (isInput) diags?.addAll(diagnostics);
      // A unit that is not selected gets no working copy. The data source then follows the marks beside its state.
      else if (!other.isSketch && result !== inProgress && root.reads.some((read) => read.root === name))
        found.set(name, unreadOutputs);
    }
    return found;
  }

  /** A unit that is not selected has no working copy yet, and its state cannot be read without one. */
  readonly #withWorkingCopy = memoize(async (root: LinkedRoot): Promise<LinkedRoot> => {
    if (!root.isSketch) return root;
    const { value: project, diagnostics } = await openProjectForState(root);
    return project ? { ...root, project, isLoaded: true } : { ...root, diagnostics };
  });

  /**
   * Read a root's stored outputs. They may pass on the secrets of its own dependencies, so those states are read too
   * where possible.
   */
  async #read(root: LinkedRoot, offers: Map<string, OutputsResult>): Promise<OutputsResult> {
    const known = offers.get(root.name);
    if (known !== undefined) return known;
    if (!root.isLoaded) return { value: undefined, diagnostics: root.diagnostics };
    offers.set(root.name, inProgress);
    const links = crossRootLinksFromConfiguration(root, await this.#dependencyOutputs(root, offers));
    const reading = this.#stored.get(root.name) ?? readOutputs(root, this.#run, links);
    this.#stored.set(root.name, reading);
    const stored = await reading;
    const { value, missingWorkspace, diagnostics } = stored;
    const offer = {
      value: value && { ...dependencyOutputsFromState(value), missingWorkspace, isEmpty: isEmptyState(stored) },
      diagnostics,
    };
    offers.set(root.name, offer);
    return offer;
  }
}
