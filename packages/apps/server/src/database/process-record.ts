import { randomUUID } from "node:crypto";
import { setTimeout } from "node:timers/promises";
import { sql } from "kysely";
import type { PoolClient, QueryResult } from "pg";
import { secondsAgo } from "./expressions.js";
import type { Queries } from "./queries.js";

/** A process that has been silent for this long, while another was not, counts as stopped. */
const silenceSeconds = 30;
const keptSeconds = 30 * 24 * 3600;
const witnessWaitMs = 3000;
const witnessPollMs = 100;

/**
 * This process's row in the table `processes`. Each commit raises the count in that row, and the process remembers the count.
 * A database with a lower count has lost writes. Later commits leave such a count as it is, so they cannot hide the loss.
 */
export class ProcessRecord {
  readonly #id = randomUUID();
  readonly #query: Queries;
  #writes = 0;

  /** `query` must not call `commit`. */
  constructor(query: Queries) {
    this.#query = query;
  }

  /**
   * Create the row, and wait until a running process has written after it. A failover that loses the row then also loses a
   * write of that process, which reports the loss even if this one has died.
   */
  async register(): Promise<void> {
    await this.#query.deleteFrom("processes").where("seenAt", "<", secondsAgo(keptSeconds)).execute();
    await this.#query.insertInto("processes").values({ id: this.#id }).execute();
    const witnesses = this.#query
      .selectFrom("processes")
      .select(sql<Date>`now()`.as("now"))
      .where("isWitness", "=", true);
    const start = await witnesses.where("seenAt", ">", secondsAgo(silenceSeconds)).executeTakeFirst();
    if (start === undefined) return;
    for (let waitedMs = 0; waitedMs < witnessWaitMs; waitedMs += witnessPollMs) {
      await setTimeout(witnessPollMs);
      if (await witnesses.where("seenAt", ">", start.now).executeTakeFirst()) return;
    }
  }

  /** Commit the transaction of `client`, and count it if it has written. One message does both, so the row is locked only briefly. */
  async commit(client: PoolClient): Promise<void> {
    const results: QueryResult<{ writes: number }> = await client.query(`
      UPDATE processes SET writes = writes + 1
      WHERE id = '${this.#id}' AND writes >= ${this.#writes} AND pg_current_xact_id_if_assigned() IS NOT NULL
      RETURNING writes;
      COMMIT`);
    // The driver returns an array for several statements, which its types omit.
    this.#remember([results].flat()[0]?.rows[0]);
  }

  /** Record that this database has all writes of the process, or resolve to false. `seenAt` is when it had its stored identity. */
  async confirm(confirmedIdentity: string, seenAt: Date | undefined): Promise<boolean> {
    const row = await this.#query
      .updateTable("processes")
      .set((eb) => ({ writes: eb("writes", "+", 1), confirmedIdentity, ...(seenAt && { seenAt, isWitness: true }) }))
      .where("id", "=", this.#id)
      .where("writes", ">=", this.#writes)
      .returning("writes")
      .executeTakeFirst();
    this.#remember(row);
    return row !== undefined;
  }

  /** Count on after a loss, in the transaction that has dealt with it. */
  async resume(query: Queries): Promise<void> {
    const writes = this.#writes;
    await query
      .insertInto("processes")
      .values({ id: this.#id, writes })
      .onConflict((conflict) => conflict.column("id").doUpdateSet({ writes }))
      .execute();
  }

  /** After a loss the row stays, and the other processes miss its confirmation. */
  async remove(): Promise<void> {
    await this.#query.deleteFrom("processes").where("id", "=", this.#id).where("writes", ">=", this.#writes).execute();
  }

  #remember(row: { readonly writes: number } | undefined): void {
    this.#writes = Math.max(this.#writes, row?.writes ?? 0);
  }
}

/** How many of the processes that ran until a failover have not confirmed `identity`. Undefined if no process ran. */
export async function countUnconfirmed(query: Queries, identity: string): Promise<number | undefined> {
  const processes = await query.selectFrom("processes").selectAll().orderBy("seenAt", "desc").execute();
  const lastWitness = processes.find(({ isWitness }) => isWitness);
  if (lastWitness === undefined) return undefined;
  const stoppedBefore = lastWitness.seenAt.getTime() - silenceSeconds * 1000;
  const running = processes.filter(({ seenAt }) => seenAt.getTime() >= stoppedBefore);
  return running.filter(({ confirmedIdentity }) => confirmedIdentity !== identity).length;
}
