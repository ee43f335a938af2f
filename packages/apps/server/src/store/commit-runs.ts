import { sql } from "kysely";
import type { Store } from "../database/database.js";
import { anyOf } from "../database/expressions.js";
import { findRuns, type Run } from "./runs.js";

export async function hasApplyRun(store: Store, workspaceId: string): Promise<boolean> {
  const runs = store.query.selectFrom("runs").select("id").where("workspaceId", "=", workspaceId);
  return (await runs.where("kind", "in", ["apply", "saved"]).limit(1).executeTakeFirst()) !== undefined;
}

/**
 * For each workspace, the run that stands for a commit: the one that the commit has started. If that has not applied it,
 * another run of all of the commit takes its place, whoever has started it.
 */
export async function runsOfCommit(
  store: Store,
  workspaceIds: readonly string[],
  commit: string,
): Promise<readonly Run[]> {
  const found = await ofCommit(store, workspaceIds, commit)
    .select(["runs.id", "runs.workspaceId", "runs.status", "source", "options"])
    .where("source", "<>", "tfe-run-trigger")
    .orderBy("position")
    .execute();
  const chosen = new Map<string, (typeof found)[number]>();
  for (const run of found) {
    const earlier = chosen.get(run.workspaceId);
    const isOpen = earlier === undefined || ["errored", "canceled", "discarded"].includes(earlier.status);
    const isNextRound = earlier?.options.round?.nextRunId === run.id;
    if (isOpen || isNextRound || run.source === "tfe-configuration-version") chosen.set(run.workspaceId, run);
  }
  return findRuns(
    store,
    Array.from(chosen.values(), ({ id }) => id),
  );
}

/** The runs of a commit in the workspace of `run` that came before it and have begun to apply. Oldest first. */
export async function earlierApplies(store: Store, run: Run, commit: string): Promise<readonly Run[]> {
  const found = await store.query
    .selectFrom("configurations")
    .innerJoin("runs", "configurationId", "configurations.id")
    .select("runs.id")
    .where("configurations.workspaceId", "=", run.workspaceId)
    .where("ingress", "is not", null)
    .where((eb) => eb(eb.ref("ingress", "->>").key("commit"), "=", commit))
    .where(sql<boolean>`has_started_apply AND options ->> 'mode' <> 'refresh-only'`)
    .where("position", "<", store.query.selectFrom("runs").select("position").where("id", "=", run.id))
    .orderBy("position")
    .execute();
  const ids = found.map(({ id }) => id);
  return (await findRuns(store, ids)).toSorted((a, b) => ids.indexOf(a.id) - ids.indexOf(b.id));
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

/** The commits of a repository that have started a run which is unfinished. */
export function unfinishedCommits(
  { query }: Store,
  repositoryId: string,
): Promise<readonly { readonly workspaceId: string; readonly commit: string }[]> {
  return query
    .selectFrom("runs")
    .innerJoin("configurations", "configurations.id", "configurationId")
    .innerJoin("repositoryLinks", "repositoryLinks.workspaceId", "runs.workspaceId")
    .select(["runs.workspaceId", sql<string>`ingress ->> 'commit'`.as("commit")])
    .where("repositoryId", "=", repositoryId)
    .where("kind", "=", "apply")
    .where("source", "=", "tfe-configuration-version")
    .where("endedAt", "is", null)
    .where("ingress", "is not", null)
    .execute();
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
