import type { Database } from "../database/database.js";
import { anyOf, secondsAgo } from "../database/expressions.js";
import { archiveUnused } from "../store/configurations.js";
import { summarizeOldStates } from "../store/dependencies.js";
import { deleteEmptyGroups } from "../store/run-groups.js";
import { publishedSetting } from "../store/settings.js";

const daySeconds = 24 * 3600;

/** Delete what is no longer needed. State versions stay for as long as their workspace. */
export async function cleanUp(database: Database): Promise<void> {
  const { query } = database;
  const keptDays = Number(await publishedSetting(database, "kept-run-days"));
  if (keptDays > 0) while ((await deleteOldRuns(database, keptDays)) > 0);
  await deleteEmptyGroups(database);
  await summarizeOldStates(database);
  await archiveUnused(database)
    .where("createdAt", "<", secondsAgo(7 * daySeconds))
    .execute();
  await query
    .deleteFrom("stateVersions")
    .where("content", "is", null)
    .where("createdAt", "<", secondsAgo(daySeconds))
    .execute();
  await query
    .deleteFrom("workers")
    .where("isDead", "=", true)
    .where("seenAt", "<", secondsAgo(7 * daySeconds))
    .execute();
  const completedBefore = new Date(Date.now() - daySeconds * 1000).toISOString();
  for (;;) {
    const ended = await database.workflows.listWorkflows({
      status: "SUCCESS",
      completedBefore,
      limit: 1000,
      loadInput: false,
      loadOutput: false,
    });
    if (ended.length === 0) return;
    await database.workflows.deleteWorkflows(ended.map(({ workflowID }) => workflowID));
  }
}

/** Deletes one batch with its logs and plans, and resolves to its size. The runs that a workspace points to stay. */
function deleteOldRuns(database: Database, days: number): Promise<number> {
  return database.retryTransaction(async ({ query }) => {
    const old = await query
      .selectFrom("runs")
      .innerJoin("workspaces", "workspaces.id", "workspaceId")
      .select(["runs.id", "workspaceId"])
      .where("endedAt", "<", secondsAgo(days * daySeconds))
      .where("kind", "<>", "drift")
      .whereRef("runs.id", "is distinct from", "appliedRunId")
      .whereRef("runs.id", "is distinct from", "latestRunId")
      .limit(200)
      .execute();
    const ids = anyOf(old.map(({ id }) => id));
    await query
      .updateTable("stateVersions")
      .set({ runId: null })
      .where("workspaceId", "=", anyOf(old.map(({ workspaceId }) => workspaceId)))
      .where("runId", "=", ids)
      .execute();
    await query.deleteFrom("runs").where("id", "=", ids).execute();
    return old.length;
  });
}
