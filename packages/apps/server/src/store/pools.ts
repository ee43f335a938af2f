import { expressionBuilder } from "kysely";
import type { Store } from "../database/database.js";
import { secondsAgo } from "../database/expressions.js";
import type { Schema } from "../database/schema.js";
import { RequestError } from "../errors.js";
import { newId } from "../ids.js";
import type { Changes } from "./changes.js";
import { silenceSeconds } from "./workers.js";

/** The workspaces that may use some workers. */
export interface WorkerScope {
  /** Otherwise only the allowed workspaces, and those of the allowed projects, can. */
  readonly allowsAll: boolean;
  readonly allowedWorkspaces: readonly string[];
  readonly allowedProjects: readonly string[];
  /** These never can. */
  readonly excludedWorkspaces: readonly string[];
}

export interface PoolSettings extends WorkerScope {
  readonly name: string;
}

/** The workers that were started with its name or with one of its tokens. The API calls it an agent pool. */
export interface Pool extends PoolSettings {
  readonly id: string;
  readonly organization: string;
  readonly workerCount: number;
  readonly createdAt: Date;
}

const workerCount = expressionBuilder<Schema, "workerPools">()
  .selectFrom("workers")
  .select((eb) => eb.fn.countAll<number>().as("count"))
  .whereRef("poolId", "=", "workerPools.id")
  .where("isDead", "=", false)
  .where("seenAt", ">", secondsAgo(silenceSeconds))
  .$asScalar()
  .$notNull()
  .as("workerCount");

export function findPool(store: Store, id: string): Promise<Pool | undefined> {
  return selectPools(store).where("id", "=", id).executeTakeFirst();
}

export function listPools(store: Store, organization: string): Promise<readonly Pool[]> {
  return selectPools(store).where("organization", "=", organization).orderBy("name").execute();
}

export function listAllPools(store: Store): Promise<readonly Pool[]> {
  return selectPools(store).execute();
}

export function createPool(
  store: Store,
  organization: string,
  settings: Changes<PoolSettings> & Pick<PoolSettings, "name">,
): Promise<Pool> {
  const row = { ...settings, id: newId("apool"), organization };
  return store.query
    .insertInto("workerPools")
    .values(row)
    .returningAll()
    .returning(workerCount)
    .executeTakeFirstOrThrow();
}

export function updatePool(store: Store, id: string, changes: Changes<PoolSettings>): Promise<Pool> {
  return store.query
    .updateTable("workerPools")
    .set({ id, ...changes })
    .where("id", "=", id)
    .returningAll()
    .returning(workerCount)
    .executeTakeFirstOrThrow();
}

export async function deletePool(store: Store, { id, name }: Pool): Promise<void> {
  for (const table of ["organizations", "projects", "workspaces"] as const) {
    const user = await store.query
      .selectFrom(table)
      .select("name")
      .where("poolId", "=", id)
      .limit(1)
      .executeTakeFirst();
    if (user)
      throw new RequestError(
        409,
        `The ${table.slice(0, -1)} ${user.name} still uses ${name}. Change its execution mode first.`,
      );
  }
  await store.query.deleteFrom("workerPools").where("id", "=", id).execute();
}

export function allowsWorkspace(
  scope: WorkerScope,
  { id, projectId }: { readonly id: string; readonly projectId: string },
): boolean {
  if (scope.excludedWorkspaces.includes(id)) return false;
  return scope.allowedWorkspaces.includes(id) || allowsProject(scope, projectId);
}

/** Single workspaces of the project may still be excluded. */
export function allowsProject(scope: WorkerScope, id: string): boolean {
  return scope.allowsAll || scope.allowedProjects.includes(id);
}

function selectPools(store: Store) {
  return store.query.selectFrom("workerPools").selectAll().select(workerCount);
}
