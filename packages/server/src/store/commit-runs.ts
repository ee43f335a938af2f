import { sql } from "kysely";
import type { Store } from "../database/database.js";
import { anyOf } from "../database/expressions.js";
import { findRuns, type Run } from "./runs.js";

export async function hasApplyRun(store: Store, workspaceId: string): Promise<boolean> {
  const runs = store.query.selectFrom("runs").select("id").where("workspaceId", "=", workspaceId);
  return (await runs.where("kind", "in", ["apply", "saved"]).limit(1).executeTakeFirst()) !== undefined;
}

/** For each workspace, the newest run that is to apply all of a commit, whoever has started it. */
export async function runsOfCommit(
  store: Store,
  workspaceIds: readonly string[],
  commit: string,
): Promise<readonly Run[]> {
  const found = await store.query
    .selectFrom("configurations")
    .innerJoin("runs", "configurationId", "configurations.id")
    .select("runs.id")
    .distinctOn("runs.workspaceId")
    .where("configurations.workspaceId", "=", anyOf(workspaceIds))
    .where("ingress", "is not", null)
    .where((eb) => eb(eb.ref("ingress", "->>").key("commit"), "=", commit))
    .where("kind", "=", "apply")
    .where("source", "<>", "tfe-run-trigger")
    .where(
      sql<boolean>`options @> '{"mode": "normal"}' AND options -> 'targets' = '[]' AND coalesce(options -> 'excludes', '[]') = '[]'`,
    )
    .orderBy("runs.workspaceId")
    .orderBy("position", "desc")
    .execute();
  return findRuns(
    store,
    found.map(({ id }) => id),
  );
}
