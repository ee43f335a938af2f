import type { Store, Transaction } from "../database/database.js";
import { sql } from "../database/sql.js";

// All times are the database's, so the workers' clocks do not matter.

export async function registerWorker(store: Store, id: string): Promise<void> {
  await store.rows(sql`INSERT INTO workers (id) VALUES (${id})`);
}

/** False if the worker has been declared dead, which is final. */
export async function renewLease(store: Store, id: string): Promise<boolean> {
  return (
    (await store.row(sql`UPDATE workers SET seen_at = now() WHERE id = ${id} AND NOT is_dead RETURNING id`)) !==
    undefined
  );
}

/** Takes no lock, which would hold up the worker's renewals for as long as the caller waits for a workspace. */
export async function holdsLease(store: Store, id: string): Promise<boolean> {
  return (await store.row(sql`SELECT id FROM workers WHERE id = ${id} AND NOT is_dead`)) !== undefined;
}

export async function silentWorkers(store: Store, leaseSeconds: number): Promise<readonly string[]> {
  const query = sql`SELECT id FROM workers WHERE NOT is_dead AND seen_at < now() - make_interval(secs => ${leaseSeconds})`;
  return (await store.rows<{ id: string }>(query)).map(({ id }) => id);
}

/** Ends the worker's claims. One that is being made at this moment ends when the next job claims that run. */
export async function declareDead(transaction: Transaction, id: string): Promise<void> {
  await transaction.rows(
    sql`INSERT INTO workers VALUES (${id}, true) ON CONFLICT (id) DO UPDATE SET is_dead = true, seen_at = now()`,
  );
  await transaction.rows(sql`UPDATE runs SET worker_id = NULL WHERE worker_id = ${id}`);
}

export async function deadWorkers(store: Store): Promise<string[]> {
  return (await store.rows<{ id: string }>(sql`SELECT id FROM workers WHERE is_dead`)).map(({ id }) => id);
}
