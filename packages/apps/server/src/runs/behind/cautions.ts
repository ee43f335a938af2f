import type { Store } from "../../database/database.js";
import { restoreReason } from "../../database/restore-hold.js";
import { isSharedWithRuns } from "../../security/access.js";
import { type Dependency, findDependencies } from "../../store/dependencies.js";
import { failedWorkspaces, rolledBackWorkspaces } from "../../store/last-applies.js";
import type { Workspace } from "../../store/workspaces.js";

/**
 * Why a person must approve the next apply of a workspace, even if a pull request has shown its changes: a workspace that it
 * depends on has failed, it has been rolled back, or the database has been restored. The result has the reasons by the workspaces' IDs.
 *
 * These workspaces are taken to be applied in order, so a failure among them does not count: their change may repair it.
 */
export async function cautionsOf(store: Store, workspaces: readonly Workspace[]): Promise<ReadonlyMap<string, string>> {
  const ids = workspaces.map(({ id }) => id);
  const edges = await upstreamEdges(store, workspaces);
  const outside = edges.map(({ source }) => source.id).filter((id) => !ids.includes(id));
  const failed = new Set(await failedWorkspaces(store, outside));
  // The loop also visits the workspaces that it adds.
  const blocked = new Set(failed);
  for (const id of blocked) for (const { source, dependent } of edges) if (source.id === id) blocked.add(dependent.id);
  const rolledBack = await rolledBackWorkspaces(store, ids);
  const cautions = new Map<string, string>();
  for (const { id, name, isRestored } of workspaces) {
    // Only direct dependencies are named, because the workspace's code names those anyway.
    const sources = edges.filter(({ source, dependent }) => dependent.id === id && blocked.has(source.id));
    const sentences = sources.map(({ source }) =>
      failed.has(source.id)
        ? `${name} depends on ${source.name}, whose last run has failed.`
        : `${name} depends on ${source.name}, which depends on a workspace whose last run has failed.`,
    );
    if (rolledBack.includes(id))
      sentences.push(`${name} has gone back to an older commit, and a newer one undoes that.`);
    if (isRestored) sentences.push(restoreReason);
    if (sentences.length > 0) cautions.set(id, sentences.join(" "));
  }
  return cautions;
}

/** The dependencies of these workspaces, and of those in turn. */
async function upstreamEdges(store: Store, workspaces: readonly Workspace[]): Promise<readonly Dependency[]> {
  const visited = new Set(workspaces.map(({ id }) => id));
  const edges: Dependency[] = [];
  for (let level = workspaces; level.length > 0;) {
    const next: Workspace[] = [];
    for (const { source, dependent } of await findDependencies(store, level)) {
      if (!isSharedWithRuns(source, dependent)) continue;
      edges.push({ source, dependent });
      if (!visited.has(source.id)) next.push(source);
      visited.add(source.id);
    }
    level = next;
  }
  return edges;
}
