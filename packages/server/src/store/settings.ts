import type { Store } from "../database/database.js";
import { sql } from "../database/sql.js";

/** Servers publish their URL for the workers, which put it into logs and webhooks. */
export async function publishUrl(store: Store, url: string): Promise<void> {
  await store.rows(sql`INSERT INTO settings VALUES ('url', ${url}) ON CONFLICT (name) DO UPDATE SET value = ${url}`);
}

export async function publishedUrl(store: Store): Promise<string> {
  return (await store.row<{ value: string }>(sql`SELECT value FROM settings WHERE name = 'url'`))?.value ?? "";
}
