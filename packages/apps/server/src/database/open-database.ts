import { once } from "node:events";
import process from "node:process";
import { DBOS, DBOSClient } from "@dbos-inc/dbos-sdk";
import { messageOf } from "@landform/diagnostics";
import pg from "pg";
import { backfill } from "../backfill/backfill.js";
import { type Log, SetupError } from "../errors.js";
import { Keyring } from "../security/keyring.js";
import { Connector } from "./connector.js";
import { Database, type Store } from "./database.js";
import { parseDatabaseUrl } from "./database-url.js";
import { migrations } from "./migrations.js";
import { connectQueries } from "./queries.js";
import { application, dbosLogger } from "./workflows.js";

export interface DatabaseSettings {
  /** `postgres://USER:PASSWORD@HOST/DATABASE` */
  readonly url: string;
  /** The text of a `Keyring`. */
  readonly keys: string;
}

const migrationLock = 0x6c616e64;
const longestMigrationSeconds = 24 * 3600;

/**
 * Connect, bring the schema and the rows up to date, and check the keys. Throws a `SetupError` if any of that fails.
 * DBOS reports its own migrations to the global `console`.
 */
export async function openDatabase({ url, keys: keyText }: DatabaseSettings, log: Log): Promise<Database> {
  const keys = new Keyring(keyText);
  // The driver reads the process's other PG variables by itself.
  const address = parseDatabaseUrl(url, process.env);
  const explain = (error: unknown): never => {
    if (error instanceof SetupError) throw error;
    throw new SetupError("Failed to open the database", `${address.name} cannot be used: ${messageOf(error)}`);
  };
  const connector = await Connector.open(address, log).catch(explain);
  const pools = {
    main: createPool(connector, keys, 10),
    reserved: createPool(connector, keys, 1),
    workflows: connector.createPool({ max: 2 }),
  };
  try {
    await migrate(connector, { keys, query: connectQueries(pools.main) }, log);
    const workflows = await DBOSClient.create({
      systemDatabaseUrl: connector.url,
      systemDatabasePool: pools.workflows,
      applicationName: application.name,
      logger: dbosLogger(log),
    });
    const database = new Database(connector, pools, workflows, keys, log);
    await database.restoreWatch.start();
    return database;
  } catch (error) {
    await Promise.all(Object.values(pools).map((pool) => pool.end()));
    return explain(error);
  }
}

/** Each process keeps one connection with this name open, which shows the key that it encrypts with. */
export function applicationName(keyId: string): string {
  return `landform key ${keyId}`;
}

function createPool(connector: Connector, { ids: [keyId = ""] }: Keyring, max: number): pg.Pool {
  const types = new pg.TypeOverrides();
  types.setTypeParser(pg.types.builtins.INT8, Number);
  return connector.createPool({ max, min: 1, types, application_name: applicationName(keyId) });
}

/** Processes that start together take turns. */
async function migrate(connector: Connector, store: Store, log: Log): Promise<void> {
  const client = await connector.createPool({ max: 1 }, longestMigrationSeconds).connect();
  // A migration reports with RAISE WARNING, whose code this is.
  client.on("notice", ({ code, message = "" }) => {
    if (code === "01000") log(message);
  });
  try {
    await lockForMigration(client);
    await client.query("CREATE TABLE IF NOT EXISTS schema_migrations (version integer PRIMARY KEY)");
    const applied = (await client.query("SELECT version FROM schema_migrations")).rows.length;
    if (applied > migrations.length) {
      const detail = `The database has schema version ${applied}, and this landform knows only ${migrations.length}. Upgrade landform, or restore a backup from before the upgrade.`;
      throw new SetupError("The database is from a newer release", detail);
    }
    for (const [index, statements] of migrations.entries())
      if (index >= applied)
        await client.query(`BEGIN; ${statements}; INSERT INTO schema_migrations VALUES (${index + 1}); COMMIT`);
    // DBOS uses a connection of its own, which nothing watches. A failover silences ours too.
    const broken = once(client, "error").then(([error]) => Promise.reject(error));
    await Promise.race([DBOS.migrate(connector.url), broken]);
    // With a key missing, the backfill would take intact values for damaged ones.
    await checkKeys(store);
    await backfill(store, log);
  } finally {
    // Closing the connection releases the lock, and rolls back a failed migration.
    client.release(true);
  }
}

/** Polls, because DBOS creates indexes concurrently, which would wait for a statement that waits for this lock. */
async function lockForMigration(client: pg.PoolClient): Promise<void> {
  while ((await client.query("SELECT WHERE pg_try_advisory_lock($1)", [migrationLock])).rowCount === 0)
    await client.query("SELECT pg_sleep(0.1)");
}

/** Data may be encrypted with any key that has been the first one. */
async function checkKeys({ query, keys: { ids } }: Store): Promise<void> {
  const used = await query.selectFrom("usedKeys").select("id").execute();
  if (used.some(({ id }) => !ids.includes(id))) {
    const detail =
      "The database has been used with a key that LANDFORM_SERVER_KEYS lacks. List the new key first, and all earlier ones after it.";
    throw new SetupError("A server key is missing", detail);
  }
  const current = ids.slice(0, 1).map((id) => ({ id }));
  await query
    .insertInto("usedKeys")
    .values(current)
    .onConflict((conflict) => conflict.doNothing())
    .execute();
}
