import { formatAbsResourceInstance } from "@landform/addrs";
import { groupBy } from "@landform/diagnostics";
import { planSchemas } from "@landform/project";
import { coversRoot, pathOf } from "@landform/repository";
import { decodeObject, isEmptyState, isObjectError, type State } from "@landform/state";
import { GitFailure, gitChanges } from "../changes/git-changes.js";
import { removedRoots } from "../changes/removed-roots.js";
import { RootHistory } from "../changes/root-history.js";
import type { Root, RootSet } from "../root.js";
import type { LikelyRename, RootPlan } from "../roots-plan.js";
import { addressesIn } from "./follow-moves.js";
import type { FormerStates } from "./former-states.js";
import { managedChanges } from "./guard-moves.js";
import { isSameObject } from "./likely-pairs.js";
import { resourceAt } from "./moved-states.js";

type Roots = Pick<RootSet, "directory" | "roots" | "stacks" | "past">;

/**
 * By name, the planned roots that start from an empty state and would create most of what a removed root without a block still
 * has, at the same addresses. Neither has another partner that fits as well.
 */
export async function likelyRenames(
  plans: readonly Pick<RootPlan, "name" | "shown">[],
  set: Roots,
  states: FormerStates,
): Promise<ReadonlyMap<string, LikelyRename>> {
  const fresh = plans.filter(
    ({ shown }) => shown && isEmptyState(shown.plan.previousRunState) && managedChanges(shown.plan).length > 0,
  );
  const pairs: { old: Root; to: string; count: number; score: number }[] = [];
  for (const old of fresh.length === 0 ? [] : await recentlyRemoved(set)) {
    const found = await states.of(old);
    if (found.kind !== "held") continue;
    const count = addressesIn(found.state).filter(({ resource }) => resource.mode === "managed").length;
    for (const plan of fresh) {
      const same = await countSame(found.state, plan);
      if (same * 2 > count) pairs.push({ old, to: plan.name, count, score: same + likeness(old.name, plan.name) });
    }
  }
  const isBest = (pair: (typeof pairs)[number]): boolean =>
    pairs.every(
      (other) => other === pair || (other.old !== pair.old && other.to !== pair.to) || other.score < pair.score,
    );
  const directories = groupBy(set.roots.values(), pathOf);
  return new Map(
    pairs.filter(isBest).map(({ old, to, count }) => {
      const suffix = old.name.slice(pathOf(old).length);
      const isWholeDirectory = suffix !== "" && to.endsWith(suffix) && !directories.has(pathOf(old));
      const block = isWholeDirectory ? { from: pathOf(old), to: to.slice(0, -suffix.length) } : { from: old.name, to };
      return [to, { from: old.name, count, block }];
    }),
  );
}

/** The roots without a block that have been removed since the set's revision, or else by one of the latest commits that removed any. */
async function recentlyRemoved(set: Roots): Promise<readonly Root[]> {
  const history = RootHistory.of(set);
  if (history === undefined || set.past === undefined) return [];
  const { since, env, renames, removals } = set.past;
  const names = new Set<string>();
  for (const revision of since === undefined ? await history.beforeRemovals() : [since]) {
    try {
      for (const name of await removedRoots(set, await gitChanges(set.directory, revision, env))) names.add(name);
    } catch (error) {
      if (!(error instanceof GitFailure)) throw error;
    }
  }
  const roots: Root[] = [];
  for (const name of names) {
    if ([...renames, ...removals].some(({ from }) => coversRoot(from, name))) continue;
    const found = await history.find(name, false);
    if (found.kind === "found") roots.push(...found.roots.filter((root) => root.name === name));
  }
  return roots;
}

/** How many of the objects that a plan creates `state` has too. */
async function countSame(state: State, { shown }: Pick<RootPlan, "shown">): Promise<number> {
  if (shown === undefined) return 0;
  const stored = new Set(addressesIn(state).map(formatAbsResourceInstance));
  const candidates = managedChanges(shown.plan).filter(({ address }) => stored.has(formatAbsResourceInstance(address)));
  if (candidates.length === 0) return 0;
  const schemas = await planSchemas(shown.project, shown.plan);
  return candidates.filter(({ address, provider, change }) => {
    const object = resourceAt(state, address)?.instances.get(address.key)?.current;
    const block = schemas.blockOf(provider.provider, address.resource);
    const decoded = object && block && decodeObject(object, { schema: { block, version: 0 } });
    // An object of an older schema has only its address to go by.
    return decoded === undefined || isObjectError(decoded) || isSameObject(decoded.value, change.after);
  }).length;
}

/** Below 1. It breaks ties by the steps that two names share, as when one unit is renamed in each environment. */
function likeness(a: string, b: string): number {
  const [first, second] = [a.split(/[/@]/), b.split(/[/@]/)];
  return first.filter((step) => second.includes(step)).length / (first.length + 1);
}
