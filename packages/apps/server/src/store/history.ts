import { sql } from "kysely";
import type { Store } from "../database/database.js";
import type { VariableDigests } from "../database/schema.js";
import type { Run } from "./runs.js";

// What has happened in a workspace since an approval. `expired-runs.ts` and `clean-up.ts` keep what these queries need.

export interface PastRun
  extends Pick<
    Run,
    | "id"
    | "configurationId"
    | "follows"
    | "status"
    | "options"
    | "creatorTokenId"
    | "cancellation"
    | "hasStartedApply"
    | "createdAt"
    | "endedAt"
  > {
  /** Its apply has written the state, or has begun a change whose record may still be in the journal. */
  readonly hasWritten: boolean;
  readonly hasPlanned: boolean;
  /** Null unless the run was approved as a whole, or declined. */
  readonly variableDigests: VariableDigests | null;
}

/** The runs that had not ended before `since`, apart from drift checks. In the order of their ends. */
export function runsSince({ query }: Store, workspaceId: string, since: Date): Promise<readonly PastRun[]> {
  const hasWritten = sql<boolean>`has_started_apply AND (status = 'applied'
    OR EXISTS (SELECT FROM run_progress WHERE run_id = runs.id)
    OR EXISTS (SELECT FROM state_versions AS own
      WHERE own.workspace_id = runs.workspace_id AND own.created_at >= runs.created_at AND own.run_id = runs.id))`;
  return query
    .selectFrom("runs")
    .select(["id", "configurationId", "follows", "status", "options", "creatorTokenId", "cancellation"])
    .select(["hasStartedApply", "createdAt", "endedAt", "variableDigests"])
    .select([hasWritten.as("hasWritten"), sql<boolean>`summary IS NOT NULL OR status = 'errored'`.as("hasPlanned")])
    .where("workspaceId", "=", workspaceId)
    .where("kind", "<>", "drift")
    .where((eb) => eb("endedAt", ">=", since).or("endedAt", "is", null))
    .orderBy("endedAt")
    .execute();
}

/** The newest state version that no run has written, if it is later than `since`. */
export function lastWriteWithoutRun(
  { query }: Store,
  workspaceId: string,
  since: Date,
): Promise<{ readonly id: string; readonly createdBy: string } | undefined> {
  return query
    .selectFrom("stateVersions")
    .select(["id", "createdBy"])
    .where("workspaceId", "=", workspaceId)
    .where("runId", "is", null)
    .where("content", "is not", null)
    .where("createdAt", ">", since)
    .orderBy("createdAt", "desc")
    .limit(1)
    .executeTakeFirst();
}

/** For a query of `configurations`: a plan of it was declined since the last approval, so the rule compares its files. */
export const isOfDeclinedPlan = sql<boolean>`EXISTS (SELECT FROM workspaces
  JOIN runs AS approved ON approved.id = approved_run_id
  JOIN runs AS declined ON declined.workspace_id = workspaces.id AND declined.ended_at > approved.ended_at
  WHERE workspaces.id = configurations.workspace_id
    AND declined.configuration_id = configurations.id AND declined.variable_digests IS NOT NULL)`;

export async function saveVariableDigests(
  { query }: Store,
  runId: string,
  digests: VariableDigests["digests"],
): Promise<void> {
  await query
    .updateTable("runs")
    .set({ variableDigests: { version: 1, digests } })
    .where("id", "=", runId)
    .execute();
}
