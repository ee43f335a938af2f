import { createHash } from "node:crypto";
import type { Store } from "../database/database.js";
import { columns, insertion, sql } from "../database/sql.js";
import type { Keyring } from "../security/keyring.js";
import { countRows, limitTo, type Page, type PageRequest, returned } from "./pages.js";
import { inspectState } from "./state-file.js";

export interface StateVersion {
  readonly id: string;
  readonly workspaceId: string;
  readonly runId: string | null;
  readonly serial: number;
  readonly lineage: string;
  readonly md5: string;
  /** It may replace a state of another lineage or with a higher serial. */
  readonly isForced: boolean;
  /** 0 until the content has been uploaded. */
  readonly size: number;
  readonly resourceCount: number;
  readonly restoredFrom: string | null;
  readonly createdBy: string;
  readonly createdAt: Date;
}

/** A state that is ready to be stored. */
export interface SealedState
  extends Pick<StateVersion, "id" | "serial" | "lineage" | "md5" | "size" | "resourceCount"> {
  readonly content: Buffer;
}

/** Who stores a version, and why. */
export type StateOrigin = Pick<StateVersion, "workspaceId" | "createdBy"> &
  Partial<Pick<StateVersion, "runId" | "isForced" | "restoredFrom">>;

const selected = columns<StateVersion>("state_versions", [
  "id",
  "workspaceId",
  "runId",
  "serial",
  "lineage",
  "md5",
  "isForced",
  "size",
  "resourceCount",
  "restoredFrom",
  "createdBy",
  "createdAt",
]);

export function findStateVersion(store: Store, id: string | null): Promise<StateVersion | undefined> {
  return store.row(sql`SELECT ${selected} FROM state_versions WHERE id = ${id}`);
}

/** Newest first. */
export async function listStateVersions(
  store: Store,
  workspaceId: string,
  page: PageRequest,
): Promise<Page<StateVersion>> {
  const source = sql`state_versions WHERE workspace_id = ${workspaceId} AND content IS NOT NULL`;
  const items = await store.rows<StateVersion>(
    sql`SELECT ${selected} FROM ${source} ORDER BY created_at DESC ${limitTo(page)}`,
  );
  return { ...page, items, total: await countRows(store, source) };
}

export async function readState(store: Store, id: string | null): Promise<Buffer | undefined> {
  const row = await store.row<{ content: Buffer | null }>(sql`SELECT content FROM state_versions WHERE id = ${id}`);
  return row?.content ? store.keys.open(`state ${id}`, row.content) : undefined;
}

export async function sealState(keys: Keyring, id: string, content: Buffer): Promise<SealedState> {
  const { serial, lineage, resourceCount } = inspectState(content);
  const md5 = createHash("md5").update(content).digest("hex");
  return {
    id,
    serial,
    lineage,
    md5,
    size: content.length,
    resourceCount,
    content: await keys.seal(`state ${id}`, content),
  };
}

/** Create a version, or add the content to one that was announced without it. */
export function saveStateVersion(
  store: Store,
  version: StateOrigin & (SealedState | Pick<SealedState, "id" | "serial" | "lineage" | "md5">),
): Promise<StateVersion> {
  return returned(
    store,
    sql`INSERT INTO state_versions ${insertion(version)}
      ON CONFLICT (id) DO UPDATE SET (content, lineage, size, resource_count, created_at) =
        (excluded.content, excluded.lineage, excluded.size, excluded.resource_count, excluded.created_at)
      RETURNING ${selected}`,
  );
}
