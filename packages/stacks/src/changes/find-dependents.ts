import { readdirSync } from "node:fs";
import path from "node:path";
import { Limiter, reachable } from "@landform/dag";
import { declaredDependencies, graphOf, linkLoaded } from "../link-roots.js";
import { loadRoot, sharedVariableNames } from "../load-root.js";
import type { Root, RootSet, RootsRun } from "../root.js";
import { stateReaders } from "../state-readers.js";
import type { Reads } from "./reads.js";
import { RemoteModules } from "./remote-modules.js";
import { configurationFiles } from "./removed-roots.js";

export interface Dependents {
  /** With the roots that were asked about. */
  readonly names: readonly string[];
  /** The other roots that may read one of them, because their links could not be resolved. */
  readonly unlinked: readonly string[];
}

/**
 * Find what depends on `start`, fetching the modules that are not installed. `searched` is what the search for changes has
 * found in each root. A root that has no state reader there is not loaded again, unless its own state must be located.
 */
export async function findDependents(
  set: RootSet,
  start: readonly string[],
  searched: ReadonlyMap<string, Reads> | undefined,
  run: RootsRun,
): Promise<Dependents> {
  const modules = new RemoteModules(run.signal);
  const limiter = new Limiter(run.rootParallelism);
  const each = <T>(names: readonly string[], work: (root: Root) => Promise<T>): Promise<T[]> =>
    Promise.all(names.flatMap((name) => set.roots.get(name) ?? []).map((root) => limiter.run(() => work(root))));
  const all = [...set.roots.keys()];
  const declared = new Map([...set.roots.values()].map((root) => [root.name, declaredDependencies(root)]));
  const declaredGraph = graphOf(all, (name) => declared.get(name) ?? []);
  const certain = new Set([...start, ...reachable(declaredGraph, start, "dependents")]);
  try {
    const others = all.filter((name) => !certain.has(name));
    const readers = (
      await each(others, async (root) => ((await mayReadState(root, searched, modules)) ? [root.name] : []))
    ).flat();
    if (readers.length === 0) return { names: [...certain], unlinked: [] };
    const shared = await sharedVariableNames(set);
    const located = new Set([...certain, ...readers, ...reachable(declaredGraph, readers, "dependents")]);
    // Only the state of a certain root matters. That of a unit may be declared in its source.
    const load = (root: Root) =>
      loadRoot(root, shared, "graph", root.unit || !certain.has(root.name) ? modules : undefined);
    const { roots } = linkLoaded(await each([...located], load), "graph");
    const graph = graphOf(all, (name) => roots.get(name)?.dependsOn ?? declared.get(name) ?? []);
    const names = new Set([...start, ...reachable(graph, start, "dependents")]);
    const hasUnlocatedState = [...names].some((name) => roots.get(name)?.location === undefined);
    const unlinked = readers.filter((name) => {
      const root = roots.get(name);
      return !names.has(name) && (root?.hasUnknownLinks || (hasUnlocatedState && root?.readsOtherStates));
    });
    return { names: [...names], unlinked };
  } finally {
    await modules.close();
  }
}

const linkingText = new RegExp(`${[...stateReaders.keys()].join("|")}|\\bmodule\\b(?!\\.)`);

async function mayReadState(
  { name, options, unit }: Root,
  searched: ReadonlyMap<string, Reads> | undefined,
  modules: RemoteModules,
): Promise<boolean> {
  if (unit?.isExcluded) return false;
  const reads = searched?.get(name);
  if (reads === undefined || reads.mayReadState) return true;
  for (const request of reads.missingModules)
    if ((await modules.resolve(request, options)) !== "unrelated") return true;
  if (unit?.described === undefined) return false;
  // The search has loaded only a local source, or else the unit's own files.
  const { directory, source, settings } = unit.described;
  if (settings?.generated.some(({ text }) => linkingText.test(text)) !== false) return true;
  if (source.package.kind === "local")
    return (
      path.join(source.package.directory, source.subdirectory) !== directory &&
      readdirSync(directory).some((file) => configurationFiles.test(file) && !file.includes(".hcl"))
    );
  const fetched = await unit.fetchSource?.();
  return fetched === undefined || modules.mayReadState(path.join(fetched, source.subdirectory), options);
}
