import type { Database } from "../database/database.js";
import { secondsAgo } from "../database/expressions.js";
import { archiveUnused } from "../store/configurations.js";

const daySeconds = 24 * 3600;

/** Delete what is no longer needed. Runs, their logs and state versions stay for as long as their workspace. */
export async function cleanUp(database: Database): Promise<void> {
  const { query } = database;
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
