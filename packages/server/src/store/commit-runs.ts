import { sql } from "kysely";
import type { Store } from "../database/database.js";
import { anyOf } from "../database/expressions.js";
import { findRuns, type Run } from "./runs.js";

export async function hasApplyRun(store: Store, workspaceId: string): Promise<boolean> {
  const runs = store.query.selectFrom("runs").select("id").where("workspaceId", "=", workspaceId);
  return (await runs.where("kind", "in", ["apply", "saved"]).limit(1).executeTakeFirst()) !== undefined;
}

/** For each workspace, the newest run that is to apply all of a commit, whoever has started it. */
export function runsOfCommit(store: Store, workspaceIds: readonly string[], commit: string): Promise<readonly Run[]> {
  return newest(store, ofCommit(store, workspaceIds, commit).where("source", "<>", "tfe-run-trigger"));
}

/** The same for any commit. */
export function lastCommitRuns(store: Store, workspaceIds: readonly string[]): Promise<readonly Run[]> {
  return newest(store, wholeRuns(store, workspaceIds));
}

/** The workspaces in which the arrival of a commit on their branch has started a run. Connecting to it does not count. */
export async function startedByCommit(
  store: Store,
  workspaceIds: readonly string[],
  commit: string,
): Promise<readonly string[]> {
  const found = await ofCommit(store, workspaceIds, commit)
    .select("runs.workspaceId")
    .where("source", "=", "tfe-configuration-version")
    .where(({ exists, selectFrom }) =>
      exists(
        selectFrom("configurations as earlier")
          .select("earlier.id")
          .whereRef("earlier.workspaceId", "=", "configurations.workspaceId")
          .whereRef("earlier.createdAt", "<", "configurations.createdAt")
          .where("earlier.ingress", "is not", null),
      ),
    )
    .execute();
  return found.map(({ workspaceId }) => workspaceId);
}

function wholeRuns(store: Store, workspaceIds: readonly string[]) {
  return store.query
    .selectFrom("configurations")
    .innerJoin("runs", "configurationId", "configurations.id")
    .where("configurations.workspaceId", "=", anyOf(workspaceIds))
    .where("ingress", "is not", null)
    .where("kind", "=", "apply")
    .where(
      sql<boolean>`options @> '{"mode": "normal"}' AND options -> 'targets' = '[]' AND coalesce(options -> 'excludes', '[]') = '[]'`,
    );
}

function ofCommit(store: Store, workspaceIds: readonly string[], commit: string) {
  return wholeRuns(store, workspaceIds).where((eb) => eb(eb.ref("ingress", "->>").key("commit"), "=", commit));
}

async function newest(store: Store, runs: ReturnType<typeof wholeRuns>): Promise<readonly Run[]> {
  const found = await runs
    .select("runs.id")
    .distinctOn("runs.workspaceId")
    .orderBy("runs.workspaceId")
    .orderBy("position", "desc")
    .execute();
  return findRuns(
    store,
    found.map(({ id }) => id),
  );
}
