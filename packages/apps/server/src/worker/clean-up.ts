import { sql } from "kysely";
import type { Database } from "../database/database.js";
import { anyOf, secondsAgo } from "../database/expressions.js";
import type { Log } from "../errors.js";
import { forgetUnusedSecrets } from "../runs/secrets/forget-secrets.js";
import { archiveUnused } from "../store/configurations.js";
import { expiredRuns } from "../store/expired-runs.js";
import { isOfDeclinedPlan } from "../store/history.js";
import { deleteEmptyGroups } from "../store/run-groups.js";
import { publishedSetting } from "../store/settings.js";

const daySeconds = 24 * 3600;

/** Delete what is no longer needed. */
export async function cleanUp(database: Database, log?: Log): Promise<void> {
  const { query } = database;
  await deleteExpired(database, log);
  await deleteEmptyGroups(database);
  await archiveUnused(database)
    .where("createdAt", "<", secondsAgo(7 * daySeconds))
    .where(({ not }) => not(isOfDeclinedPlan))
    .execute();
  await query
    .deleteFrom("stateVersions")
    .where("content", "is", null)
    .where("createdAt", "<", secondsAgo(daySeconds))
    .execute();
  await query
    .deleteFrom("workers")
    .where((eb) => eb("isDead", "=", true).or("tokenId", "is not", null))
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

/** Delete the runs, state versions and audit entries that are older than the server's `-keep-*` flags allow, and their secrets. */
export async function deleteExpired(database: Database, log?: Log): Promise<void> {
  const kinds = [
    ["kept-run-days", "runs", deleteOldRuns],
    ["kept-state-days", "state versions", deleteOldStates],
    ["kept-audit-days", "audit entries", deleteOldAuditEvents],
  ] as const;
  for (const [setting, noun, deleteBatch] of kinds) {
    const days = Number(await publishedSetting(database, setting));
    if (!(days > 0)) continue;
    let total = 0;
    for (let count = 1; count > 0; total += count) count = await deleteBatch(database, days);
    if (total > 0) log?.(`Deleted ${noun} older than ${days} days: ${total}`);
  }
  await forgetUnusedSecrets(database);
}

async function deleteOldAuditEvents({ query }: Database, days: number): Promise<number> {
  const old = query.deleteFrom("auditEvents").where("createdAt", "<", secondsAgo(days * daySeconds));
  return Number((await old.executeTakeFirst()).numDeletedRows);
}

/** Deletes one batch with its logs and plans, and resolves to its size. */
function deleteOldRuns(database: Database, days: number): Promise<number> {
  return database.retryTransaction(async ({ query }) => {
    const old = await expiredRuns({ query }, days * daySeconds, 200);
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

/** Deletes one batch of the versions that were replaced more than `days` ago, and resolves to its size. */
async function deleteOldStates({ query }: Database, days: number): Promise<number> {
  const cutoff = secondsAgo(days * daySeconds);
  // The rule for unattended applies reads the last write without a run since the approval.
  const isInHistory = sql<boolean>`old.run_id IS NULL
    AND EXISTS (SELECT FROM runs WHERE runs.id = approved_run_id AND runs.ended_at < old.created_at)
    AND NOT EXISTS (SELECT FROM state_versions AS later WHERE later.workspace_id = old.workspace_id
      AND later.created_at > old.created_at AND later.run_id IS NULL AND later.content IS NOT NULL)`;
  const old = query
    .selectFrom("stateVersions as old")
    .innerJoin("workspaces", "workspaces.id", "old.workspaceId")
    .select("old.id")
    .where("old.createdAt", "<", cutoff)
    .whereRef("old.id", "is distinct from", "workspaces.stateVersionId")
    .where(sql<boolean>`NOT (${isInHistory})`)
    .where(({ exists, selectFrom }) =>
      exists(
        selectFrom("stateVersions as newer")
          .select("newer.id")
          .whereRef("newer.workspaceId", "=", "old.workspaceId")
          .whereRef("newer.createdAt", ">", "old.createdAt")
          .where("newer.createdAt", "<", cutoff)
          .where("newer.content", "is not", null),
      ),
    )
    .limit(200);
  return Number((await query.deleteFrom("stateVersions").where("id", "in", old).executeTakeFirst()).numDeletedRows);
}
