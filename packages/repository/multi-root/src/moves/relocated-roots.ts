import path from "node:path";
import { groupBy } from "@landform/diagnostics";
import { rootsFileName } from "@landform/repository";
import { textOfFile } from "@landform/repository/reads";
import { nameAtCommit, pathOf, rootsAffectedByFileChange } from "@landform/repository/roots";
import { haveSameBackend } from "@landform/repository/states";
import { type Change, RootHistory, withRootName } from "../changes/root-history.js";
import type { Root, RootSet, RootsPast } from "../root.js";
import type { LikelyRename, RootPlan } from "../roots-plan.js";
import type { FormerStates } from "./former-states.js";
import { countMatchingObjects, countObjects } from "./same-objects.js";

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

/** The most commits to inspect for one root. Each must be checked out to find where its state was. */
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
  const tries = new Map<string, number>();
  for (const change of await history.recentChanges()) {
    const open = roots.filter(({ name }) => !found.has(name) && (tries.get(name) ?? 0) < mostCommits);
    const concerned = await rootsWithChangedBackend(change, open, search);
    for (const { name } of concerned) tries.set(name, (tries.get(name) ?? 0) + 1);
    for (const [directory, members] of groupBy(concerned, ({ root }) => pathOf(root)))
      for (const [name, left] of await abandonedStatesIn(directory, change.before, members, search))
        found.set(name, left);
  }
  return found;
}

/** The roots whose state location a commit may have changed, through the roots file or their backend files. */
async function rootsWithChangedBackend(
  change: Change,
  roots: readonly FreshRoot[],
  { past: { naming }, history }: Search,
): Promise<readonly FreshRoot[]> {
  const { before, files } = change;
  const rootsFile = path.join(naming.base, rootsFileName);
  const redefined =
    roots.length > 0 && files.has(rootsFile)
      ? rootsAffectedByFileChange(
          await history.rootsFileAt(before),
          textOfFile(rootsFile),
          naming,
          roots.map(({ root }) => root),
        )
      : [];
  const concerned: FreshRoot[] = [];
  for (const each of roots) {
    const { unit, settings } = each.root;
    const hasOtherSettings = (unit?.paths ?? settings.filesRead ?? []).some((file) => files.has(file));
    if (redefined.includes(each.root) || hasOtherSettings || (await changesBackend(change, each, history)))
      concerned.push(each);
  }
  return concerned;
}

/** Whether `change` may have changed the `backend` or `cloud` block of a plain root. */
async function changesBackend(
  { before, files }: Change,
  { root, shown }: FreshRoot,
  history: RootHistory,
): Promise<boolean> {
  const { backend, cloud } = shown?.project.root.module ?? {};
  const block = root.unit ? undefined : (backend ?? cloud);
  const file = block && path.resolve(block.range.filename);
  if (file === undefined || !files.has(file)) return false;
  return !haveSameBackend((await history.fileAt(before, file)) ?? "", textOfFile(file), file);
}

/** Find the states that `directory` used in `commit`, and that its `fresh` roots have abandoned. */
async function abandonedStatesIn(
  directory: string,
  commit: string,
  fresh: readonly FreshRoot[],
  { set, past, history, states }: Search,
): Promise<ReadonlyMap<string, LikelyRename>> {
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
    if (state.kind !== "held" || count === 0) continue;
    const from = old.name;
    if (same !== undefined) {
      const block = { from: inFile(from), to: inFile(from), commit: commit.slice(0, 12) };
      left.set(from, { kind: "relocated", from, count, block });
      continue;
    }
    const scores = await Promise.all(fresh.map((plan) => countMatchingObjects(state.state, plan)));
    const heirs = fresh.filter((_, index) => scores[index] === Math.max(...scores));
    const instances = [...set.roots.values()].filter((root) => pathOf(root) === directory);
    // Suggest a `moved` block only if all instances were planned, because an unplanned one might fit better.
    const isClear = heirs.length === 1 && fresh.length === instances.length;
    for (const { name } of heirs) {
      const block = { from: inFile(from), to: inFile(name) };
      left.set(name, { kind: "split", from, count, ...(isClear && { block }) });
    }
  }
  return left;
}
