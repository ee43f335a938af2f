import { addToGroup } from "@landform/diagnostics";
import type { Store } from "../../database/database.js";
import { isSharedWithRuns } from "../../security/access.js";
import { type Dependency, findDependents, outdatedDependencies } from "../../store/dependencies.js";
import { findInputs } from "../../store/inputs.js";
import type { GroupMember } from "../../store/run-groups.js";
import { staysBehind, type Workspace } from "../../store/workspaces.js";

export interface FoundMember extends Pick<GroupMember, "workspaceId" | "isRequired" | "waitsFor"> {
  readonly workspace: Workspace;
}

export interface MemberSearch {
  /** The workspaces that are always planned. If they form a cycle, the earlier one in this list runs first. */
  readonly required: readonly Workspace[];
  /** Whether a dependent workspace may join the group. If it may not, its own dependents are not searched. */
  readonly mayJoin: (dependent: Workspace) => boolean | Promise<boolean>;
  /** The members of an earlier group of the same change. Their jobs may have found dependencies that no state records yet. */
  readonly earlier?: readonly GroupMember[];
}

/** The required workspaces and their direct and indirect dependents, each after its dependencies. Loads no other workspace. */
export async function findMembers(
  store: Store,
  { required, mayJoin, earlier = [] }: MemberSearch,
): Promise<readonly FoundMember[]> {
  const workspaces = new Map(required.map((workspace) => [workspace.id, workspace]));
  const requiredIds = new Set(workspaces.keys());
  const earlierEdges = new Map(
    earlier.flatMap(({ workspaceId: id, waitsFor }) => (requiredIds.has(id) ? [[id, waitsFor] as const] : [])),
  );
  const dependents = new Map<string, string[]>();
  const edges: Dependency[] = [];
  for (let level = required; level.length > 0;) {
    const next: Workspace[] = [];
    for (const { source, dependent } of await findDependents(store, level)) {
      // The change may reverse a dependency that the stored state still has.
      const isReversed = earlierEdges.get(source.id)?.includes(dependent.id) === true;
      if (isReversed || !isSharedWithRuns(source, dependent)) continue;
      if (!workspaces.has(dependent.id)) {
        if (!(await mayJoin(dependent))) continue;
        workspaces.set(dependent.id, dependent);
        next.push(dependent);
      }
      addToGroup(dependents, source.id, dependent.id);
      edges.push({ source, dependent });
    }
    level = next;
  }
  for (const [dependentId, sourceIds] of earlierEdges)
    for (const id of sourceIds) if (workspaces.has(id)) addToGroup(dependents, id, dependentId);
  const ordered = acyclicDependencyMap(requiredIds, dependents);
  // Always plan a dependent workspace that has missed earlier output changes, even if this group changes none of its
  // inputs.
  for (const { dependent } of edges) if (staysBehind(dependent)) requiredIds.add(dependent.id);
  const recorded = await findInputs(
    store,
    "workspaces",
    edges.map(({ dependent }) => dependent.id),
  );
  const unrecorded = edges.filter(({ dependent }) => !recorded.has(dependent.id));
  for (const { dependent } of await outdatedDependencies(store, unrecorded)) requiredIds.add(dependent.id);
  return [...ordered].flatMap(([workspaceId, waitsFor]) => {
    const workspace = workspaces.get(workspaceId);
    return workspace ? { workspace, workspaceId, isRequired: requiredIds.has(workspaceId), waitsFor } : [];
  });
}

/** Map each workspace to its dependencies, in topological order. A depth-first search drops each edge that would close a cycle. */
export function acyclicDependencyMap(
  starts: Iterable<string>,
  dependents: ReadonlyMap<string, readonly string[]>,
): ReadonlyMap<string, readonly string[]> {
  const sources = new Map<string, string[]>();
  const open = new Set<string>();
  const finished = new Set<string>();
  const visit = (id: string): void => {
    if (finished.has(id)) return;
    open.add(id);
    for (const dependent of new Set(dependents.get(id))) {
      if (open.has(dependent)) continue;
      addToGroup(sources, dependent, id);
      visit(dependent);
    }
    open.delete(id);
    finished.add(id);
  };
  for (const id of starts) visit(id);
  return new Map([...finished].reverse().map((id) => [id, sources.get(id) ?? []]));
}
