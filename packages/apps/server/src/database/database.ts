import { setTimeout } from "node:timers/promises";
import type { DBOSClient } from "@dbos-inc/dbos-sdk";
import type { Pool, PoolClient, QueryResult } from "pg";
import type { Log } from "../errors.js";
import type { Keyring } from "../security/keyring.js";
import type { Connector } from "./connector.js";
import { ProcessRecord } from "./process-record.js";
import { buildQueries, connectQueries, type Queries } from "./queries.js";
import { RestoreWatch } from "./restore-watch.js";
import { isTransient } from "./transient-errors.js";
import { activityChannel, application, queueOf, topics, type Workflows } from "./workflows.js";

/** Queries, inside or outside of a transaction, with the keys for the values that are stored encrypted. */
export interface Store {
  readonly keys: Keyring;
  readonly query: Queries;
}

/** Workflows start and receive messages only if the transaction commits. */
export interface Transaction extends Store {
  enqueue<Name extends keyof Workflows>(name: Name, options: EnqueueOptions, ...args: Workflows[Name]): Promise<void>;
  /** Make a run's workflow read the run again. */
  wake(workflowId: string, topic?: keyof typeof topics): Promise<void>;
}

interface EnqueueOptions {
  readonly workflowID?: string;
  /** The transaction must hold a lock that all who enqueue in this partition take. */
  readonly queuePartitionKey?: string;
}

type Pools = Readonly<Record<"main" | "reserved" | "workflows", Pool>>;

type Transact = <T>(work: (client: PoolClient) => Promise<T>) => Promise<T>;

/** Runs in a transaction around its `write`, and throws to refuse that. All queries of `inside` are part of the transaction. */
export type WriteGuard = <T>(inside: Database, write: () => Promise<T>) => Promise<T>;

/** Another way to the connections of `origin`. */
interface View {
  readonly origin: Database;
  readonly select: (text: string, values: unknown[]) => Promise<QueryResult>;
  readonly transact: Transact;
}

const retryDelayMs = 500;

/** The connections of one server or worker. */
export class Database implements Store {
  readonly keys: Keyring;
  readonly query: Queries;
  readonly workflows: DBOSClient;
  /** A connection for a worker's lease, which stays free when all others wait for locks. It opens on first use. */
  readonly reserved: Store;
  readonly connector: Connector;
  readonly restoreWatch: RestoreWatch;
  readonly #pools: Pools;
  readonly #record: ProcessRecord;
  readonly #log: Log;
  readonly #transact: Transact;

  /** Use `openDatabase`. */
  constructor(connector: Connector, pools: Pools, workflows: DBOSClient, keys: Keyring, log: Log, view?: View) {
    this.keys = keys;
    this.#log = log;
    this.#transact = view?.transact ?? ((work) => this.#begin(work));
    const select: View["select"] = view?.select ?? ((text, values) => pools.main.query(text, values));
    // A single write gets a transaction too, so that `ProcessRecord` counts it.
    this.query = buildQueries((text, values) =>
      text.startsWith("select ") ? select(text, values) : this.#transact((client) => client.query(text, values)),
    );
    this.workflows = workflows;
    this.reserved = { keys, query: connectQueries(pools.reserved) };
    this.connector = connector;
    this.#pools = pools;
    this.#record = view ? view.origin.#record : new ProcessRecord(connectQueries(pools.main), pools.main.options.max);
    this.restoreWatch = view?.origin.restoreWatch ?? new RestoreWatch(this, this.#record, log);
  }

  /** The same database, with `guard` in each of its transactions and single writes. */
  guarded(guard: WriteGuard): Database {
    return this.#view(
      (text, values) => this.#pools.main.query(text, values),
      (work) => this.#transact((client) => guard(this.#within(client), () => work(client))),
    );
  }

  transaction<T>(work: (transaction: Transaction) => Promise<T>): Promise<T> {
    return this.#transact((client) => work(this.#transactionOf(client)));
  }

  /** Repeat a transaction until the database is back. A commit's answer can be lost, so `work` must be idempotent. */
  retryTransaction<T>(work: (transaction: Transaction) => Promise<T>): Promise<T> {
    return retryTransient(() => this.transaction(work));
  }

  /** Rejects if the database does not answer. */
  async ping(): Promise<void> {
    await this.#pools.main.query("SELECT 1");
  }

  async close(): Promise<void> {
    await this.restoreWatch.stop();
    await this.workflows.destroy();
    await Promise.all(Object.values(this.#pools).map((pool) => pool.end()));
  }

  /** A connection takes one query at a time, while code that expects a pool starts several. */
  #within(client: PoolClient): Database {
    let last: Promise<unknown> = Promise.resolve();
    const select: View["select"] = (text, values) => {
      const result = last.then(() => client.query(text, values));
      last = result.catch(() => undefined);
      return result;
    };
    return this.#view(select, (work) => work(client));
  }

  #view(select: View["select"], transact: Transact): Database {
    const view = { origin: this, select, transact };
    return new Database(this.connector, this.#pools, this.workflows, this.keys, this.#log, view);
  }

  async #begin<T>(work: (client: PoolClient) => Promise<T>): Promise<T> {
    const client = await this.#pools.main.connect();
    try {
      await client.query("BEGIN");
      const result = await work(client);
      await this.#record.commit(client);
      return result;
    } catch (error) {
      await client.query("ROLLBACK").catch(() => undefined);
      throw error;
    } finally {
      client.release();
    }
  }

  #transactionOf(client: PoolClient): Transaction {
    const query = connectQueries(client);
    return {
      keys: this.keys,
      query,
      enqueue: async (name, options, ...args) => {
        const target = { workflowName: name, queueName: queueOf[name], appVersion: application.version };
        const place = options.queuePartitionKey === undefined ? {} : { priority: await nextQueuePosition(query) };
        await this.workflows.enqueueInTransaction(client, { ...target, ...options, ...place }, ...args);
        await announceActivity({ query });
      },
      wake: async (workflowId, topic = "changed") => {
        await this.workflows.sendInTransaction(client, workflowId, true, topics[topic]);
        await announceActivity({ query });
      },
    };
  }
}

/** Tell idle workers that DBOS has work, or is about to get some. In a transaction, this takes effect with the commit. */
export async function announceActivity({ query }: Pick<Store, "query">): Promise<void> {
  await query.selectNoFrom((eb) => eb.fn("pg_notify", [eb.val(activityChannel), eb.val("")]).as("sent")).execute();
}

/**
 * DBOS orders a partition by the times at which the transactions began. One that commits late would get ahead of a run
 * that already has the workspace's lock, and after a takeover each would wait for the other.
 */
async function nextQueuePosition(query: Queries): Promise<number> {
  const next = query.selectNoFrom((eb) => eb.fn<number>("nextval", [eb.val("queue_positions")]).as("position"));
  return (await next.executeTakeFirstOrThrow()).position;
}

/** Repeat `work` until the database is back, or `mayRetry` refuses. */
export async function retryTransient<T>(
  work: () => Promise<T>,
  mayRetry: (error: unknown) => boolean = () => true,
): Promise<T> {
  for (;;) {
    try {
      return await work();
    } catch (error) {
      if (!isTransient(error) || !mayRetry(error)) throw error;
      await setTimeout(retryDelayMs);
    }
  }
}

export { isTransient };
