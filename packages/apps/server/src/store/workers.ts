import type { NotNull } from "kysely";
import type { Store, Transaction } from "../database/database.js";
import { now, secondsAgo } from "../database/expressions.js";
import type { PoolToken } from "./pool-tokens.js";

// All times are the database's, so the workers' clocks do not matter.

/** Where no other worker runs, nobody declares a killed one dead. So a worker counts as running only for this long. */
export const silenceSeconds = 120;

export interface Worker {
  readonly id: string;
  readonly poolId: string | null;
  readonly version: string;
  /** Null if it has the database. */
  readonly tokenId: string | null;
  readonly seenAt: Date;
}

export async function registerWorker(store: Store, worker: Pick<Worker, "id" | "poolId" | "version">): Promise<void> {
  await store.query.insertInto("workers").values(worker).execute();
}

/** Record that a token worker is there. False if its ID belongs to a worker with other credentials. */
export async function recordTokenWorker(
  store: Store,
  { id, version }: Pick<Worker, "id" | "version">,
  { id: tokenId, poolId }: PoolToken,
): Promise<boolean> {
  const recorded = await store.query
    .insertInto("workers")
    .values({ id, version, tokenId, poolId })
    .onConflict((conflict) =>
      conflict.column("id").doUpdateSet({ seenAt: now, isDead: false }).where("workers.tokenId", "=", tokenId),
    )
    .returning("id")
    .executeTakeFirst();
  return recorded !== undefined;
}

export async function removeTokenWorker(store: Store, id: string, token: PoolToken): Promise<void> {
  await store.query.deleteFrom("workers").where("id", "=", id).where("tokenId", "=", token.id).execute();
}

/** Each has a version, which only `declareDead` omits. */
export function runningWorkers(store: Store, poolId: string): Promise<readonly Worker[]> {
  return selectWorkers(store, { isDead: false })
    .select(["poolId", "version", "tokenId", "seenAt"])
    .where("poolId", "=", poolId)
    .where("seenAt", ">", secondsAgo(silenceSeconds))
    .orderBy("id")
    .$narrowType<{ version: NotNull }>()
    .execute();
}

/** False if the worker has been declared dead, which is final. */
export async function renewLease(store: Store, id: string): Promise<boolean> {
  const { numUpdatedRows } = await store.query
    .updateTable("workers")
    .set({ seenAt: now })
    .where("id", "=", id)
    .where("isDead", "=", false)
    .executeTakeFirstOrThrow();
  return numUpdatedRows > 0;
}

/** Takes no lock, which would hold up the worker's renewals for as long as the caller waits for a workspace. */
export async function holdsLease(store: Store, id: string): Promise<boolean> {
  return (await selectWorkers(store, { isDead: false }).where("id", "=", id).executeTakeFirst()) !== undefined;
}

/** Whether a worker without a pool has been seen in the last minute. */
export async function hasSharedWorker(store: Store): Promise<boolean> {
  const shared = selectWorkers(store, { isDead: false }).where("poolId", "is", null);
  return (await shared.where("seenAt", ">", secondsAgo(60)).limit(1).executeTakeFirst()) !== undefined;
}

/** Only those with the database. Each job of a token worker has a lease of its own. */
export async function silentWorkers(store: Store, leaseSeconds: number): Promise<readonly string[]> {
  const silent = selectWorkers(store, { isDead: false })
    .where("tokenId", "is", null)
    .where("seenAt", "<", secondsAgo(leaseSeconds));
  return (await silent.execute()).map(({ id }) => id);
}

/** Whether a worker with the database is silent, or has been declared dead within the last lease. */
export async function hasFailingWorker(store: Store, leaseSeconds: number): Promise<boolean> {
  const leaseStart = secondsAgo(leaseSeconds);
  const failing = store.query
    .selectFrom("workers")
    .select("id")
    .where("tokenId", "is", null)
    .where((eb) =>
      eb.or([
        eb("isDead", "=", false).and("seenAt", "<", leaseStart),
        eb("isDead", "=", true).and("seenAt", ">", leaseStart),
      ]),
    );
  return (await failing.limit(1).executeTakeFirst()) !== undefined;
}

/** Ends the worker's claims. One that is being made at this moment ends when the next job claims that run. */
export async function declareDead(transaction: Transaction, id: string): Promise<void> {
  await transaction.query
    .insertInto("workers")
    .values({ id, isDead: true })
    .onConflict((conflict) => conflict.column("id").doUpdateSet({ isDead: true, seenAt: now }))
    .execute();
  await transaction.query.updateTable("runs").set({ workerId: null }).where("workerId", "=", id).execute();
}

export async function deadWorkers(store: Store): Promise<string[]> {
  return (await selectWorkers(store, { isDead: true }).execute()).map(({ id }) => id);
}

function selectWorkers(store: Store, { isDead }: { readonly isDead: boolean }) {
  return store.query.selectFrom("workers").select("id").where("isDead", "=", isDead);
}
