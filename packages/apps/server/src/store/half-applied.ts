import type { Store } from "../database/database.js";
import type { Workspace } from "./workspaces.js";

/** Whether the workspace is half applied, and no run is under way that could finish the work. */
export function staysHalfApplied({ isHalfApplied, lockRunId, executionMode }: Workspace): boolean {
  return isHalfApplied && lockRunId === null && executionMode !== "local";
}

/** The IDs of the workspaces that stay half applied. Without `organization`, those of the whole installation. */
export async function halfAppliedWorkspaces({ query }: Store, organization?: string): Promise<readonly string[]> {
  const all = query
    .selectFrom("workspaces")
    .select("id")
    .where("isHalfApplied", "=", true)
    .where("lockRunId", "is", null)
    .where("executionMode", "<>", "local");
  const found = await (organization === undefined ? all : all.where("organization", "=", organization)).execute();
  return found.map(({ id }) => id);
}
