import type { Store } from "../database/database.js";
import { type Sql, sql } from "../database/sql.js";

/** `number` starts at 1. */
export interface PageRequest {
  readonly number: number;
  readonly size: number;
}

export interface Page<Item> extends PageRequest {
  readonly items: readonly Item[];
  readonly total: number;
}

export function limitTo({ number, size }: PageRequest): Sql {
  return sql`LIMIT ${size} OFFSET ${(number - 1) * size}`;
}

/** `source` is a table with its conditions. */
export async function countRows(store: Store, source: Sql): Promise<number> {
  return (await store.row<{ count: number }>(sql`SELECT count(*) FROM ${source}`))?.count ?? 0;
}

/** For `INSERT ... RETURNING` and `UPDATE ... RETURNING` of a row that exists. */
export async function returned<Row extends object>(store: Store, query: Sql): Promise<Row> {
  const row = await store.row<Row>(query);
  if (row === undefined) throw new Error("a statement returned no row");
  return row;
}
