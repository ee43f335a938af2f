import { type RawBuilder, sql } from "kysely";
import type { Store } from "../database/database.js";
import { anyOf } from "../database/expressions.js";
import type { Run } from "./runs.js";

/**
 * The IDs of those workspaces that have failed since their last successful run: an apply has stopped halfway, or the plan of
 * a commit that they still lack has failed.
 */
export async function failedWorkspaces({ query }: Store, ids: readonly string[]): Promise<readonly string[]> {
  if (ids.length === 0) return [];
  // A targeted or refresh-only run succeeds without finishing the work.
  const isUnfinished = sql`is_half_applied AND ${holdsDeployedInputs("runs")}`;
  const found = await query
    .selectFrom("workspaces")
    .leftJoin("runs as applied", "applied.id", "workspaces.appliedRunId")
    .innerJoin("runs", "runs.workspaceId", "workspaces.id")
    .select("workspaces.id")
    .where("workspaces.id", "=", anyOf(ids))
    .where("runs.kind", "in", ["apply", "saved"])
    .where("runs.status", "in", ["errored", "canceled"])
    .where(sql<boolean>`(runs.ended_at > coalesce(applied.ended_at, '-infinity') OR ${isUnfinished})`)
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

/** The applies that have changed something after `run` has ended, apart from destroys and refreshes. Newest first. */
export async function appliesSince(
  { query }: Store,
  workspaceId: string,
  run: Run | undefined,
): Promise<readonly Pick<Run, "id" | "configurationId">[]> {
  if (run?.endedAt === null) return [];
  return query
    .selectFrom("runs")
    .select(["id", "configurationId"])
    .where("workspaceId", "=", workspaceId)
    .where("endedAt", ">", run?.endedAt ?? new Date(0))
    .where(sql<boolean>`has_started_apply AND options ->> 'mode' = 'normal'`)
    .where(sql<boolean>`(status = 'applied' OR EXISTS (SELECT FROM run_progress WHERE run_id = runs.id))`)
    .orderBy("endedAt", "desc")
    .execute();
}

/** For a query that joins `workspaces`: the run under `alias` has the approved inputs, or has been applied after that one. */
export function holdsDeployedInputs(alias: string): RawBuilder<boolean> {
  const run = sql.table(alias);
  const approvedEnd = sql`(SELECT ended_at FROM runs AS approved WHERE approved.id = approved_run_id)`;
  return sql`(${run}.id = approved_run_id
    OR ${run}.has_started_apply AND ${run}.ended_at > coalesce(${approvedEnd}, '-infinity'))`;
}
