import { type Expression, expressionBuilder, type SqlBool, sql } from "kysely";
import { z } from "zod";
import type { Store, Transaction } from "../database/database.js";
import { anyOf, contains } from "../database/expressions.js";
import type {
  Cancellation,
  FollowedInputs,
  RunKind,
  RunSource,
  RunStatus,
  RunSummary,
  Schema,
} from "../database/schema.js";
import type { RunOptions } from "../job/protocol.js";
import type { Holder } from "../security/access.js";
import type { Changes } from "./changes.js";
import { countRows } from "./count-rows.js";
import { limitTo, type Page, type PageRequest } from "./pages.js";
import { matchesRunSearch, type RunSearch } from "./run-search.js";
import { visibleTo } from "./workspace-list.js";
import type { Workspace } from "./workspaces.js";

export interface Run {
  readonly id: string;
  readonly workspaceId: string;
  readonly configurationId: string;
  /** Null if the run keeps the configuration and variables that it was created with. */
  readonly follows: FollowedInputs | null;
  /** Its author has asked for auto-apply in the request, whatever the workspace says. */
  readonly isApprovedByAuthor: boolean;
  readonly kind: RunKind;
  readonly source: RunSource;
  readonly status: RunStatus;
  readonly options: RunOptions;
  readonly autoApply: boolean;
  readonly message: string;
  readonly createdBy: string;
  readonly creatorTokenId: string | null;
  /** The only workflow that may advance the run. */
  readonly workflowId: string;
  /** With `attempt`, the only job that may write for the run. */
  readonly workerId: string | null;
  /** The workers of all its jobs, and the names that their pools had then. */
  readonly workerIds: readonly string[];
  readonly poolNames: readonly string[];
  /** How many jobs have started. */
  readonly attempt: number;
  /** How many jobs have ended without a result since the last that had one. */
  readonly interruptions: number;
  readonly cancellation: Cancellation | null;
  /** Why the run waits for a person although it was approved. */
  readonly holdReason: string | null;
  /** Only the rule for unattended applies holds it, so a newer commit or upload cancels it. */
  readonly yieldsToNewer: boolean;
  readonly hasChanges: boolean;
  /** Null until there is a plan. */
  readonly summary: RunSummary | null;
  /** The outputs that the plan changes. A drift check, and a plan of an upload that is in no group, record none. */
  readonly changedOutputs: readonly string[];
  /** The state version that the plan was made from. */
  readonly plannedStateId: string | null;
  readonly hasStartedApply: boolean;
  /** It stays set when a later preview has taken its place in the group. */
  readonly groupId: string | null;
  readonly createdAt: Date;
  readonly endedAt: Date | null;
}

export type NewRun = Pick<
  Run,
  | "id"
  | "workspaceId"
  | "configurationId"
  | "follows"
  | "isApprovedByAuthor"
  | "kind"
  | "source"
  | "options"
  | "autoApply"
  | "message"
  | "createdBy"
  | "creatorTokenId"
>;

/** The values of `-var` and the like, as expressions. */
const runVariables = z.array(z.object({ key: z.string(), value: z.string() })).readonly();
export type RunVariables = z.infer<typeof runVariables>;

const selected = [
  "id",
  "workspaceId",
  "configurationId",
  "follows",
  "isApprovedByAuthor",
  "kind",
  "source",
  "status",
  "options",
  "autoApply",
  "message",
  "createdBy",
  "creatorTokenId",
  "workflowId",
  "workerId",
  "workerIds",
  "poolNames",
  "attempt",
  "interruptions",
  "cancellation",
  "holdReason",
  "yieldsToNewer",
  "hasChanges",
  "summary",
  "changedOutputs",
  "plannedStateId",
  "hasStartedApply",
  "groupId",
  "createdAt",
  "endedAt",
] as const;

export function findRun(store: Store, id: string | null): Promise<Run | undefined> {
  return selectRuns(store).where("id", "=", id).executeTakeFirst();
}

export function findRuns(store: Store, ids: readonly string[]): Promise<readonly Run[]> {
  return selectRuns(store).where("id", "=", anyOf(ids)).execute();
}

/** Those of the runs that have ended, with all their later rounds. `poolId` limits them to the workspaces of a pool. */
export async function endedRunIds({ query }: Store, ids: readonly string[], poolId?: string): Promise<string[]> {
  const hasNoOpenRound = sql<boolean>`NOT EXISTS (SELECT FROM runs AS later
    WHERE later.workspace_id = runs.workspace_id AND later.ended_at IS NULL
      AND later.options -> 'round' ->> 'firstRunId' = runs.id)`;
  const ended = query
    .selectFrom("runs")
    .innerJoin("workspaces", "workspaces.id", "runs.workspaceId")
    .select("runs.id")
    .where("runs.id", "=", anyOf(ids))
    .where("endedAt", "is not", null)
    .where(hasNoOpenRound);
  const found = await (poolId === undefined ? ended : ended.where("workspaces.poolId", "=", poolId)).execute();
  return found.map(({ id }) => id);
}

/** The ID of the pool that each run's workspace has now, by the run's ID. */
export async function poolsOfRuns(store: Store, ids: readonly string[]): Promise<ReadonlyMap<string, string | null>> {
  const rows = await store.query
    .selectFrom("runs")
    .innerJoin("workspaces", "workspaces.id", "workspaceId")
    .select(["runs.id", "poolId"])
    .where("runs.id", "=", anyOf(ids))
    .execute();
  return new Map(rows.map(({ id, poolId }) => [id, poolId]));
}

/** The last run of a configuration, apart from drift checks. */
export function lastRunOfConfiguration(store: Store, id: string): Promise<Run | undefined> {
  return selectRuns(store)
    .where("configurationId", "=", id)
    .where("kind", "<>", "drift")
    .orderBy("position", "desc")
    .limit(1)
    .executeTakeFirst();
}

/** Lock the workspace's row first, if the transaction needs it at all. */
export function runForUpdate(transaction: Transaction, id: string): Promise<Run | undefined> {
  return selectRuns(transaction).where("id", "=", id).forNoKeyUpdate().executeTakeFirst();
}

/** Each list that is not empty must have the run's value. */
export interface RunFilter {
  readonly statuses?: readonly string[];
  readonly sources?: readonly string[];
  readonly operations?: readonly RunOperation[];
  readonly authorPart?: string | undefined;
  readonly search?: RunSearch | undefined;
  /** The start of the ID of its commit. */
  readonly commitStart?: string | undefined;
}

const eb = expressionBuilder<Schema, "runs">();
const hasMode = (mode: RunOptions["mode"]): Expression<SqlBool> => sql`options ->> 'mode' = ${mode}`;
const isOfCommit = (start: string): Expression<SqlBool> =>
  sql`(SELECT starts_with(ingress ->> 'commit', ${start.toLowerCase()}) FROM configurations WHERE id = configuration_id)`;

export const runOperations = [
  "plan_and_apply",
  "plan_only",
  "save_plan",
  "refresh_only",
  "destroy",
  "empty_apply",
] as const;
type RunOperation = (typeof runOperations)[number];

const operationConditions: Readonly<Record<RunOperation, Expression<SqlBool>>> = {
  plan_and_apply: eb("kind", "=", "apply").and(hasMode("normal")),
  plan_only: eb("kind", "in", ["speculative", "drift"]),
  save_plan: eb("kind", "=", "saved"),
  refresh_only: hasMode("refresh-only"),
  destroy: hasMode("destroy"),
  empty_apply: sql`options ->> 'allowsEmptyApply' = 'true'`,
};

/** Newest first. */
export async function listRuns(
  store: Store,
  { id, runCount }: Workspace,
  page: PageRequest,
  { statuses = [], sources = [], operations = [], authorPart = "", search, commitStart = "" }: RunFilter = {},
): Promise<Page<Run>> {
  const conditions = [
    statuses.length > 0 && eb(eb.cast<string>("status", "text"), "=", anyOf(statuses)),
    sources.length > 0 && eb(eb.cast<string>("source", "text"), "=", anyOf(sources)),
    operations.length > 0 && eb.or(operations.map((operation) => operationConditions[operation])),
    authorPart !== "" && contains(eb.ref("createdBy"), authorPart),
    search !== undefined && matchesRunSearch(search),
    commitStart !== "" && isOfCommit(commitStart),
  ].filter((condition) => condition !== false);
  const source = store.query.selectFrom("runs").where("workspaceId", "=", id).where(eb.and(conditions));
  const items = await limitTo(source.select(selected).orderBy("position", "desc"), page).execute();
  return { ...page, items, total: conditions.length > 0 ? await countRows(source) : runCount };
}

/** Those of one workspace, or of all that a token may see in an organization. Oldest first. */
export function unfinishedRuns(
  store: Store,
  place: Pick<Workspace, "id"> | { readonly organization: string; readonly holder: Holder },
  statuses: readonly RunStatus[],
): Promise<readonly Run[]> {
  const runs = selectRuns(store).where("endedAt", "is", null).where("status", "=", anyOf(statuses)).orderBy("position");
  if ("id" in place) return runs.where("workspaceId", "=", place.id).execute();
  const visible = store.query
    .selectFrom("workspaces")
    .select("id")
    .where("organization", "=", place.organization)
    .where((each) => each.and(visibleTo(place.holder, place.organization)));
  return runs.where("workspaceId", "in", visible).execute();
}

/** Those of the workspaces in which a run that applies has not ended. */
export async function workspacesWithRuns(store: Store, workspaceIds: readonly string[]): Promise<readonly string[]> {
  const runs = await store.query
    .selectFrom("runs")
    .select("workspaceId")
    .where("workspaceId", "=", anyOf(workspaceIds))
    .where("endedAt", "is", null)
    .where("kind", "=", "apply")
    .execute();
  return runs.map(({ workspaceId }) => workspaceId);
}

export async function assignRuns(store: Store, groupId: string, runIds: readonly string[]): Promise<void> {
  if (runIds.length > 0)
    await store.query.updateTable("runs").set({ groupId }).where("id", "=", anyOf(runIds)).execute();
}

export async function insertRun(store: Store, run: NewRun, variables: RunVariables): Promise<Run> {
  const sealed = await sealVariables(store, run.id, variables);
  return store.query
    .insertInto("runs")
    .values({ ...run, workflowId: run.id, variables: sealed })
    .returning(selected)
    .executeTakeFirstOrThrow();
}

export function updateRun(store: Store, { id }: Run, changes: Changes<Run>): Promise<Run> {
  return store.query
    .updateTable("runs")
    .set(changes)
    .where("id", "=", id)
    .returning(selected)
    .executeTakeFirstOrThrow();
}

export async function saveRunVariables(store: Store, id: string, variables: RunVariables): Promise<void> {
  const sealed = await sealVariables(store, id, variables);
  await store.query.updateTable("runs").set({ variables: sealed }).where("id", "=", id).execute();
}

export async function readRunVariables(store: Store, id: string): Promise<RunVariables> {
  const { variables } = await store.query
    .selectFrom("runs")
    .select("variables")
    .where("id", "=", id)
    .executeTakeFirstOrThrow();
  return runVariables.parse(JSON.parse((await store.keys.open(`variables ${id}`, variables)).toString()));
}

export async function deleteEndedDriftChecks(store: Store, { id, workspaceId }: Run): Promise<void> {
  await store.query
    .deleteFrom("runs")
    .where("workspaceId", "=", workspaceId)
    .where("kind", "=", "drift")
    .where("endedAt", "is not", null)
    .where("id", "<>", id)
    .execute();
}

function selectRuns(store: Store) {
  return store.query.selectFrom("runs").select(selected);
}

function sealVariables({ keys }: Store, id: string, variables: RunVariables): Promise<Buffer> {
  return keys.seal(`variables ${id}`, JSON.stringify(variables));
}
