import { setTimeout as sleep } from "node:timers/promises";
import { Client, type ClientConfig } from "pg";
import { isConnectionProblem, isPgProblem, type PgProblem, problemOf } from "./pg-problem.js";

export type PgRow = Readonly<Record<string, unknown>>;
export type PgValue = string | Buffer | readonly string[];
export type PgResult = readonly PgRow[] | PgProblem;

/** Run a statement. Values are sent as parameters, never as part of its text. */
export type PgQuery = (statement: string, values?: readonly PgValue[]) => Promise<PgResult>;

/** Restores a new session to the state of the one it replaces. */
export type RestoreSession = (query: PgQuery) => Promise<PgProblem | undefined>;

const idleMs = 10_000;
const reconnectDelayMs = 1000;
const retryForMs = 30_000;
const queryTimeoutMs = 60_000;

/**
 * A connection that opens on demand, reopens after a failure, and closes when idle unless it is kept alive. It keeps
 * the process running only while a caller waits for it.
 */
export class PgConnection {
  readonly #configs: readonly ClientConfig[];
  #client: Client | undefined;
  #hasConnected = false;
  #queue: Promise<unknown> = Promise.resolve();
  #timer: NodeJS.Timeout | undefined;
  #restore: RestoreSession | undefined;

  /** `configs` are tried in order. */
  constructor(configs: readonly ClientConfig[]) {
    this.#configs = configs;
  }

  /** The statement must be safe to repeat. */
  query(statement: string, values: readonly PgValue[] = []): Promise<PgResult> {
    return this.inSession((query) => query(statement, values));
  }

  /** Run `work` alone in one session. If the connection breaks, it runs again in a new one. */
  inSession<T>(work: (query: PgQuery) => Promise<T | PgProblem>): Promise<T | PgProblem> {
    return this.#enqueue(async () => {
      const deadline = Date.now() + retryForMs;
      for (let delayMs = 0; ; delayMs = Math.min(delayMs + 250, 2000)) {
        const result = await this.#attempt(work);
        const mayRecover = this.#hasConnected && this.#client === undefined && Date.now() < deadline;
        if (!isPgProblem(result) || !isConnectionProblem(result) || !mayRecover) return result;
        await sleep(delayMs);
      }
    });
  }

  /** Ping the server while idle, and call `restore` in every new session. `undefined` ends that. */
  keepAlive(restore: RestoreSession | undefined): void {
    this.#restore = restore;
  }

  /** End the session, which releases its locks. The next query opens another. */
  close(): void {
    this.#client?.end().catch(() => undefined);
    this.#client = undefined;
  }

  #enqueue<T>(task: () => Promise<T>): Promise<T> {
    const result = this.#queue.then(task);
    this.#queue = result.then(() => this.#wakeIn(this.#client === undefined ? reconnectDelayMs : idleMs));
    return result;
  }

  #wakeIn(delayMs: number): void {
    clearTimeout(this.#timer);
    if (this.#client === undefined && this.#restore === undefined) return;
    const wake = async () => (this.#restore ? this.#attempt((query) => query("SELECT 1")) : this.close());
    this.#timer = setTimeout(() => void this.#enqueue(wake), delayMs).unref();
  }

  async #attempt<T>(work: (query: PgQuery) => Promise<T | PgProblem>): Promise<T | PgProblem> {
    const isNew = this.#client === undefined;
    const client = this.#client ?? (await this.#connect());
    if (isPgProblem(client)) return client;
    const query: PgQuery = (statement, values = []) =>
      client.query<PgRow>(statement, [...values]).then(({ rows }) => rows, problemOf);
    keepRunningFor(client, true);
    const unrestored = isNew ? await this.#restore?.(query) : undefined;
    const result = unrestored ?? (await work(query));
    keepRunningFor(client, false);
    if (unrestored !== undefined || (isPgProblem(result) && isConnectionProblem(result))) this.close();
    return result;
  }

  async #connect(): Promise<Client | PgProblem> {
    const failures: unknown[] = [];
    for (const config of this.#configs) {
      try {
        return await this.#connectWith(config);
      } catch (error) {
        failures.push(error);
      }
    }
    return problemOf(failures.at(-1));
  }

  async #connectWith(config: ClientConfig): Promise<Client> {
    const liveness = { keepAlive: true, keepAliveInitialDelayMillis: idleMs, query_timeout: queryTimeoutMs };
    const client = new Client({ ...config, ...liveness });
    client.on("error", () => {
      if (this.#client !== client) return;
      this.close();
      this.#wakeIn(reconnectDelayMs);
    });
    await client.connect().catch((error: unknown) => {
      client.connection.stream.destroy();
      throw error;
    });
    this.#client = client;
    this.#hasConnected = true;
    return client;
  }
}

/** The library has `ref` and `unref`, but its types omit them. */
function keepRunningFor(client: Client, keeps: boolean): void {
  const method: unknown = Reflect.get(client, keeps ? "ref" : "unref");
  if (typeof method === "function") method.call(client);
}

/** Quote an identifier. */
export function quotedName(name: string): string {
  return `"${name.replaceAll('"', '""')}"`;
}
