import type { Store } from "../database/database.js";
import { anyOf } from "../database/expressions.js";

// The side objects in which the library journals an apply (docs/guides/recovery.md). They outlive the worker that wrote them.
// The marks of the state's secrets are one too.

export async function listJournal(store: Store, workspaceId: string): Promise<readonly string[]> {
  const rows = await store.query
    .selectFrom("journalEntries")
    .select("name")
    .where("workspaceId", "=", workspaceId)
    .execute();
  return rows.map(({ name }) => name);
}

export async function readJournalEntry(store: Store, workspaceId: string, name: string): Promise<Buffer | undefined> {
  const row = await store.query
    .selectFrom("journalEntries")
    .select("content")
    .where("workspaceId", "=", workspaceId)
    .where("name", "=", name)
    .executeTakeFirst();
  return row && store.keys.open(`journal ${workspaceId} ${name}`, row.content);
}

export async function writeJournalEntry(
  store: Store,
  workspaceId: string,
  name: string,
  content: Buffer,
): Promise<void> {
  const sealed = await store.keys.seal(`journal ${workspaceId} ${name}`, content);
  await store.query
    .insertInto("journalEntries")
    .values({ workspaceId, name, content: sealed })
    .onConflict((conflict) =>
      conflict.columns(["workspaceId", "name"]).doUpdateSet((eb) => ({ content: eb.ref("excluded.content") })),
    )
    .execute();
}

export async function deleteJournalEntry(store: Store, workspaceId: string, name: string): Promise<void> {
  await store.query
    .deleteFrom("journalEntries")
    .where("workspaceId", "=", workspaceId)
    .where("name", "=", name)
    .execute();
}

/** The entry of this name in each of the workspaces that has one, by their IDs. */
export async function readJournalEntries(
  store: Store,
  workspaceIds: readonly string[],
  name: string,
): Promise<ReadonlyMap<string, Buffer>> {
  const rows = await store.query
    .selectFrom("journalEntries")
    .select(["workspaceId", "content"])
    .where("workspaceId", "=", anyOf(workspaceIds))
    .where("name", "=", name)
    .execute();
  const opened = rows.map(
    async ({ workspaceId, content }) =>
      [workspaceId, await store.keys.open(`journal ${workspaceId} ${name}`, content)] as const,
  );
  return new Map(await Promise.all(opened));
}

/** The other entries are no part of a journal. */
export function isBatchName(name: string): boolean {
  return name.startsWith("journal-");
}

/** The journals of the workspace's applies, by the names of their entries. */
export async function readBatches(store: Store, workspaceId: string): Promise<ReadonlyMap<string, Buffer>> {
  const rows = await store.query
    .selectFrom("journalEntries")
    .select(["name", "content"])
    .where("workspaceId", "=", workspaceId)
    .where("name", "like", "journal-%")
    .orderBy("name")
    .execute();
  const batches = new Map<string, Buffer>();
  for (const { name, content } of rows)
    batches.set(name, await store.keys.open(`journal ${workspaceId} ${name}`, content));
  return batches;
}
