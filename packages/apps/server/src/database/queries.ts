import { invariant } from "@landform/diagnostics";
import { CamelCasePlugin, Kysely, PostgresDialect, type PostgresQueryResult, type QueryCreator } from "kysely";
import type { Pool, PoolClient, QueryResult } from "pg";
import type { Schema } from "./schema.js";

/** Kysely's builders, without its transactions: `Database` runs those, because DBOS must enqueue on the same client. */
export type Queries = QueryCreator<Schema>;

/** The keys inside JSON columns are users' data, such as the names of tags. */
const camelCase = new CamelCasePlugin({ maintainNestedObjectKeys: true });

/** Build queries that run on `connection`, which the caller releases or ends. */
export function connectQueries(connection: Pool | PoolClient): Queries {
  return buildQueries((text, values) => connection.query(text, values));
}

/** Build queries that `execute` runs. They cannot stream. */
export function buildQueries(execute: (text: string, values: unknown[]) => Promise<QueryResult>): Queries {
  function query<Row>(text: string, values: readonly unknown[]): Promise<PostgresQueryResult<Row>>;
  function query(cursor: object): never;
  function query(text: string | object, values: readonly unknown[] = []): Promise<unknown> {
    invariant(typeof text === "string", "no query uses a cursor");
    return execute(text, [...values]);
  }
  const client = { query, release() {} };
  const pool = { connect: async () => client, async end() {}, options: {} };
  return new Kysely<Schema>({ dialect: new PostgresDialect({ pool }), plugins: [camelCase] });
}
