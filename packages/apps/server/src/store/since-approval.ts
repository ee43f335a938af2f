import { expressionBuilder } from "kysely";
import type { Store } from "../database/database.js";
import type { RunAction, Schema, VariableDigests } from "../database/schema.js";
import { countRows } from "./count-rows.js";

// What a run's page needs to show the changes between an approval and the run.

/** Undefined until the run has ended, and unless it was approved as a whole or declined. */
export async function readVariableDigests(
  { query }: Store,
  runId: string,
): Promise<VariableDigests["digests"] | undefined> {
  const row = await query.selectFrom("runs").select("variableDigests").where("id", "=", runId).executeTakeFirst();
  return row?.variableDigests?.digests;
}

/** The IDs of the newest `limit` state versions that no run has written, between an approval and the turn of `run`. */
export async function writesSinceApproval(
  { query }: Store,
  run: { readonly id: string; readonly workspaceId: string },
  approvedRunId: string,
  limit: number,
): Promise<{ readonly ids: readonly string[]; readonly total: number }> {
  const source = query
    .selectFrom("stateVersions")
    .where("workspaceId", "=", run.workspaceId)
    .where("runId", "is", null)
    .where("content", "is not", null)
    .where("createdAt", ">", timeOfLast(approvedRunId, ["applying", "planned_and_finished"]))
    .where("createdAt", "<", timeOfLast(run.id, ["plan_queued", "planning"]));
  const rows = await source.select("id").orderBy("createdAt", "desc").limit(limit).execute();
  return { ids: rows.map(({ id }) => id), total: rows.length < limit ? rows.length : await countRows(source) };
}

function timeOfLast(runId: string, actions: readonly RunAction[]) {
  return expressionBuilder<Schema>()
    .selectFrom("runEvents")
    .select("runEvents.createdAt")
    .where("runEvents.runId", "=", runId)
    .where("runEvents.action", "in", actions)
    .orderBy("runEvents.id", "desc")
    .limit(1);
}
