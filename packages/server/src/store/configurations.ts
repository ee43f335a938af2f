import type { Store } from "../database/database.js";
import { columns, insertion, sql } from "../database/sql.js";
import { RequestError } from "../errors.js";
import { newId } from "../ids.js";
import { returned } from "./pages.js";

/** One upload of a workspace's files. The API calls it a configuration version. */
export interface Configuration {
  readonly id: string;
  readonly workspaceId: string;
  /** `archived`: the files have been deleted. */
  readonly status: "pending" | "uploaded" | "archived";
  /** It can be planned, but not applied. */
  readonly isSpeculative: boolean;
  /** The upload starts a run. */
  readonly queuesRun: boolean;
}

const selected = columns<Configuration>("configurations", [
  "id",
  "workspaceId",
  "status",
  "isSpeculative",
  "queuesRun",
]);

export function findConfiguration(store: Store, id: string): Promise<Configuration | undefined> {
  return store.row(sql`SELECT ${selected} FROM configurations WHERE id = ${id}`);
}

export function createConfiguration(
  store: Store,
  settings: Omit<Configuration, "id" | "status">,
): Promise<Configuration> {
  const row = insertion({ id: newId("cv"), ...settings });
  return returned(store, sql`INSERT INTO configurations ${row} RETURNING ${selected}`);
}

/** The files cannot be replaced, because a reviewer may have seen their plan. */
export async function saveArchive(store: Store, { id }: Configuration, archive: Buffer): Promise<Configuration> {
  const saved = await store.row<Configuration>(sql`
    UPDATE configurations SET status = 'uploaded', archive = ${await store.keys.seal(`configuration ${id}`, archive)}
    WHERE id = ${id} AND status = 'pending' RETURNING ${selected}`);
  if (saved === undefined)
    throw new RequestError(409, `${id} has been uploaded already. Create another configuration version.`);
  return saved;
}

export async function readArchive(store: Store, id: string): Promise<Buffer | undefined> {
  const row = await store.row<{ archive: Buffer | null }>(sql`SELECT archive FROM configurations WHERE id = ${id}`);
  return row?.archive ? store.keys.open(`configuration ${id}`, row.archive) : undefined;
}
