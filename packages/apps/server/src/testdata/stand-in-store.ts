import { isDeepStrictEqual } from "node:util";
import { invariant } from "@landform/diagnostics";
import type { Store, Transaction } from "../database/database.js";
import { buildQueries } from "../database/queries.js";
import { Keyring } from "../security/keyring.js";

type Row = Record<string, unknown>;
type Tables = Readonly<Record<string, readonly Row[]>>;

export const keys = new Keyring("1".repeat(64));

/**
 * A store without PostgreSQL, for rules that only look up a few rows. It runs a `select` or an `update` on the rows of
 * the table after the last `from`, and throws for a condition that it does not know. It evaluates no join, and no
 * subquery but one that ends the statement, so give a row their columns too. An `insert` or a `delete` is only listed.
 */
export function standInStore(tables: Tables): Store & { readonly writes: string[] } {
  const writes: string[] = [];
  const query = buildQueries(async (text, values) => {
    const [, write] = /^((?:insert into|delete from|update) "\w+")/.exec(text) ?? [];
    if (write !== undefined) writes.push(write.replaceAll('"', ""));
    const rows = /^(insert|delete) /.test(text) ? [{}] : execute(tables, text, values);
    return { command: text.startsWith("update") ? "UPDATE" : "SELECT", rowCount: rows.length, rows, oid: 0, fields: [] };
  });
  return { keys, query, writes };
}

/** The same, for code that begins transactions. They are never rolled back, and start no workflows. */
export function standInDatabase(tables: Tables) {
  const store = { ...standInStore(tables), async wake() {}, async enqueue() {} };
  const transaction = <T>(work: (transaction: Transaction) => Promise<T>): Promise<T> => work(store);
  const database = { ...store, transaction, retryTransaction: transaction };
  return { ...database, guarded: () => database };
}

function execute(tables: Tables, statement: string, values: readonly unknown[]): Row[] {
  const text = statement.replace(/ (returning|for no key update)\b(?!.*\) select ).*$/s, "");
  const [, outer, inner = "", selected = ""] = /^(.* = )\((select "(\w+)" from [^()]*)\)$/s.exec(text) ?? [];
  if (outer !== undefined) {
    const found = execute(tables, inner, values)[0]?.[camelCase(selected)];
    return execute(tables, `${outer}$${values.length + 1}`, [...values, found]);
  }
  const [, table = "", rest = ""] = /^(?:update|.* from) "(\w+)"(.*?)(?: order by .*)?$/s.exec(text) ?? [];
  const [changes = "", conditions = ""] = rest.split(" where ");
  const rows = (tables[camelCase(table)] ?? []).filter((row) =>
    conditions.split(" and ").every((condition) => holds(condition, row, values)),
  );
  for (const [, column = "", index] of text.startsWith("update") ? changes.matchAll(/"(\w+)" = \$(\d+)/g) : [])
    for (const row of rows) row[camelCase(column)] = values[Number(index) - 1];
  return rows;
}

function holds(condition: string, row: Row, values: readonly unknown[]): boolean {
  const [, column = "", test = ""] = /^(?:"\w+"\.)?"(\w+)" (.*)$/.exec(condition) ?? [];
  const cell = row[camelCase(column)] ?? null;
  const value = values[Number(/\$(\d+)/.exec(test)?.[1]) - 1];
  switch (test.replace(/\$\d+/, "?")) {
    case "= ?":
      return cell !== null && isDeepStrictEqual(cell, value);
    case "= any(?)":
      return Array.isArray(value) && value.includes(cell);
    case "< ?":
      return Number(cell) < Number(value);
    case "is null":
      return cell === null;
    case "> now()":
      return Number(cell) > Date.now();
    case "< now() - make_interval(secs => ?)":
      return Number(cell) < Date.now() - Number(value) * 1000;
    default:
      invariant(false, `the stand-in store knows the condition ${condition}`);
  }
}

function camelCase(name: string): string {
  return name.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase());
}
