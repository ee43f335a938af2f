import { sql } from "kysely";
import type { Store } from "../database/database.js";
import { secondsAgo } from "../database/expressions.js";
import { holdsDeployedInputs } from "./last-applies.js";
import type { Run } from "./runs.js";

/** Up to `limit` runs that ended more than `seconds` ago, and that no workspace, guard or group still needs. */
export async function expiredRuns(
  { query }: Pick<Store, "query">,
  seconds: number,
  limit: number,
): Promise<readonly Pick<Run, "id" | "workspaceId">[]> {
  const cutoff = secondsAgo(seconds);
  // The guards of last-applies.ts read these two kinds of run.
  const isOpenFailure = sql`kept.kind IN ('apply', 'saved') AND kept.status IN ('errored', 'canceled')
    AND kept.ended_at > coalesce(applied.ended_at, '-infinity')`;
  const isRolledBack = sql`kept.has_started_apply
    AND (SELECT created_at FROM configurations WHERE id = kept.configuration_id)
      > (SELECT created_at FROM configurations WHERE id = applied.configuration_id)`;
  // The rule for unattended applies reads the plans that were declined since the approval, and all plans since a failure.
  const isInHistory = sql`kept.ended_at > approved.ended_at
    AND (kept.variable_digests IS NOT NULL
      OR kept.creator_token_id IS NOT NULL AND (is_half_applied OR approved.status = 'errored'))`;
  const needed = query
    .selectFrom("runs as kept")
    .innerJoin("workspaces", "workspaces.id", "kept.workspaceId")
    .leftJoin("runs as applied", "applied.id", "workspaces.appliedRunId")
    .leftJoin("runs as approved", "approved.id", "workspaces.approvedRunId")
    .select("kept.id")
    .where(sql<boolean>`(kept.ended_at IS NULL OR kept.ended_at >= ${cutoff}
      OR kept.id IN (applied_run_id, latest_run_id) OR ${isOpenFailure} OR ${isRolledBack}
      OR ${holdsDeployedInputs("kept")} OR ${isInHistory})`);
  // A group's status follows from all of its runs, so they stay or go together.
  const ofSameGroup = needed.where("kept.groupId", "=", sql.ref<string>("runs.group_id"));
  return query
    .selectFrom("runs")
    .select(["id", "workspaceId"])
    .where("endedAt", "<", cutoff)
    .where("kind", "<>", "drift")
    .where(({ not, exists }) => not(exists(needed.where("kept.id", "=", sql.ref<string>("runs.id")))))
    .where(({ not, exists }) => not(exists(ofSameGroup)))
    .limit(limit)
    .execute();
}
