import type { Store } from "../database/database.js";
import type { Changes } from "./changes.js";
import type { WorkerScope } from "./pools.js";

const unlimited: WorkerScope = { allowsAll: true, allowedWorkspaces: [], allowedProjects: [], excludedWorkspaces: [] };

/** Which of the organization's workspaces may use the workers without a pool. */
export async function findSharedScope({ query }: Store, organization: string): Promise<WorkerScope> {
  const own = query.selectFrom("sharedScopes").selectAll().where("organization", "=", organization);
  return (await own.executeTakeFirst()) ?? unlimited;
}

export function updateSharedScope(
  { query }: Store,
  organization: string,
  changes: Changes<WorkerScope>,
): Promise<WorkerScope> {
  const row = { ...changes, organization };
  return query
    .insertInto("sharedScopes")
    .values(row)
    .onConflict((conflict) => conflict.column("organization").doUpdateSet(row))
    .returningAll()
    .executeTakeFirstOrThrow();
}
