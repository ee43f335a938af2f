import process from "node:process";
import { codeOf, invariant, isRecord, messageOf } from "@landform/diagnostics";
import { keyExchangeOptions } from "@landform/http";
import pg from "pg";
import type { Log } from "../errors.js";
import type { DatabaseUrl } from "./database-url.js";
import { isTransient } from "./transient-errors.js";
import { watchConnection } from "./watch-connection.js";
import { idleTransactionMs } from "./workflows.js";

const connectTimeoutMs = 10_000;
const defaultStatementSeconds = 600;

/** A process ID alone could be that of another session on a promoted standby. */
const sessionId = "pid || ' ' || extract(epoch FROM backend_start)";
const describeSession = `SELECT current_setting('transaction_read_only') = 'on' AS "isReadOnly",
  (SELECT ${sessionId} FROM pg_stat_activity WHERE pid = pg_backend_pid()) AS id`;
const findExecuting = `SELECT FROM pg_stat_activity
  WHERE ${sessionId} = $1 AND state = 'active' AND wait_event_type IS DISTINCT FROM 'Client'`;

/** Makes all connections of a process. Each leads to the host that accepts writes, and breaks if it falls silent. */
export class Connector {
  /** One for each host, in the driver's form. */
  readonly urls: readonly string[];
  #current: number;
  #answeredAt = performance.now();

  private constructor(urls: readonly string[], current: number) {
    this.urls = urls;
    this.#current = current;
  }

  /** Find the strictest TLS that works. The process keeps it, so no later connection is weaker. Throws if there is none. */
  static async open({ choices, warnings, tlsAdvice }: DatabaseUrl, log: Log): Promise<Connector> {
    for (const warning of warnings) log(`Warning: ${warning}`);
    const problems = new Set<string>();
    const failedHosts = new Set<number>();
    let advice = "";
    for (const { urls, weakness } of choices) {
      for (const [host, url] of urls.entries()) {
        if (failedHosts.has(host)) continue;
        try {
          await withConnection(url, writableSession);
          if (weakness !== undefined) log(weaknessWarning(weakness, [...problems]));
          return new Connector(urls, host);
        } catch (error) {
          problems.add(messageOf(error instanceof AggregateError ? error.errors[0] : error));
          if (!mayDependOnTls(error)) failedHosts.add(host);
          else if (tlsAdvice !== undefined) advice = `\n${tlsAdvice}`;
        }
      }
    }
    throw new Error([...problems].join("; ") + advice);
  }

  /** In the driver's form. */
  get url(): string {
    return this.urls[this.#current] ?? "";
  }

  /** The time since any connection last had an answer. */
  get silenceMs(): number {
    return performance.now() - this.#answeredAt;
  }

  createPool(config: pg.PoolConfig, longestStatementSeconds?: number): pg.Pool {
    return new pg.Pool({ ...config, ...this.poolConfig(longestStatementSeconds) }).on("error", ignore);
  }

  /** For a subclass of `pg.Pool`, which must listen for `error`. */
  poolConfig(longestStatementSeconds: number = defaultStatementSeconds): pg.PoolConfig {
    const currentUrl = (): string => this.url;
    const leave = (url: string): void => this.#leave(url);
    // A pool has one URL for life, but constructs each connection with this class.
    class Client extends pg.Client {
      readonly url = currentUrl();
      isPrepared = false;

      constructor(config?: pg.ClientConfig) {
        super({ ...config, connectionString: currentUrl() });
        setKeyExchanges(this);
        // A broken connection fails its next query, and the pool replaces it.
        this.on("error", ignore).on("end", () => this.isPrepared || leave(this.url));
      }
    }
    const onConnect = async (client: pg.ClientBase): Promise<void> => {
      invariant(client instanceof Client, "a pool uses the class that it was given");
      await prepare(client, client.url, longestStatementSeconds);
      client.isPrepared = true;
      client.on("drain", () => (this.#answeredAt = performance.now()));
    };
    return { Client, onConnect, connectionTimeoutMillis: connectTimeoutMs };
  }

  /** Make the next connection try the next host. */
  #leave(failedUrl: string): void {
    if (failedUrl === this.url) this.#current = (this.#current + 1) % this.urls.length;
  }
}

async function prepare(client: pg.Client, url: string, longestStatementSeconds: number): Promise<void> {
  let id: string | undefined;
  const isExecuting = async () => id !== undefined && isSessionExecuting(url, id);
  watchConnection(client, { isExecuting, longestStatementSeconds });
  id = await writableSession(client);
  // Not a parameter of the connection, which PgBouncer would refuse.
  await client.query(`SET idle_in_transaction_session_timeout = ${idleTransactionMs}`);
}

/** Resolves to the session's ID. A pool would keep a connection to a standby for good, so that is an error. */
async function writableSession(client: pg.Client): Promise<string | undefined> {
  const [session] = (await client.query<{ id: string; isReadOnly: boolean }>(describeSession)).rows;
  // DBOS repeats a query after an error with this wording.
  if (session?.isReadOnly) throw new Error("Could not connect to server for writing: it is read-only");
  return session?.id;
}

function isSessionExecuting(url: string, id: string): Promise<boolean> {
  const ask = async (client: pg.Client) => (await client.query(findExecuting, [id])).rowCount === 1;
  return withConnection(url, ask).catch(() => false);
}

async function withConnection<T>(connectionString: string, work: (client: pg.Client) => Promise<T>): Promise<T> {
  const deadlines = { connectionTimeoutMillis: connectTimeoutMs, query_timeout: connectTimeoutMs };
  const client = new pg.Client({ connectionString, ...deadlines }).on("error", ignore);
  setKeyExchanges(client);
  try {
    await client.connect();
    return await work(client);
  } finally {
    client.end().catch(ignore);
  }
}

/** The TLS settings of a URL replace those of the driver's `ssl` option, so ours are added afterwards. */
function setKeyExchanges({ ssl }: { readonly ssl: unknown }): void {
  if (isRecord(ssl)) Object.assign(ssl, keyExchangeOptions(process.env));
}

/** An outage, a missing file or a wrong password is no reason to try weaker TLS. */
function mayDependOnTls(error: unknown): boolean {
  const noRuleInHbaFile = "28000";
  if (error instanceof pg.DatabaseError) return error.code === noRuleInHbaFile;
  if (["ENOENT", "EACCES"].includes(codeOf(error))) return false;
  return !isTransient(error) || messageOf(error).includes("does not support SSL");
}

function weaknessWarning(weakness: string, problems: readonly string[]): string {
  return `Warning: the connection to the database ${weakness}, which its sslmode allows. Verifying failed: ${problems.join("; ")}. Use sslmode=verify-full, and name the CA with sslrootcert.`;
}

function ignore(): void {}
