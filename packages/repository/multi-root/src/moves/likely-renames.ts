import { pathOf, pathRefersToRoot } from "@landform/repository/roots";
import { isEmptyState } from "@landform/state";
import { GitFailure } from "../changes/git-changes.js";
import { removedRoots } from "../changes/removed-roots.js";
import { RootHistory } from "../changes/root-history.js";
import type { Root, RootSet } from "../root.js";
import type { LikelyRename, RootPlan } from "../roots-plan.js";
import type { FormerStates } from "./former-states.js";
import { managedChanges } from "./guard-moves.js";
import { findRootsWithMovedState } from "./relocated-roots.js";
import { countMatchingObjects, countObjects } from "./same-objects.js";

type Roots = Pick<RootSet, "directory" | "roots" | "stacks" | "past">;

/**
 * Find the planned roots that start from an empty state and would recreate the objects of an abandoned one, by name.
 */
export async function guessRootRenames(
  plans: readonly Pick<RootPlan, "name" | "shown">[],
  set: Roots,
  states: FormerStates,
): Promise<ReadonlyMap<string, LikelyRename>> {
  const fresh = plans.filter(
    ({ shown }) => shown && isEmptyState(shown.plan.previousRunState) && managedChanges(shown.plan).length > 0,
  );
  const renames = await renamedRoots(fresh, set, states);
  const others = fresh.filter(({ name }) => !renames.has(name));
  return new Map([...renames, ...(await findRootsWithMovedState(others, set, states))]);
}

/**
 * Detect renames without a `moved` block: pair a new root with a removed one if it would create most of that root's
 * objects at the same addresses. Ambiguous pairs are dropped.
 */
export async function renamedRoots(
  fresh: readonly Pick<RootPlan, "name" | "shown">[],
  set: Roots,
  states: FormerStates,
): Promise<ReadonlyMap<string, LikelyRename>> {
  const pairs: { old: Root; to: string; count: number; score: number }[] = [];
  for (const { root: old } of fresh.length === 0 ? [] : await findRecentlyRemovedRoots(set)) {
    const found = await states.of(old);
    if (found.kind !== "held") continue;
    const count = countObjects(found.state);
    for (const plan of fresh) {
      const same = await countMatchingObjects(found.state, plan);
      if (same * 2 > count)
        pairs.push({ old, to: plan.name, count, score: same + pathSimilarity(old.name, plan.name) });
    }
  }
  const isBest = (pair: (typeof pairs)[number]): boolean =>
    pairs.every(
      (other) => other === pair || (other.old !== pair.old && other.to !== pair.to) || other.score < pair.score,
    );
  const directories = Map.groupBy(set.roots.values(), pathOf);
  return new Map(
    pairs.filter(isBest).map(({ old, to, count }) => {
      const suffix = old.name.slice(pathOf(old).length);
      const isWholeDirectory = suffix !== "" && to.endsWith(suffix) && !directories.has(pathOf(old));
      const block = isWholeDirectory ? { from: pathOf(old), to: to.slice(0, -suffix.length) } : { from: old.name, to };
      const { inFile = String } = set.past?.naming ?? {};
      const { isStage, instance } = set.roots.get(to)?.settings ?? {};
      const rename: LikelyRename = {
        kind: "renamed",
        from: old.name,
        count,
        isRefused: !isStage || instance === old.settings.instance,
        removal: { from: inFile(block.from) },
        block: { from: inFile(block.from), to: inFile(block.to) },
      };
      return [to, rename];
    }),
  );
}

/**
 * The recently removed roots that have no `moved` or `removed` block. It searches since the set's revision, or else the
 * latest commits that removed a root.
 */
export async function findRecentlyRemovedRoots(
  set: Roots,
): Promise<readonly { readonly root: Root; readonly commit: string }[]> {
  const history = RootHistory.of(set);
  if (history === undefined || set.past === undefined) return [];
  const { since, renames, removals } = set.past;
  const names = new Set<string>();
  for (const revision of since === undefined ? await history.commitsBeforeRemovals() : [since]) {
    try {
      for (const name of await removedRoots(set, await history.changesSince(revision))) names.add(name);
    } catch (error) {
      if (!(error instanceof GitFailure)) throw error;
    }
  }
  const roots: { root: Root; commit: string }[] = [];
  for (const name of names) {
    if ([...renames, ...removals].some(({ from }) => pathRefersToRoot(from, name))) continue;
    const found = await history.find(name, false);
    if (found.kind !== "found") continue;
    for (const root of found.roots) if (root.name === name) roots.push({ root, commit: found.commit });
  }
  return roots;
}

/**
 * The share of path segments that two root names have in common, below 1. It only breaks ties between equal matches.
 */
function pathSimilarity(a: string, b: string): number {
  const first = a.split(/[/@]/);
  const second = b.split(/[/@]/);
  return first.filter((step) => second.includes(step)).length / (first.length + 1);
}
