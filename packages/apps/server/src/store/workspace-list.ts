import { type Expression, expressionBuilder, type RawBuilder, type SqlBool, sql } from "kysely";
import type { Store } from "../database/database.js";
import { anyOf, contains } from "../database/expressions.js";
import type { Schema } from "../database/schema.js";
import { type Holder, may } from "../security/access.js";
import { countRows } from "./count-rows.js";
import { findOrganization } from "./organizations.js";
import { limitTo, type Page, type PageRequest } from "./pages.js";
import { listProjects, type Project } from "./projects.js";
import { hasDrifted, selectWorkspaces, type Workspace } from "./workspaces.js";

export interface WorkspaceFilter {
  readonly namePart?: string | undefined;
  /** `*` stands for any text. */
  readonly namePattern?: string | undefined;
  readonly projectId?: string | undefined;
  /** Each is the name of a tag or the key of a binding. */
  readonly tagNames?: readonly string[];
  readonly excludedTagNames?: readonly string[];
  readonly tagValues?: readonly (readonly [key: string, value: string])[];
  readonly runStatuses?: readonly string[];
  readonly isDrifted?: boolean;
  readonly status?: WorkspaceStatus | undefined;
  /** These workspaces have the status `failed`, whatever their current run is. */
  readonly halfAppliedIds?: readonly string[];
  readonly order?: keyof typeof orders | "status" | undefined;
}

const eb = expressionBuilder<Schema, "workspaces">();

/** The bits of the column `status_flags`. Sorting by it puts the most urgent first. */
const statusFlags = { approval: 64, failed: 32, behind: 16, drifted: 8, checks: 4, running: 2, locked: 1 } as const;

export const workspaceStatuses = ["approval", "failed", "behind", "drifted", "checks", "running", "locked"] as const;
export type WorkspaceStatus = (typeof workspaceStatuses)[number];

export function needsAttention(workspace: Workspace): boolean {
  return workspace.statusFlags >= statusFlags.checks;
}

/** The plain column if that suffices, because it has an index. */
function flagsOf({ halfAppliedIds = [] }: WorkspaceFilter): RawBuilder<number> {
  if (halfAppliedIds.length === 0) return sql`status_flags`;
  const isHalfApplied = eb("workspaces.id", "=", anyOf(halfAppliedIds));
  return sql`(status_flags | CASE WHEN ${isHalfApplied} THEN ${sql.lit(statusFlags.failed)} ELSE 0 END)`;
}

const orders = {
  name: sql`name`,
  "-name": sql`name DESC`,
  "current-run.created-at": sql`run_created_at, name`,
  "-current-run.created-at": sql`run_created_at DESC NULLS LAST, name`,
  project: sql`(SELECT name FROM projects WHERE id = project_id), name`,
  tag: sql`first_tag, name`,
} as const;

/** Those that the API has. */
export const workspaceOrders = ["name", "-name", "current-run.created-at", "-current-run.created-at"] as const;

/** The organization whose workspaces are listed, and the token holder whose permissions limit the list. */
export interface ListScope {
  readonly organization: string;
  readonly holder: Holder;
}

/** The workspaces that `holder` may see. */
export async function listWorkspaces(
  store: Store,
  scope: ListScope,
  filter: WorkspaceFilter,
  page: PageRequest,
): Promise<Page<Workspace>> {
  const { organization } = scope;
  const conditions = await workspaceConditions(store, scope, filter);
  const order = filter.order === "status" ? sql`${flagsOf(filter)} DESC, name` : orders[filter.order ?? "name"];
  const source = store.query
    .selectFrom("workspaces")
    .where("organization", "=", organization)
    .where(eb.and(conditions));
  const projects = store.query
    .selectFrom("projects")
    .select(["id as project", "name as projectName"])
    .where("organization", "=", organization);
  // The index alone can skip the earlier pages, if no other column is asked for. The join reads only the first projects.
  const names =
    filter.order === "project"
      ? limitTo(
          source
            .innerJoin(projects.as("owner"), "owner.project", "projectId")
            .select("name")
            .orderBy(sql`project_name, name`),
          page,
        )
      : limitTo(source.select("name").orderBy(order), page);
  const items = await selectWorkspaces(store)
    .where("organization", "=", organization)
    .where("name", "=", eb.fn.any(sql<string[]>`array ${names}`))
    .orderBy(order)
    .execute();
  if (page.number === 1 && items.length < page.size) return { ...page, items, total: items.length };
  const total =
    conditions.length > 0 ? await countRows(source) : (await findOrganization(store, organization))?.workspaceCount;
  return { ...page, items, total: total ?? 0 };
}

/** A workspace can have several statuses. */
export async function countByStatus(
  store: Store,
  scope: ListScope,
  filter: WorkspaceFilter,
): Promise<ReadonlyMap<WorkspaceStatus, number>> {
  const groups = await store.query
    .selectFrom("workspaces")
    .select([flagsOf(filter).as("flags"), eb.fn.countAll<number>().as("count")])
    .where("organization", "=", scope.organization)
    .where(flagsOf(filter), ">", 0)
    .where(eb.and(await workspaceConditions(store, scope, filter)))
    .groupBy("flags")
    .execute();
  const total = (flag: number): number => groups.reduce((sum, { flags, count }) => sum + (flags & flag ? count : 0), 0);
  return new Map(workspaceStatuses.map((status) => [status, total(statusFlags[status])]));
}

/** Conditions on the table of workspaces: those that `holder` may see, and that pass the filter. */
export async function workspaceConditions(
  store: Store,
  { organization, holder }: ListScope,
  filter: WorkspaceFilter,
): Promise<readonly Expression<SqlBool>[]> {
  return [
    ...visibleTo(holder, organization),
    ...conditionsOf(filter),
    ...(await tagConditions(store, organization, filter)),
  ];
}

/** Conditions on the table of workspaces that agree with `decideAccess`. */
export function visibleTo(holder: Holder, organization: string): readonly Expression<SqlBool>[] {
  const { role, workspaceId, teams, reader } = holder;
  if (workspaceId !== null) return [eb("workspaces.id", "=", workspaceId)];
  if (role === "state") {
    const shared = eb
      .selectFrom("stateReaders")
      .select("workspaceId")
      .where("readerId", "=", reader?.id ?? null);
    const isNeighbour = eb("sharesStateInProject", "=", true).and("projectId", "=", reader?.project ?? null);
    const isOwn = eb("workspaces.id", "=", reader?.id ?? null);
    return [eb.or([eb("sharesState", "=", true), isNeighbour, isOwn, eb("workspaces.id", "in", shared)])];
  }
  if (role !== "member" || may(holder, "see", { organization })) return [];
  const granted = (column: "workspaceId" | "projectId") =>
    sql<string[]>`array ${eb
      .selectFrom("teamAccess")
      .select(`teamAccess.${column}`)
      .where("teamId", "=", anyOf(teams.map(({ id }) => id)))}`;
  return [
    eb("workspaces.id", "=", eb.fn.any(granted("workspaceId"))).or("projectId", "=", eb.fn.any(granted("projectId"))),
  ];
}

function conditionsOf(filter: WorkspaceFilter): readonly Expression<SqlBool>[] {
  const { namePart = "", namePattern = "", projectId = "", runStatuses = [], isDrifted = false } = filter;
  const flag = filter.status && statusFlags[filter.status];
  const likePattern = namePattern.replace(/[\\%_]/g, "\\$&").replaceAll("*", "%");
  return [
    namePart !== "" && eb("nameTrigrams", "@>", eb.fn<string[]>("trigrams", [eb.val(namePart)])),
    namePart !== "" && contains(eb.ref("name"), namePart),
    namePattern !== "" && eb("name", "ilike", likePattern),
    projectId !== "" && eb("projectId", "=", projectId),
    runStatuses.length > 0 && eb("runStatus", "=", anyOf(runStatuses)),
    // The comparison limits the part of the index that is read.
    flag !== undefined && sql<SqlBool>`${flagsOf(filter)} >= ${flag} AND ${flagsOf(filter)} & ${flag} <> 0`,
    isDrifted && hasDrifted,
  ].filter((condition) => condition !== false);
}

/** A workspace has its project's bindings, unless it binds the same key itself. */
async function tagConditions(
  store: Store,
  organization: string,
  { tagNames = [], excludedTagNames = [], tagValues = [] }: WorkspaceFilter,
): Promise<readonly Expression<SqlBool>[]> {
  if (tagNames.length + excludedTagNames.length + tagValues.length === 0) return [];
  const projects = await listProjects(store, organization);
  const inProjects = (test: (project: Project) => boolean): Expression<SqlBool> =>
    eb.or(projects.filter(test).map(({ id }) => eb("projectId", "=", id)));
  const binds = (key: string): Expression<SqlBool> => sql`${eb.ref("tags")} ? ${key}`;
  const has = (key: string): Expression<SqlBool> =>
    eb.or([eb("tagNames", "@>", eb.val([key])), binds(key), inProjects(({ tags }) => Object.hasOwn(tags, key))]);
  const hasValue = ([key, value]: readonly [string, string]): Expression<SqlBool> =>
    eb("tags", "@>", eb.val({ [key]: value })).or(
      eb.and([inProjects(({ tags }) => tags[key] === value), eb.not(binds(key))]),
    );
  return [...tagNames.map(has), ...excludedTagNames.map((key) => eb.not(has(key))), ...tagValues.map(hasValue)];
}
