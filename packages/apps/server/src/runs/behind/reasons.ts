import { abridge } from "@landform/diagnostics";
import type { Store } from "../../database/database.js";
import { type Holder, may } from "../../security/access.js";
import { findWorkspaces, type Workspace } from "../../store/workspaces.js";

const mostOutputs = 5;

/**
 * The reason why each of these workspaces is behind, by the workspace's ID. A reason names only workspaces whose runs
 * `holder` may read.
 */
export async function behindReasons(
  store: Store,
  workspaces: readonly Workspace[],
  holder: Holder,
): Promise<ReadonlyMap<string, string>> {
  const sourceIds = workspaces.flatMap(({ behind }) => behind?.outputs.map(({ workspaceId }) => workspaceId) ?? []);
  const sources = sourceIds.length === 0 ? [] : await findWorkspaces(store, sourceIds);
  const readable = sources.filter((workspace) => may(holder, "read", { workspace }));
  const reasons = new Map<string, string>();
  for (const { id, behind } of workspaces) {
    if (behind === null) continue;
    const ofCommit = behind.commit === null ? [] : [`Commit ${behind.commit.slice(0, 7)} is not applied.`];
    const ofOutputs = behind.outputs.map(({ workspaceId, names }) => {
      const source = readable.find((each) => each.id === workspaceId);
      if (source === undefined) return "An output of another workspace has changed.";
      const list = abridge(names, mostOutputs).join(", ");
      return names.length === 1
        ? `The output ${list} of ${source.name} has changed.`
        : `The outputs ${list} of ${source.name} have changed.`;
    });
    reasons.set(id, [...new Set([...ofCommit, ...ofOutputs])].join(" "));
  }
  return reasons;
}
