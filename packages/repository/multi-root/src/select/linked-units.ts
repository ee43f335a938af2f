import { RemoteModules } from "@landform/repository/states";
import { RootLoader } from "../link/root-loader.js";
import type { RootSet, RootsRun } from "../root.js";
import { dependenciesOfRoots, dependentsOfRoots } from "./related-roots.js";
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
  { withDependencies, withDependents }: Links,
  { signal, rootParallelism }: RootsRun,
): Promise<Iterable<string>> {
  const units = [...set.roots.values()].filter(({ unit }) => unit && !unit.isExcluded).map(({ name }) => name);
  const selected = new Set(matched);
  if (set.isOffline || set.scanner === undefined || units.every((name) => selected.has(name))) return units;
  const remote = new RemoteModules(signal, set.downloads);
  try {
    const { picture } = await RootLoader.open(set, { purpose: "graph", remote, rootParallelism });
    // What such a root reads may show only after `init`, for example because a hook selects a workspace.
    const unclear = new Set([...(await picture.withUnknownUpstream()), ...(await picture.readersOfUnownedStates())]);
    const dependencies = withDependencies ? await dependenciesOfRoots(picture, matched) : [];
    if (withDependencies && [...matched, ...dependencies].some((name) => unclear.has(name))) return units;
    const dependents = withDependents
      ? [...unclear, ...(await dependentsOfRoots(picture, [...matched, ...unclear]))]
      : [];
    const needed = [...matched, ...dependencies, ...dependents];
    for (const name of units) if ((await picture.stateOf(name)).kind === "unknown") needed.push(name);
    return needed;
  } finally {
    await remote.close();
  }
}
