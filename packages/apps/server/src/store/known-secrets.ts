import type { Store } from "../database/database.js";
import { anyOf } from "../database/expressions.js";
import { newId } from "../ids.js";

// The old secrets of a workspace, for the places that no record of marks covers. A text is kept as long as a stored state
// holds it, or the last run that had it is stored.

export interface Secret {
  readonly text: string;
  /**
   * - `input`: from an input variable, or a sensitive output of another workspace.
   * - `element`: from a collection in such an output, which also has ordinary texts such as a region.
   * - `environment`: from an environment variable that sets no input.
   */
  readonly origin: "input" | "element" | "environment";
}

export interface KnownSecret extends Secret {
  readonly id: string;
  /** The last run that had it. */
  readonly runId: string | null;
  /** A state version that holds it. Deleting that version starts the search again. */
  readonly holdingStateId: string | null;
  /** The newest state version at the last search that found nothing. */
  readonly searchedStateId: string | null;
}

export type SecretLinks = Partial<Pick<KnownSecret, "runId" | "holdingStateId" | "searchedStateId">>;

interface StoredSecret extends Secret {
  readonly version: 1;
}

/** A statement can have only 65,535 parameters. */
const rowsPerInsert = 1000;

/** Processes that add a text at the same time each store it, so the list can have repetitions. */
export async function listSecrets({ query, keys }: Store, workspaceId: string): Promise<readonly KnownSecret[]> {
  const rows = await query
    .selectFrom("knownSecrets")
    .select(["id", "value", "runId", "holdingStateId", "searchedStateId"])
    .where("workspaceId", "=", workspaceId)
    .execute();
  const secrets: KnownSecret[] = [];
  for (const { value, ...row } of rows) {
    const content = await keys.open(placeOf(workspaceId, row.id), value);
    const { text, origin }: StoredSecret = JSON.parse(content.toString());
    secrets.push({ ...row, text, origin });
  }
  return secrets;
}

/** Add those of `secrets` that the workspace lacks, and give all of them the `links`. */
export async function saveSecrets(
  store: Store,
  workspaceId: string,
  secrets: readonly Secret[],
  links: SecretLinks = {},
): Promise<void> {
  if (secrets.length === 0) return;
  const missing = new Map(secrets.map((secret) => [keyOf(secret), secret]));
  const existing = (await listSecrets(store, workspaceId)).filter((secret) => missing.has(keyOf(secret)));
  for (const secret of existing) missing.delete(keyOf(secret));
  if (Object.keys(links).length > 0) await linkSecrets(store, existing, links);
  const rows = await Promise.all(
    [...missing.values()].map(async ({ text, origin }) => {
      const id = newId("secret");
      const stored: StoredSecret = { version: 1, text, origin };
      const value = await store.keys.seal(placeOf(workspaceId, id), JSON.stringify(stored));
      return { id, workspaceId, value, ...columnsOf(store, links) };
    }),
  );
  for (let start = 0; start < rows.length; start += rowsPerInsert)
    await store.query
      .insertInto("knownSecrets")
      .values(rows.slice(start, start + rowsPerInsert))
      .execute();
}

export async function linkSecrets(store: Store, secrets: readonly KnownSecret[], links: SecretLinks): Promise<void> {
  if (secrets.length === 0) return;
  await store.query.updateTable("knownSecrets").set(columnsOf(store, links)).where("id", "=", idsOf(secrets)).execute();
}

export async function deleteSecrets({ query }: Store, secrets: readonly KnownSecret[]): Promise<void> {
  await query.deleteFrom("knownSecrets").where("id", "=", idsOf(secrets)).execute();
}

/** Delete those of `secrets` that have neither a run nor a state version by now. */
export async function deleteUnlinkedSecrets({ query }: Store, secrets: readonly KnownSecret[]): Promise<void> {
  await query
    .deleteFrom("knownSecrets")
    .where("id", "=", idsOf(secrets))
    .where("runId", "is", null)
    .where("holdingStateId", "is", null)
    .execute();
}

export async function workspacesWithUnlinkedSecrets({ query }: Store): Promise<readonly string[]> {
  const rows = await query
    .selectFrom("knownSecrets")
    .select("workspaceId")
    .distinct()
    .where("runId", "is", null)
    .where("holdingStateId", "is", null)
    .execute();
  return rows.map(({ workspaceId }) => workspaceId);
}

export function keyOf({ origin, text }: Secret): string {
  return `${origin} ${text}`;
}

/** A link to a run or a state version that has been deleted meanwhile becomes null. */
function columnsOf({ query }: Store, { runId, holdingStateId, searchedStateId }: SecretLinks) {
  const ifStored = (table: "runs" | "stateVersions", id: string) =>
    query.selectFrom(table).select("id").where("id", "=", id).forKeyShare();
  return {
    ...(runId && { runId: ifStored("runs", runId) }),
    ...(holdingStateId && { holdingStateId: ifStored("stateVersions", holdingStateId) }),
    ...(searchedStateId !== undefined && { searchedStateId }),
  };
}

function idsOf(secrets: readonly KnownSecret[]) {
  return anyOf(secrets.map(({ id }) => id));
}

function placeOf(workspaceId: string, id: string): string {
  return `secret ${workspaceId} ${id}`;
}
