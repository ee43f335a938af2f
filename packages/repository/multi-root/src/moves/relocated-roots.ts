import { nameAtCommit, pathOf, pathRefersToRoot } from "@landform/repository/roots";
import { RootHistory, withRootName } from "../changes/root-history.js";
import type { Root, RootSet, RootsPast } from "../root.js";
import type { LikelyRename, RootPlan } from "../roots-plan.js";
import type { FormerStates } from "./former-states.js";
import type { ReadState } from "./read-state.js";
import { countMatchingObjects, countObjects } from "./same-objects.js";
import { StateChanges } from "./state-changes.js";

type Planned = Pick<RootPlan, "name" | "shown">;

interface FreshRoot extends Planned {
  readonly root: Root;
}

interface Search {
  readonly set: Pick<RootSet, "roots">;
  readonly past: RootsPast;
  readonly history: RootHistory;
  readonly states: FormerStates;
}

/** The most earlier states to read for one root. Each must be checked out to find where it was. */
const mostCommits = 3;

/**
 * Find the roots with an empty state that used another state in a recent commit, if that still has objects and no
 * owner.
 */
export async function findRootsWithMovedState(
  fresh: readonly Planned[],
  set: Pick<RootSet, "roots" | "past">,
  states: FormerStates,
): Promise<ReadonlyMap<string, LikelyRename>> {
  const found = new Map<string, LikelyRename>();
  const history = RootHistory.of(set);
  if (history === undefined || set.past === undefined || fresh.length === 0) return found;
  const search = { set, past: set.past, history, states };
  const roots = fresh.flatMap((plan): FreshRoot[] => {
    const root = set.roots.get(plan.name);
    return root && !root.former ? [{ ...plan, root }] : [];
  });
  const recent = await history.recentChanges();
  const changes = new StateChanges(
    recent,
    roots.map(({ root }) => root),
    history,
    set.past,
  );
  const commits = new Map<string, readonly string[]>();
  for (const { name, root } of roots)
    commits.set(name, (await changes.commitsWithOtherState(root)).slice(0, mostCommits));
  for (const { before } of recent) {
    const concerned = roots.filter(({ name }) => !found.has(name) && commits.get(name)?.includes(before));
    for (const [directory, members] of Map.groupBy(concerned, ({ root }) => pathOf(root)))
      for (const [name, left] of await abandonedStatesIn(directory, before, members, search)) found.set(name, left);
  }
  return found;
}

/** Find the states that `directory` used in `commit`, and that its `fresh` roots have abandoned. */
async function abandonedStatesIn(
  directory: string,
  commit: string,
  fresh: readonly FreshRoot[],
  search: Search,
): Promise<ReadonlyMap<string, LikelyRename>> {
  const { set, past, history, states } = search;
  const left = new Map<string, LikelyRename>();
  const earlier = (await history.hadRoot(commit, directory)) ? await history.at(commit, directory) : undefined;
  const { inFile } = past.naming;
  for (const old of earlier?.kind === "found" ? earlier.roots : []) {
    const same = fresh.find(({ name }) => name === old.name);
    const isSplit = old.name === directory && fresh.some(({ root }) => root.settings.instance !== undefined);
    const hasBlock = past.renames.some(({ from }) => from === old.name);
    if (hasBlock || (same === undefined && !isSplit) || (isSplit && set.roots.has(old.name))) continue;
    const state = await states.of(withRootName(old, nameAtCommit(old.name, commit)));
    const count = state.kind === "held" ? countObjects(state.state) : 0;
    if (state.kind !== "held" || count === 0 || (await hasRemovedBlock(old.name, state, search))) continue;
    const from = old.name;
    const removal = { from: inFile(from), commit: commit.slice(0, 12) };
    if (same !== undefined) {
      const isRefused = (await countMatchingObjects(state.state, same)) * 2 > count;
      const block = { from: removal.from, to: removal.from, commit: removal.commit };
      left.set(from, { kind: "relocated", from, count, isRefused, removal, block });
      continue;
    }
    const scores = await Promise.all(fresh.map((plan) => countMatchingObjects(state.state, plan)));
    const best = Math.max(...scores);
    const heirs = fresh.filter((_, index) => scores[index] === best);
    const environments = [...set.roots.values()].filter((root) => pathOf(root) === directory);
    // Suggest a `moved` block only if all environments were planned, because an unplanned one might fit better.
    const isClear = heirs.length === 1 && fresh.length === environments.length;
    for (const { name, root } of heirs) {
      const block = { from: inFile(from), to: inFile(name) };
      const isRefused = best * 2 > count && !root.settings.isStage;
      left.set(name, { kind: "split", from, count, isRefused, removal, ...(isClear && { block }) });
    }
  }
  return left;
}

/**
 * Whether a `removed` block leaves this earlier state of the root `name` behind. States are compared rather than commits,
 * because many commits have the same state, and a merge changes which of them is the last.
 */
async function hasRemovedBlock(name: string, { version }: ReadState, search: Search): Promise<boolean> {
  const { past, history, states } = search;
  for (const { commit } of past.stateRemovals.filter(({ root }) => pathRefersToRoot(root, name))) {
    const earlier = nameAtCommit(name, commit);
    const found = await history.find(earlier, true);
    const root = found.kind === "found" ? found.roots.find((each) => each.name === earlier) : undefined;
    const state = root && (await states.of(root));
    if (state?.kind === "held" && state.version.lineage === version.lineage) return true;
  }
  return false;
}
