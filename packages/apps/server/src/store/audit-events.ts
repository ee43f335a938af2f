import { type Expression, expressionBuilder, type SqlBool, sql } from "kysely";
import type { Store } from "../database/database.js";
import { contains } from "../database/expressions.js";
import type { Schema, SettingChanges } from "../database/schema.js";
import { limitTo, type PageRequest } from "./pages.js";

/** One request to change something, one apply without an approval, or one repository that a run has fetched. */
export interface AuditEvent {
  readonly id: number;
  /** Null for the whole server, and after the organization has been deleted. */
  readonly organization: string | null;
  readonly actor: string;
  readonly tokenId: string;
  /** The method and the path. */
  readonly request: string;
  /** The names and IDs of the objects concerned, separated by spaces. */
  readonly subject: string;
  /** The names of the attributes and relationships in the request. */
  readonly members: readonly string[];
  /** Of the settings that are not secret. For a new object, each old value is null. */
  readonly changes: SettingChanges;
  /** Null if the server ended before it had answered, so that the change may or may not have been made. */
  readonly status: number | null;
  readonly createdAt: Date;
}

/** Called before the change, so that none can be made without its entry. Resolves to the entry's ID. */
export async function beginAuditEvent(
  store: Store,
  event: Pick<AuditEvent, "organization" | "actor" | "tokenId" | "request" | "subject">,
): Promise<number> {
  return (await store.query.insertInto("auditEvents").values(event).returning("id").executeTakeFirstOrThrow()).id;
}

export async function endAuditEvent(
  store: Store,
  id: number,
  result: Pick<AuditEvent, "status" | "subject" | "members" | "changes"> & { readonly organization?: string },
): Promise<void> {
  await store.query.updateTable("auditEvents").set(result).where("id", "=", id).execute();
}

/** For a change that is not a request. */
export async function recordAuditEvent(
  store: Store,
  event: Omit<AuditEvent, "id" | "status" | "changes" | "createdAt">,
): Promise<void> {
  await store.query
    .insertInto("auditEvents")
    .values({ ...event, status: 200 })
    .execute();
}

/** An apply that no person has approved: that of a merge, a tag or a run trigger. */
export function recordAutomaticApply(
  store: Store,
  run: { readonly id: string; readonly createdBy: string },
  { organization, name }: { readonly organization: string; readonly name: string },
): Promise<void> {
  const event = { actor: run.createdBy, tokenId: "", request: `apply ${run.id}`, subject: `${name} ${run.id}` };
  return recordAuditEvent(store, { ...event, organization, members: [] });
}

/** A repository that the server has read for a run, or has refused to. Repeating the call adds no second entry. */
export async function recordFetch(
  store: Store,
  { runId, workspace }: { readonly runId: string; readonly workspace: { organization: string; name: string } },
  repository: string,
  outcome: "fetched" | "refused",
): Promise<void> {
  await store.query
    .insertInto("auditEvents")
    .values({
      organization: workspace.organization,
      actor: runId,
      tokenId: "",
      request: `fetch ${repository.toLowerCase()}`,
      subject: `${workspace.name} ${repository}`,
      status: outcome === "fetched" ? 200 : 403,
    })
    .onConflict((conflict) => conflict.doNothing())
    .execute();
}

export interface AuditFilter {
  /** The subject or the request must contain one of these. */
  readonly parts?: readonly string[];
  /** What these tokens have done matches `parts` too. */
  readonly tokenIds?: readonly string[];
  /** A part of the actor's name, or the ID of their token. */
  readonly actorPart?: string;
  /** A regular expression. */
  readonly requestPattern?: string | undefined;
  readonly isDone?: boolean | undefined;
  readonly from?: Date | undefined;
  /** The first moment that is left out. */
  readonly until?: Date | undefined;
  /** The ID of the last entry of the previous page. */
  readonly before?: number | undefined;
}

/** Newest first. The log is never counted, so `hasMore` says whether another page follows. */
export async function listAuditEvents(
  store: Store,
  organization: string | undefined,
  page: PageRequest,
  filter: AuditFilter = {},
): Promise<{ readonly items: readonly AuditEvent[]; readonly hasMore: boolean }> {
  const all = store.query
    .selectFrom("auditEvents")
    .selectAll()
    .where(eb.and(conditionsOf(filter)))
    .orderBy("id", "desc");
  const source = organization === undefined ? all : all.where("organization", "=", organization);
  const rows = await limitTo(source, page)
    .limit(page.size + 1)
    .execute();
  return { items: rows.slice(0, page.size), hasMore: rows.length > page.size };
}

const eb = expressionBuilder<Schema, "auditEvents">();

function conditionsOf(filter: AuditFilter): readonly Expression<SqlBool>[] {
  const { parts = [], tokenIds = [], actorPart = "", requestPattern, isDone, from, until, before } = filter;
  return [
    parts.length > 0 &&
      eb.or([
        ...parts.flatMap((part) => [contains(eb.ref("subject"), part), contains(eb.ref("request"), part)]),
        ...tokenIds.map((id) => eb("tokenId", "=", id)),
      ]),
    actorPart !== "" && eb.or([contains(eb.ref("actor"), actorPart), eb("tokenId", "=", actorPart)]),
    requestPattern !== undefined && eb("request", "~", requestPattern),
    isDone !== undefined && sql<SqlBool>`coalesce(status < 400, false) = ${isDone}`,
    from !== undefined && eb("createdAt", ">=", from),
    until !== undefined && eb("createdAt", "<", until),
    before !== undefined && eb("id", "<", before),
  ].filter((condition) => condition !== false);
}
