import { isDeepStrictEqual } from "node:util";
import type { Transaction } from "../../database/database.js";
import type { Behind } from "../../database/schema.js";
import { changedSince, findInputs, findOutputDigests } from "../../store/inputs.js";
import { hintRepository } from "../../store/repositories.js";
import { findLinks } from "../../store/repository-links.js";
import { unstartedMembers } from "../../store/run-groups.js";
import { workspacesWithRuns } from "../../store/runs.js";
import { findWorkspaces, staysBehind, updateWorkspace } from "../../store/workspaces.js";
import { notifyOfWorkspace } from "../notify.js";
import { behindReasons } from "./reasons.js";

/**
 * Compare what these workspaces have applied with what they should have, and store the difference as `behind`. The result
 * depends only on stored facts, so it is safe to call this after any event. The transaction must have locked the workspaces.
 */
export async function compareWorkspaces(transaction: Transaction, ids: readonly string[]): Promise<void> {
  if (ids.length === 0) return;
  const links = new Map((await findLinks(transaction, ids)).map((link) => [link.workspaceId, link]));
  const outputs = await changedInputs(transaction, ids);
  const waiting = (await unstartedMembers(transaction, ids)).map(({ workspaceId }) => workspaceId);
  const active = new Set([...waiting, ...(await workspacesWithRuns(transaction, ids))]);
  for (const before of await findWorkspaces(transaction, ids)) {
    const link = links.get(before.id);
    const difference: Behind = {
      version: 1,
      commit: link?.isDueApplied === false ? link.dueCommit : null,
      outputs: outputs.get(before.id) ?? [],
      isCatchingUp: active.has(before.id),
    };
    const differs = difference.commit !== null || difference.outputs.length > 0;
    const behind = differs && before.executionMode !== "local" ? difference : null;
    if (isDeepStrictEqual(behind, before.behind)) continue;
    const workspace = await updateWorkspace(transaction, before, { behind });
    // Schedule a check of the repository, because the status of the branch's head names the workspaces that are behind.
    if (link?.tagsRegex === "") await hintRepository(transaction, link.repositoryId, link.seenCommit);
    if (staysBehind(workspace) && !staysBehind(before))
      await notifyOfWorkspace(transaction, workspace, "workspace:behind", async (reader) => {
        const reasons = await behindReasons(transaction, [workspace], reader);
        return `Behind. ${reasons.get(workspace.id)}`;
      });
  }
}

/** By the ID of each workspace, the outputs that it uses and that have changed since its last apply. */
async function changedInputs(
  transaction: Transaction,
  ids: readonly string[],
): Promise<ReadonlyMap<string, Behind["outputs"]>> {
  const inputs = await findInputs(transaction, "workspaces", ids);
  const sourceIds = new Set([...inputs.values()].flat().map(({ workspaceId }) => workspaceId));
  const present = await findOutputDigests(transaction, [...sourceIds]);
  const changed = new Map<string, Behind["outputs"]>();
  for (const [id, sources] of inputs) {
    const outputs = sources.map((source) => ({
      workspaceId: source.workspaceId,
      names: changedSince(source, present.get(source.workspaceId) ?? source.digests),
    }));
    changed.set(
      id,
      outputs.filter(({ names }) => names.length > 0),
    );
  }
  return changed;
}
