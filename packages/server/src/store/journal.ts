import type { Store } from "../database/database.js";
import { sql } from "../database/sql.js";

// The side objects in which the library journals an apply (docs/recovery.md). They outlive the worker that wrote them.

export async function listJournal(store: Store, workspaceId: string): Promise<readonly string[]> {
  const rows = await store.rows<{ name: string }>(
    sql`SELECT name FROM journal_entries WHERE workspace_id = ${workspaceId}`,
  );
  return rows.map(({ name }) => name);
}

export async function readJournalEntry(store: Store, workspaceId: string, name: string): Promise<Buffer | undefined> {
  const query = sql`SELECT content FROM journal_entries WHERE workspace_id = ${workspaceId} AND name = ${name}`;
  const row = await store.row<{ content: Buffer }>(query);
  return row && store.keys.open(`journal ${workspaceId} ${name}`, row.content);
}

export async function writeJournalEntry(
  store: Store,
  workspaceId: string,
  name: string,
  content: Buffer,
): Promise<void> {
  await store.rows(sql`
    INSERT INTO journal_entries VALUES (${workspaceId}, ${name}, ${await store.keys.seal(`journal ${workspaceId} ${name}`, content)})
    ON CONFLICT (workspace_id, name) DO UPDATE SET content = excluded.content`);
}

export async function deleteJournalEntry(store: Store, workspaceId: string, name: string): Promise<void> {
  await store.rows(sql`DELETE FROM journal_entries WHERE workspace_id = ${workspaceId} AND name = ${name}`);
}
