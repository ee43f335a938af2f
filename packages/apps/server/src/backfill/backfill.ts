import { messageOf } from "@landform/diagnostics";
import { sql } from "kysely";
import { writerExcerptOf } from "landform/internal";
import pg from "pg";
import { digestArchive } from "../archive/digest-archive.js";
import { ArchiveError } from "../archive/read-archive.js";
import { isTransient, type Store } from "../database/database.js";
import type { Log } from "../errors.js";
import { readArchive } from "../store/configurations.js";
import { parseJson } from "../store/state-file.js";
import { summarizeState } from "../store/state-summary.js";
import { readState } from "../store/state-versions.js";
import { learnOldSecrets, type OutputCache } from "./learn-old-secrets.js";

/** One kind of value that earlier releases did not store. */
interface Step {
  /** What the step does, for the log. */
  readonly title: string;
  /** The IDs of the rows that lack the value. */
  findRows(): Promise<readonly { readonly id: string }[]>;
  /** It may pass an error to `onDamage`, and go on with the rest of the row. */
  fill(id: string, onDamage: (error: unknown) => void): Promise<void>;
}

/** A migration stores this setting to request a backfill. */
const request = "pending backfill";

/**
 * The part of the migrations that needs the keys. It follows all of their SQL, so it can use today's queries.
 * Each row is committed by itself, so it holds one value in memory, blocks no other process, and resumes after a kill.
 * A value that cannot be decrypted is reported and skipped. The caller must hold the lock for migrations.
 */
export async function backfill(store: Store, log: Log): Promise<void> {
  const { query } = store;
  if (!(await query.selectFrom("settings").select("name").where("name", "=", request).executeTakeFirst())) return;
  // The summaries say which workspaces' secrets another one may have read, so they come first.
  for (const step of [summaries, failedChecks, writerExcerpts, filesDigests, secrets].map((create) => create(store))) {
    const rows = await step.findRows();
    if (rows.length > 0) log(`${step.title}: ${rows.length}`);
    for (const { id } of rows) {
      const onDamage = (error: unknown): void => {
        if (error instanceof pg.DatabaseError || isTransient(error)) throw error;
        log(`Warning: the upgrade has skipped a damaged value of ${id}: ${messageOf(error)}`);
      };
      await step.fill(id, onDamage).catch(onDamage);
    }
  }
  await query.deleteFrom("settings").where("name", "=", request).execute();
}

function summaries(store: Store): Step {
  return {
    title: "Summarizing the states of workspaces",
    findRows: () => currentStates(store).where("readWorkspaces", "is", null).execute(),
    fill: async (id) => storeSummary(store, id, await readState(store, id)),
  };
}

/** Release 0.11 counted the records of a rollout as failed checks. Other workspaces keep what a drift check has found. */
function failedChecks(store: Store): Step {
  return {
    title: "Reviewing the failed checks of workspaces",
    findRows: () => currentStates(store).where(sql<boolean>`cardinality(failed_checks) > 0`).execute(),
    async fill(id) {
      const content = await readState(store, id);
      if (content?.includes('"Rollout record ')) await storeSummary(store, id, content);
    },
  };
}

function currentStates({ query }: Store) {
  return query
    .selectFrom("workspaces")
    .innerJoin("stateVersions", "stateVersions.id", "workspaces.stateVersionId")
    .select("stateVersions.id");
}

async function storeSummary({ query }: Store, stateId: string, content: Buffer | undefined): Promise<void> {
  const owner = query.selectFrom("stateVersions").select("workspaceId").where("id", "=", stateId);
  // A process of the previous release may have stored a newer state meanwhile.
  await query
    .updateTable("workspaces")
    .set(summarizeState(content && parseJson(content)))
    .where("id", "=", owner)
    .where("stateVersionId", "=", stateId)
    .execute();
}

/** Only the excerpt of a current state is read, and a replaced version never becomes current again. */
function writerExcerpts(store: Store): Step {
  return {
    title: "Recording the tool of states",
    findRows: () => currentStates(store).where("writerExcerpt", "is", null).execute(),
    async fill(id) {
      const content = await readState(store, id);
      if (content === undefined) return;
      const writerExcerpt = writerExcerptOf(content.toString("latin1"));
      await store.query.updateTable("stateVersions").set({ writerExcerpt }).where("id", "=", id).execute();
    },
  };
}

function filesDigests(store: Store): Step {
  return {
    title: "Computing the digests of uploads",
    findRows: () =>
      store.query
        .selectFrom("configurations")
        .select("id")
        .where("archive", "is not", null)
        .where("ingress", "is", null)
        .where("filesDigest", "is", null)
        .execute(),
    async fill(id) {
      const archive = await readArchive(store, id);
      if (archive === undefined) return;
      const filesDigest = await digestArchive(archive).catch((error: unknown) => {
        // The limits have changed since the upload, which is then equal only to itself.
        if (error instanceof ArchiveError) return id;
        throw error;
      });
      await store.query.updateTable("configurations").set({ filesDigest }).where("id", "=", id).execute();
    },
  };
}

function secrets(store: Store): Step {
  const outputs: OutputCache = new Map();
  return {
    title: "Collecting the secrets in the states of workspaces",
    findRows: () => store.query.selectFrom("secretBacklog").select("workspaceId as id").execute(),
    async fill(id, onDamage) {
      await learnOldSecrets(store, id, onDamage, outputs);
      await store.query.deleteFrom("secretBacklog").where("workspaceId", "=", id).execute();
    },
  };
}
