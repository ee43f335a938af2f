import { randomBytes } from "node:crypto";
import type { Store, Transaction } from "../database/database.js";
import { anyOf, databaseStart, now, secondsAgo } from "../database/expressions.js";
import { newId } from "../ids.js";
import type { Changes } from "./changes.js";
import type { ForgeConnection } from "./forge-connections.js";

/** One for each repository and organization, however many workspaces and connections lead to it. */
export interface Repository {
  readonly id: string;
  readonly organization: string;
  /** The connection that a workspace was last connected with. */
  readonly connectionId: string;
  /** `OWNER/NAME` */
  readonly identifier: string;
  readonly webhookId: string | null;
  /** Where the forge was told to deliver. Null if it has yet to be told. */
  readonly webhookUrl: string | null;
  /** The only worker that may act for the repository. */
  readonly workerId: string | null;
  readonly checkedAt: Date | null;
  /** What went wrong in the last check. */
  readonly problems: readonly string[];
}

const selected = [
  "id",
  "organization",
  "connectionId",
  "identifier",
  "webhookId",
  "webhookUrl",
  "workerId",
  "checkedAt",
  "problems",
] as const;

export function findRepository(store: Store, id: string): Promise<Repository | undefined> {
  return store.query.selectFrom("repositories").select(selected).where("id", "=", id).executeTakeFirst();
}

export function listRepositories(store: Store, connectionId: string): Promise<readonly Repository[]> {
  return store.query.selectFrom("repositories").select(selected).where("connectionId", "=", connectionId).execute();
}

/** Why the last check failed as a whole, and not only for one branch, pull request or module. Such a problem starts with the repository's name. */
export function checkFailure({ identifier, problems }: Repository): string | undefined {
  const prefix = `${identifier}: `;
  return problems.find((problem) => problem.startsWith(prefix))?.slice(prefix.length);
}

/** Find or create a repository, and lock its row. Call this before locking a workspace. */
export async function useRepository(
  transaction: Transaction,
  { id: connectionId, organization, url }: ForgeConnection,
  identifier: string,
): Promise<Repository> {
  const id = newId("repo");
  const webhookSecret = await transaction.keys.seal(`repository ${id}`, randomBytes(32).toString("hex"));
  // Forges ignore the case of names.
  const address = new URL(`${url.replace(/\/+$/, "")}/${identifier}`).href.toLowerCase();
  return transaction.query
    .insertInto("repositories")
    .values({ id, organization, address, connectionId, identifier, webhookSecret })
    .onConflict((conflict) =>
      conflict.columns(["organization", "address"]).doUpdateSet({ connectionId, webhookUrl: null }),
    )
    .returning(selected)
    .executeTakeFirstOrThrow();
}

export async function updateRepository(store: Store, id: string, changes: Changes<Repository>): Promise<void> {
  await store.query.updateTable("repositories").set(changes).where("id", "=", id).execute();
}

export async function readWebhookSecret(store: Store, id: string): Promise<string | undefined> {
  const row = await store.query
    .selectFrom("repositories")
    .select("webhookSecret")
    .where("id", "=", id)
    .executeTakeFirst();
  return row && (await store.keys.open(`repository ${id}`, row.webhookSecret)).toString();
}

/** False if a workspace or a module is connected to it. */
export async function deleteUnusedRepository({ query }: Transaction, id: string): Promise<boolean> {
  await query.selectFrom("repositories").select("id").where("id", "=", id).forUpdate().execute();
  const links = query.selectFrom("repositoryLinks").select("workspaceId").where("repositoryId", "=", id);
  if ((await links.limit(1).executeTakeFirst()) !== undefined) return false;
  const modules = query.selectFrom("registryModules").select("id").where("repositoryId", "=", id);
  if ((await modules.limit(1).executeTakeFirst()) !== undefined) return false;
  await query.deleteFrom("repositories").where("id", "=", id).execute();
  return true;
}

/** True until the forge's statuses have been compared with the database after the last start of PostgreSQL. */
export async function needsRestoreCheck({ query }: Store, id: string): Promise<boolean> {
  const repository = query.selectFrom("repositories").select("id").where("id", "=", id);
  return (await repository.where("restoreCheckedAt", "<", databaseStart).executeTakeFirst()) !== undefined;
}

export async function recordRestoreCheck({ query }: Store, id: string): Promise<void> {
  await query.updateTable("repositories").set({ restoreCheckedAt: now }).where("id", "=", id).execute();
}

/** Whether the workspace's repository still needs that comparison. A failed check counts too, so a forge that is away stops no run. */
export async function awaitsRestoreCheck({ query }: Store, workspaceId: string): Promise<boolean> {
  const repository = await query
    .selectFrom("repositories")
    .innerJoin("repositoryLinks", "repositoryId", "repositories.id")
    .select("repositories.id")
    .where("workspaceId", "=", workspaceId)
    .where("restoreCheckedAt", "<", databaseStart)
    .where("checkedAt", "<", databaseStart)
    .executeTakeFirst();
  return repository !== undefined;
}

// A hint makes a repository due. It is a new row, so that a transaction that has locked a workspace waits for no other lock.

export async function hintRepository(store: Store, repositoryId: string, commitId?: string): Promise<void> {
  await store.query.insertInto("repositoryHints").values({ repositoryId, commitId }).execute();
}

/** Hint at the workspace's repository, if it has one. With a configuration, only if that comes from a commit. */
export async function hintWorkspace(store: Store, workspaceId: string, configurationId?: string): Promise<void> {
  const links = store.query.selectFrom("repositoryLinks").where("repositoryLinks.workspaceId", "=", workspaceId);
  const hints = store.query.insertInto("repositoryHints");
  if (configurationId === undefined)
    return void (await hints.columns(["repositoryId"]).expression(links.select("repositoryId")).execute());
  const withCommit = links
    .innerJoin("configurations", (join) => join.on("configurations.id", "=", configurationId))
    .select((eb) => ["repositoryId", eb.ref("ingress", "->>").key("commit").as("commitId")])
    .where("ingress", "is not", null);
  await hints.columns(["repositoryId", "commitId"]).expression(withCommit).execute();
}

/** Delete a repository's hints, and resolve to the commits that they name. */
export async function takeHints(store: Store, repositoryId: string): Promise<readonly string[]> {
  const hints = await store.query
    .deleteFrom("repositoryHints")
    .where("repositoryId", "=", repositoryId)
    .returning("commitId")
    .execute();
  return hints.flatMap(({ commitId }) => commitId ?? []);
}

/**
 * Give a worker a repository that is due, has a hint, or was left by a dead worker. All are due when PostgreSQL has started.
 * `busy` are those that this worker is checking: any other that has its name is from a claim whose answer was lost.
 */
export function claimRepository(
  { query }: Store,
  workerId: string,
  busy: readonly string[],
): Promise<Repository | undefined> {
  const alive = query.selectFrom("workers").select("workers.id").where("isDead", "=", false);
  const next = query
    .selectFrom("repositories")
    .select("id")
    .where((eb) => eb.not(eb("id", "=", anyOf(busy))))
    .where((eb) => eb(eb.val(workerId), "in", alive))
    .where((eb) => eb("workerId", "is", null).or("workerId", "not in", alive.where("workers.id", "<>", workerId)))
    .where((eb) =>
      eb.or([
        eb("workerId", "is not", null),
        eb("dueAt", "<=", now),
        eb("checkedAt", "<", databaseStart),
        eb("id", "in", query.selectFrom("repositoryHints").select("repositoryId")),
      ]),
    )
    .orderBy("dueAt")
    .limit(1)
    .forNoKeyUpdate()
    .skipLocked();
  return query
    .updateTable("repositories")
    .set({ workerId })
    .where("id", "=", next)
    .returning(selected)
    .executeTakeFirst();
}

/** Whether the claim still holds. It then holds until the transaction ends. */
export async function holdsRepository(store: Store, { id, workerId }: Repository): Promise<boolean> {
  const claimed = store.query.selectFrom("repositories").select("id").where("id", "=", id);
  return (await claimed.where("workerId", "=", workerId).forShare().executeTakeFirst()) !== undefined;
}

export async function releaseRepository(
  store: Store,
  { id, workerId }: Repository,
  problems: readonly string[],
  dueInSeconds: number,
): Promise<void> {
  await store.query
    .updateTable("repositories")
    .set({ workerId: null, problems, checkedAt: now, dueAt: secondsAgo(-dueInSeconds) })
    .where("id", "=", id)
    .where("workerId", "=", workerId)
    .execute();
}
