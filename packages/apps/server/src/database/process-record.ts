import { randomUUID } from "node:crypto";
import { setTimeout } from "node:timers/promises";
import { invariant } from "@landform/diagnostics";
import { type Expression, type SqlBool, sql } from "kysely";
import type { PoolClient, QueryResult } from "pg";
import { secondsAgo } from "./expressions.js";
import type { Queries } from "./queries.js";

/** A process that has been silent for this long, while another was not, counts as stopped. */
const silenceSeconds = 30;
const keptSeconds = 30 * 24 * 3600;
const witnessWaitMs = 3000;
const witnessPollMs = 100;

/** The writes that the database has acknowledged. */
interface Counts {
  /** Counted in the process's row of `processes`. */
  readonly confirmations: number;
  /** Counted in its rows of `commit_counters`, by slot. */
  readonly commits: readonly number[];
}

/**
 * This process's row in the table `processes`, and its counters. Each commit raises a counter, and the process remembers the count.
 * A database with a lower count has lost writes. Later commits leave such a count as it is, so they cannot hide the loss.
 *
 * A counter stays locked until a synchronous standby has answered, so each commit in progress has a slot of its own.
 */
export class ProcessRecord {
  readonly id: string = randomUUID();
  readonly #query: Queries;
  readonly #freeSlots: number[];
  #counts: Counts;
  /** A database with a lower count may lack a workspace. */
  #countsAtLastWorkspace: Counts;
  #knownProcessIds: readonly string[] = [];

  /** `query` must not call `commit`. At most `connections` commits may be in progress together. */
  constructor(query: Queries, connections: number) {
    this.#query = query;
    this.#freeSlots = Array.from({ length: connections }, (_, slot) => slot);
    this.#counts = { confirmations: 0, commits: this.#freeSlots.map(() => 0) };
    this.#countsAtLastWorkspace = this.#counts;
  }

  /**
   * Create the row, and wait until a running process has written after it. A failover that loses the row then also loses a
   * write of that process, which reports the loss even if this one has died.
   */
  async register(): Promise<void> {
    await this.#query.deleteFrom("processes").where("seenAt", "<", secondsAgo(keptSeconds)).execute();
    await this.storeCounts(this.#query);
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
    const slot = this.#freeSlots.pop();
    invariant(slot !== undefined, "there is a slot for each connection");
    try {
      const results: QueryResult<{ writes: number }> = await client.query(`
        UPDATE commit_counters SET writes = writes + 1
        WHERE process_id = '${this.id}' AND slot = ${slot} AND writes >= ${this.#counts.commits[slot]}
          AND pg_current_xact_id_if_assigned() IS NOT NULL
        RETURNING writes;
        COMMIT`);
      // The driver returns an array for several statements, which its types omit.
      const row = [results].flat()[0]?.rows[0];
      if (row !== undefined) this.#counts = { ...this.#counts, commits: this.#counts.commits.with(slot, row.writes) };
    } finally {
      this.#freeSlots.push(slot);
    }
  }

  /** Record that this database has all writes of the process, or resolve to false. `seenAt` is when it had its stored identity. */
  async confirm(confirmedIdentity: string, seenAt: Date | undefined): Promise<boolean> {
    const row = await this.#query
      .updateTable("processes")
      .set((eb) => ({ writes: eb("writes", "+", 1), confirmedIdentity, ...(seenAt && { seenAt, isWitness: true }) }))
      .where(this.#hasReached(this.#counts))
      .returning(["writes", sql<string[]>`ARRAY(SELECT id FROM processes)`.as("processIds")])
      .executeTakeFirst();
    if (row === undefined) return false;
    this.#counts = { ...this.#counts, confirmations: row.writes };
    // A failover can lose the row of a new process, and then nobody asks that process about its workspaces.
    if (row.processIds.some((id) => !this.#knownProcessIds.includes(id))) this.noteWorkspace();
    this.#knownProcessIds = row.processIds;
    return true;
  }

  /** Remember that the writes so far may have created or renamed a workspace. */
  noteWorkspace(): void {
    this.#countsAtLastWorkspace = this.#counts;
  }

  /** Whether the lost writes may have created or renamed a workspace. Call this before `storeCounts`. */
  async mayLackWorkspace(query: Queries): Promise<boolean> {
    const complete = query.selectFrom("processes").select("id").where(this.#hasReached(this.#countsAtLastWorkspace));
    return (await complete.executeTakeFirst()) === undefined;
  }

  /** Raise the database's counts to the remembered ones. After a loss, call this in the transaction that has dealt with it. */
  async storeCounts(query: Queries): Promise<void> {
    const { confirmations, commits } = this.#counts;
    await query
      .insertInto("processes")
      .values({ id: this.id, writes: confirmations })
      .onConflict((conflict) => conflict.column("id").doUpdateSet({ writes: confirmations }))
      .execute();
    // A slot that has lost nothing may have counted further commits by now.
    const higher = sql<number>`greatest(commit_counters.writes, excluded.writes)`;
    await query
      .insertInto("commitCounters")
      .values(commits.map((writes, slot) => ({ processId: this.id, slot, writes })))
      .onConflict((conflict) => conflict.columns(["processId", "slot"]).doUpdateSet({ writes: higher }))
      .execute();
  }

  /** After a loss the row stays, and the other processes miss its confirmation. */
  async remove(): Promise<void> {
    await this.#query.deleteFrom("processes").where(this.#hasReached(this.#counts)).execute();
  }

  /** Selects this process's row, unless one of its counts is lower or missing. */
  #hasReached({ confirmations, commits }: Counts): Expression<SqlBool> {
    const completeSlots = sql`SELECT count(*) FROM commit_counters
      WHERE process_id = ${this.id} AND commit_counters.writes >= (${commits}::bigint[])[slot + 1]`;
    return sql`id = ${this.id} AND writes >= ${confirmations} AND (${completeSlots}) = ${commits.length}`;
  }
}

export interface RunningProcess {
  readonly id: string;
  readonly confirmedIdentity: string | null;
}

/** The processes that ran until a failover. Undefined if none did. */
export async function listRunning(query: Queries): Promise<readonly RunningProcess[] | undefined> {
  const processes = await query.selectFrom("processes").selectAll().orderBy("seenAt", "desc").execute();
  const lastWitness = processes.find(({ isWitness }) => isWitness);
  if (lastWitness === undefined) return undefined;
  const stoppedBefore = lastWitness.seenAt.getTime() - silenceSeconds * 1000;
  return processes.filter(({ seenAt }) => seenAt.getTime() >= stoppedBefore);
}
