import { type Expression, expressionBuilder, type SqlBool, sql } from "kysely";
import type { Store } from "../database/database.js";
import { anyOf } from "../database/expressions.js";
import type { RunKind, RunStatus, Schema } from "../database/schema.js";
import { matchesRunSearch, type RunSearch } from "./run-search.js";
import { findRuns, type Run } from "./runs.js";
import { type ListScope, type WorkspaceFilter, workspaceConditions } from "./workspace-list.js";

/** Each list that is not empty must have the run's value. */
export interface RunListFilter {
  readonly workspaces: WorkspaceFilter;
  readonly statuses: readonly RunStatus[];
  readonly kinds: readonly RunKind[];
  readonly search: RunSearch | undefined;
  /** The ID of the last run of the previous page, or empty. */
  readonly before: string;
  /** Of each group, list only the newest run that matches. */
  readonly collapsesGroups: boolean;
}

const eb = expressionBuilder<Schema, "runs">();

const fewWorkspaces = 500;

const finalStatuses: readonly RunStatus[] = ["applied", "planned_and_finished", "discarded", "canceled", "errored"];

/** The runs of all workspaces that the holder may see, newest first. They are never counted. */
export async function listVisibleRuns(
  store: Store,
  scope: ListScope,
  filter: RunListFilter,
  size: number,
): Promise<{ readonly items: readonly Run[]; readonly hasMore: boolean }> {
  const conditions = await workspaceConditions(store, scope, filter.workspaces);
  const visible = store.query
    .selectFrom("workspaces")
    .select("id")
    .where("organization", "=", scope.organization)
    .where(eb.and(conditions));
  // PostgreSQL reads the runs of a few workspaces by their own index only if the statement lists those.
  const few = conditions.length > 0 ? await visible.limit(fewWorkspaces + 1).execute() : undefined;
  const isListed = few !== undefined && few.length <= fewWorkspaces;
  const matches = eb.and([
    isListed ? eb("workspaceId", "=", anyOf(few.map(({ id }) => id))) : eb("workspaceId", "in", visible),
    ...conditionsOf(filter),
  ]);
  const previous = eb
    .selectFrom("runs as previous")
    .select("previous.position")
    .where("previous.id", "=", filter.before);
  // The columns in `matches` have no table's name, so here they are those of `newer`.
  const isNewestOfGroup = sql<SqlBool>`(group_id IS NULL OR NOT EXISTS (
    SELECT FROM runs newer WHERE newer.group_id = runs.group_id AND newer.position > runs.position AND ${matches}))`;
  const rows = await store.query
    .selectFrom("runs")
    .select("id")
    .where(matches)
    .$if(filter.collapsesGroups, (query) => query.where(isNewestOfGroup))
    .$if(filter.before !== "", (query) => query.where("position", "<", previous))
    .orderBy("position", "desc")
    .limit(size + 1)
    .execute();
  const ids = rows.slice(0, size).map(({ id }) => id);
  const runs = new Map((await findRuns(store, ids)).map((run) => [run.id, run]));
  return { items: ids.flatMap((id) => runs.get(id) ?? []), hasMore: rows.length > size };
}

function conditionsOf({ statuses, kinds, search }: RunListFilter): readonly Expression<SqlBool>[] {
  const isUnfinished = statuses.length > 0 && !statuses.some((status) => finalStatuses.includes(status));
  return [
    statuses.length > 0 && eb("status", "=", anyOf(statuses)),
    // The statuses imply this condition, which selects the small index of unfinished runs.
    isUnfinished && eb("endedAt", "is", null),
    kinds.length > 0 && eb("kind", "=", anyOf(kinds)),
    search !== undefined && matchesRunSearch(search),
  ].filter((condition) => condition !== false);
}
