import { sql } from "kysely";
import type { Store } from "../database/database.js";
import { anyOf } from "../database/expressions.js";

const tables = ["workspaces", "projects", "teams", "variableSets", "workerPools"] as const;

const messageOrAuthor = sql<string>`coalesce(nullif(message, ''), 'by ' || created_by)`.as("name");

/** The `name` of a run or a group is its message, or else says who has started it. */
export interface NamedObject {
  readonly id: string;
  readonly name: string;
  /** For a run, the name of its workspace. */
  readonly workspace?: string;
}

/** Those of the IDs that belong to a workspace, project, team, variable set, pool, run or group of the organization. */
export async function findNames(
  store: Store,
  organization: string,
  ids: readonly string[],
): Promise<readonly NamedObject[]> {
  const runs = store.query
    .selectFrom("runs")
    .innerJoin("workspaces", "workspaces.id", "workspaceId")
    .select(["runs.id", messageOrAuthor, "workspaces.name as workspace"])
    .where("organization", "=", organization)
    .where("runs.id", "=", anyOf(ids));
  const groups = store.query
    .selectFrom("runGroups")
    .select(["id", messageOrAuthor])
    .where("organization", "=", organization)
    .where("id", "=", anyOf(ids));
  return [
    ...(await selectNamed(store, organization).where("id", "=", anyOf(ids)).execute()),
    ...(await runs.execute()),
    ...(await groups.execute()),
  ];
}

/** The IDs of the workspaces, projects, teams, variable sets and pools that have this name now. */
export async function idsNamed(store: Store, organization: string, name: string): Promise<readonly string[]> {
  return (await selectNamed(store, organization).where("name", "=", name).execute()).map(({ id }) => id);
}

function selectNamed(store: Store, organization: string) {
  const parts = tables.map(
    (table) => sql`SELECT id, name COLLATE "C" FROM ${sql.table(table)} WHERE organization = ${organization}`,
  );
  return store.query
    .selectFrom(sql<{ id: string; name: string }>`(${sql.join(parts, sql` UNION ALL `)})`.as("named"))
    .select(["id", "name"]);
}
