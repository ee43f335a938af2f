import { reachable } from "@landform/dag";
import type { LinkedRoot, LinkedRoots } from "../link/link-roots.js";
import { RemoteModules } from "../link/remote-modules.js";
import { RootLoader } from "../link/root-loader.js";
import type { RootSet, RootsRun } from "../root.js";
import type { RootSelection } from "./select-roots.js";

type Links = Pick<RootSelection, "withDependencies" | "withDependents">;

/**
 * The roots that must be initialized, if they are Terragrunt units, to add dependencies or dependents to `matched`.
 * Initializing a unit installs its providers, opens its backend and may change its lock file. So the units are first
 * linked from their sources alone, and those that this shows to be unrelated are left alone.
 */
export async function rootsToInitialize(
  set: RootSet,
  matched: readonly string[],
  links: Links,
  run: RootsRun,
): Promise<Iterable<string>> {
  const units = [...set.roots.values()].filter(({ unit }) => unit && !unit.isExcluded).map(({ name }) => name);
  const selected = new Set(matched);
  if (set.isOffline || set.scanner === undefined || units.every((name) => selected.has(name))) return units;
  const modules = new RemoteModules(run.signal, set.downloads);
  try {
    const loader = new RootLoader(set, run, "graph", modules);
    await loader.loadWithDependencies([...matched, ...units]);
    if (links.withDependents) await loader.loadDependents([...matched, ...units], "all");
    return possiblyRelated(loader.link(), matched, links) ?? units;
  } finally {
    await modules.close();
  }
}

/** Undefined if any root could be a dependency. */
function possiblyRelated(
  { roots, graph, duplicates }: LinkedRoots,
  matched: readonly string[],
  { withDependencies, withDependents }: Links,
): readonly string[] | undefined {
  const namesWhere = (test: (root: LinkedRoot) => boolean): readonly string[] =>
    [...roots.values()].filter(test).map(({ name }) => name);
  // What such a root reads may show only after `init`, for example because a hook selects a workspace.
  const unclear = namesWhere(({ hasUnknownLinks, readsOtherStates }) => hasUnknownLinks || readsOtherStates);
  const needed = new Set(matched);
  if (withDependencies) {
    for (const name of reachable(graph, matched, "dependencies")) needed.add(name);
    if (unclear.some((name) => needed.has(name))) return undefined;
  }
  if (withDependents)
    for (const name of [...unclear, ...reachable(graph, [...matched, ...unclear], "dependents")]) needed.add(name);
  return [
    ...needed,
    // A link through a data source counts only between initialized units.
    ...[...needed].flatMap((name) => roots.get(name)?.reads.map(({ root }) => root) ?? []),
    ...namesWhere(({ reads }) => reads.some(({ root }) => needed.has(root))),
    // So does a shared state.
    ...duplicates.filter((group) => group.some((name) => needed.has(name))).flat(),
    ...namesWhere(({ location }) => location === undefined),
  ];
}
