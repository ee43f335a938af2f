import { createHash } from "node:crypto";
import { writerExcerptOf } from "landform/internal";
import type { Store } from "../database/database.js";
import type { Keyring } from "../security/keyring.js";
import { countRows } from "./count-rows.js";
import { limitTo, type Page, type PageRequest } from "./pages.js";
import { locateSecrets } from "./secret-spans.js";
import { inspectState } from "./state-file.js";
import type { StateSummary } from "./state-summary.js";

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
  /** The serial of that version, which may have been deleted since. */
  readonly restoredSerial: number | null;
  /** Its writer has lost no object, so one that has left its address has moved. */
  readonly onlyMoves: boolean;
  /** The action of the API by which a person has settled a notice, and so stored this version. */
  readonly settlement: string | null;
  /** See secret-spans.ts. */
  readonly secretSpans: readonly number[];
  /** As much of the state as shows which tool has written it. A version that is not current may lack it. */
  readonly writerExcerpt: string | null;
  readonly createdBy: string;
  readonly createdAt: Date;
}

/** A state that is ready to be stored. */
export interface SealedState
  extends Pick<StateVersion, "id" | "serial" | "lineage" | "md5" | "size" | "resourceCount" | "secretSpans"> {
  readonly writerExcerpt: string;
  readonly content: Buffer;
  readonly summary: StateSummary;
}

/** Who stores a version, and why. */
export type StateAuthorship = Pick<StateVersion, "workspaceId" | "createdBy"> &
  Partial<Pick<StateVersion, "runId" | "isForced" | "restoredFrom" | "restoredSerial" | "onlyMoves" | "settlement">>;

const selected = [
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
  "restoredSerial",
  "onlyMoves",
  "settlement",
  "secretSpans",
  "writerExcerpt",
  "createdBy",
  "createdAt",
] as const;

export function findStateVersion(store: Store, id: string | null): Promise<StateVersion | undefined> {
  return store.query.selectFrom("stateVersions").select(selected).where("id", "=", id).executeTakeFirst();
}

/** Newest first. */
export async function listStateVersions(
  store: Store,
  workspaceId: string,
  page: PageRequest,
): Promise<Page<StateVersion>> {
  const source = store.query
    .selectFrom("stateVersions")
    .where("workspaceId", "=", workspaceId)
    .where("content", "is not", null);
  const items = await limitTo(source.select(selected).orderBy("createdAt", "desc"), page).execute();
  return { ...page, items, total: await countRows(source) };
}

export async function versionBefore(store: Store, version: StateVersion): Promise<StateVersion | undefined> {
  return (await versionsBefore(store, version, 1))[0];
}

/** Newest first. */
export function versionsBefore(
  store: Store,
  { id, workspaceId }: StateVersion,
  most: number,
): Promise<readonly StateVersion[]> {
  // A `Date` lacks the microseconds.
  const time = store.query.selectFrom("stateVersions").select("createdAt").where("id", "=", id);
  return store.query
    .selectFrom("stateVersions")
    .select(selected)
    .where("workspaceId", "=", workspaceId)
    .where("content", "is not", null)
    .where("createdAt", "<", time)
    .orderBy("createdAt", "desc")
    .limit(most)
    .execute();
}

export async function readState(store: Store, id: string | null): Promise<Buffer | undefined> {
  const row = await store.query.selectFrom("stateVersions").select("content").where("id", "=", id).executeTakeFirst();
  return row?.content ? store.keys.open(`state ${id}`, row.content) : undefined;
}

export async function sealState(
  keys: Keyring,
  id: string,
  content: Buffer,
  secrets: readonly string[] = [],
): Promise<SealedState> {
  const { serial, lineage, resourceCount, summary } = inspectState(content);
  const md5 = createHash("md5").update(content).digest("hex");
  return {
    id,
    serial,
    lineage,
    md5,
    size: content.length,
    resourceCount,
    summary,
    secretSpans: locateSecrets(content, secrets),
    writerExcerpt: writerExcerptOf(content.toString("latin1")),
    content: await keys.seal(`state ${id}`, content),
  };
}

/** Create a version, or add the content to one that was announced without it. */
export function saveStateVersion(
  store: Store,
  version: StateAuthorship & (Omit<SealedState, "summary"> | Pick<SealedState, "id" | "serial" | "lineage" | "md5">),
): Promise<StateVersion> {
  return store.query
    .insertInto("stateVersions")
    .values(version)
    .onConflict((conflict) =>
      conflict.column("id").doUpdateSet((eb) => ({
        content: eb.ref("excluded.content"),
        serial: eb.ref("excluded.serial"),
        lineage: eb.ref("excluded.lineage"),
        size: eb.ref("excluded.size"),
        resourceCount: eb.ref("excluded.resourceCount"),
        writerExcerpt: eb.ref("excluded.writerExcerpt"),
        createdAt: eb.ref("excluded.createdAt"),
      })),
    )
    .returning(selected)
    .executeTakeFirstOrThrow();
}
