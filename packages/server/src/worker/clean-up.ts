import type { Database } from "../database/database.js";
import { sql } from "../database/sql.js";

const dayMs = 24 * 3600 * 1000;

/** Delete what is no longer needed. Runs, their logs and state versions stay for as long as their workspace. */
export async function cleanUp(database: Database): Promise<void> {
  await database.rows(sql`
    UPDATE configurations SET status = 'archived', archive = NULL
    WHERE status = 'uploaded' AND created_at < now() - interval '7 days' AND NOT EXISTS (
      SELECT FROM runs JOIN workspaces ON workspaces.id = runs.workspace_id
      WHERE configuration_id = configurations.id AND (ended_at IS NULL OR runs.id = applied_run_id))`);
  await database.rows(sql`DELETE FROM state_versions WHERE content IS NULL AND created_at < now() - interval '1 day'`);
  await database.rows(sql`DELETE FROM workers WHERE is_dead AND seen_at < now() - interval '7 days'`);
  const completedBefore = new Date(Date.now() - dayMs).toISOString();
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
