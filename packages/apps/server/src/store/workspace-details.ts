import { sql } from "kysely";
import type { Store } from "../database/database.js";
import { anyOf, columnOf } from "../database/expressions.js";
import { currentConfigurationId } from "./configurations.js";
import type { Workspace } from "./workspaces.js";

/** What only the API's documents say about a workspace. */
export interface WorkspaceDetails {
  readonly configurationId: string | null;
  readonly variableIds: readonly string[];
  /** An apply that is no longer running has left a journal. */
  readonly hasJournal: boolean;
}

export async function workspaceDetails(
  store: Store,
  workspaces: readonly Workspace[],
): Promise<ReadonlyMap<string, WorkspaceDetails>> {
  const rows = await store.query
    .selectFrom("workspaces")
    .select((eb) => [
      "id",
      currentConfigurationId.as("configurationId"),
      columnOf(
        eb.selectFrom("variables").select("variables.id").whereRef("workspaceId", "=", "workspaces.id").orderBy("key"),
      ).as("variableIds"),
      sql<boolean>`EXISTS (SELECT FROM journal_entries WHERE workspace_id = workspaces.id AND name LIKE 'journal-%')
        AND NOT EXISTS (SELECT FROM runs WHERE id = workspaces.lock_run_id AND status = 'applying' AND worker_id IS NOT NULL)`.as(
        "hasJournal",
      ),
    ])
    .where("id", "=", anyOf(workspaces.map(({ id }) => id)))
    .execute();
  return new Map(rows.map((row) => [row.id, row]));
}
