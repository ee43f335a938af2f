import { sql } from "kysely";
import type { Store } from "../database/database.js";
import { anyOf } from "../database/expressions.js";

/**
 * The IDs of those workspaces that have failed since their last successful run: an apply has stopped halfway, or the plan of
 * a commit that they still lack has failed.
 */
export async function failedWorkspaces({ query }: Store, ids: readonly string[]): Promise<readonly string[]> {
  if (ids.length === 0) return [];
  const found = await query
    .selectFrom("workspaces")
    .leftJoin("runs as applied", "applied.id", "workspaces.appliedRunId")
    .innerJoin("runs", "runs.workspaceId", "workspaces.id")
    .select("workspaces.id")
    .where("workspaces.id", "=", anyOf(ids))
    .where("runs.kind", "in", ["apply", "saved"])
    .where("runs.status", "in", ["errored", "canceled"])
    .where(sql<boolean>`runs.ended_at > coalesce(applied.ended_at, '-infinity')`)
    .where(sql<boolean>`(runs.has_started_apply OR runs.status = 'errored' AND behind ->> 'commit' IS NOT NULL)`)
    .distinct()
    .execute();
  return found.map(({ id }) => id);
}

/** The IDs of those workspaces in which a person has last applied a commit that is older than one which was applied before. */
export async function rolledBackWorkspaces({ query }: Store, ids: readonly string[]): Promise<readonly string[]> {
  const found = await query
    .selectFrom("workspaces")
    .innerJoin("runs as last", "last.id", "workspaces.appliedRunId")
    .innerJoin("configurations as older", "older.id", "last.configurationId")
    .innerJoin("configurations as newer", "newer.workspaceId", "workspaces.id")
    .innerJoin("runs", "runs.configurationId", "newer.id")
    .select("workspaces.id")
    .where("workspaces.id", "=", anyOf(ids))
    .where("last.creatorTokenId", "is not", null)
    .whereRef("newer.createdAt", ">", "older.createdAt")
    .where(sql<boolean>`newer.ingress ->> 'commit' <> older.ingress ->> 'commit'`)
    .whereRef("runs.workspaceId", "=", "workspaces.id")
    .where("runs.hasStartedApply", "=", true)
    .whereRef("runs.endedAt", "<", "last.endedAt")
    .distinct()
    .execute();
  return found.map(({ id }) => id);
}

/** The run that is applying, or else the last one that has begun to. */
export function lastStartedApply(
  { query }: Store,
  workspaceId: string,
): Promise<{ readonly id: string; readonly createdBy: string } | undefined> {
  return query
    .selectFrom("runs")
    .select(["id", "createdBy"])
    .where("workspaceId", "=", workspaceId)
    .where("hasStartedApply", "=", true)
    .orderBy("endedAt", "desc")
    .limit(1)
    .executeTakeFirst();
}
