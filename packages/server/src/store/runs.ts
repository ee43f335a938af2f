import type { PlanSummary } from "landform";
import { z } from "zod";
import type { Store, Transaction } from "../database/database.js";
import { allOf, assignments, columns, insertion, sql } from "../database/sql.js";
import type { RunOptions } from "../job/protocol.js";
import { limitTo, type Page, type PageRequest, returned } from "./pages.js";
import type { Changes, Workspace } from "./workspaces.js";

/** The names are those of the API. `runs/status.ts` has the transitions. */
export type RunStatus =
  | "pending"
  | "plan_queued"
  | "planning"
  | "planned"
  | "planned_and_saved"
  | "confirmed"
  | "apply_queued"
  | "applying"
  | FinalStatus;

export type FinalStatus = "applied" | "planned_and_finished" | "discarded" | "canceled" | "errored";

export interface Run {
  readonly id: string;
  readonly workspaceId: string;
  readonly configurationId: string;
  /** An `apply` holds the workspace's lock from its plan on, and a `saved` plan from its approval on. The others never do. */
  readonly kind: "apply" | "saved" | "speculative" | "drift";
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
  /** How many jobs have started. */
  readonly attempt: number;
  /** How many jobs have ended without a result since the last that had one. */
  readonly interruptions: number;
  readonly cancellation: "requested" | "forced" | null;
  /** Why the run waits for a person although it was approved. */
  readonly holdReason: string | null;
  readonly hasChanges: boolean;
  /** Null until there is a plan. */
  readonly summary: PlanSummary | null;
  /** The state version that the plan was made from. */
  readonly plannedStateId: string | null;
  readonly hasStartedApply: boolean;
  readonly createdAt: Date;
  readonly endedAt: Date | null;
}

export type NewRun = Pick<
  Run,
  | "id"
  | "workspaceId"
  | "configurationId"
  | "kind"
  | "options"
  | "autoApply"
  | "message"
  | "createdBy"
  | "creatorTokenId"
>;

/** The values of `-var` and the like, as expressions. */
export const runVariables = z.array(z.object({ key: z.string(), value: z.string() })).readonly();
export type RunVariables = z.infer<typeof runVariables>;

const selected = columns<Run>("runs", [
  "id",
  "workspaceId",
  "configurationId",
  "kind",
  "status",
  "options",
  "autoApply",
  "message",
  "createdBy",
  "creatorTokenId",
  "workflowId",
  "workerId",
  "attempt",
  "interruptions",
  "cancellation",
  "holdReason",
  "hasChanges",
  "summary",
  "plannedStateId",
  "hasStartedApply",
  "createdAt",
  "endedAt",
]);

export function findRun(store: Store, id: string | null): Promise<Run | undefined> {
  return store.row(sql`SELECT ${selected} FROM runs WHERE id = ${id}`);
}

export function findRuns(store: Store, ids: readonly string[]): Promise<readonly Run[]> {
  return store.rows(sql`SELECT ${selected} FROM runs WHERE id = ANY (${ids})`);
}

/** Lock the workspace's row first, if the transaction needs it at all. */
export function runForUpdate(transaction: Transaction, id: string): Promise<Run | undefined> {
  return transaction.row(sql`SELECT ${selected} FROM runs WHERE id = ${id} FOR NO KEY UPDATE`);
}

/** Newest first. */
export async function listRuns(store: Store, { id, runCount }: Workspace, page: PageRequest): Promise<Page<Run>> {
  const query = sql`SELECT ${selected} FROM runs WHERE workspace_id = ${id} ORDER BY position DESC ${limitTo(page)}`;
  return { ...page, items: await store.rows<Run>(query), total: runCount };
}

/** Oldest first. */
export function unfinishedRuns(
  store: Store,
  { organization, workspaceId }: { readonly organization: string; readonly workspaceId: string | null },
  statuses: readonly RunStatus[],
): Promise<readonly Run[]> {
  const scope = allOf(sql`organization = ${organization}`, workspaceId !== null && sql`workspace_id = ${workspaceId}`);
  return store.rows(sql`
    SELECT ${selected} FROM runs JOIN workspaces ON workspaces.id = workspace_id
    WHERE ended_at IS NULL AND status = ANY (${statuses}) AND ${scope} ORDER BY position`);
}

export async function insertRun(store: Store, run: NewRun, variables: RunVariables): Promise<Run> {
  const sealed = await store.keys.seal(`variables ${run.id}`, JSON.stringify(variables));
  const row = insertion({ ...run, workflowId: run.id, variables: sealed });
  return returned(store, sql`INSERT INTO runs ${row} RETURNING ${selected}`);
}

export function updateRun(store: Store, { id }: Run, changes: Changes<Run>): Promise<Run> {
  return returned(store, sql`UPDATE runs SET ${assignments(changes)} WHERE id = ${id} RETURNING ${selected}`);
}

export async function readRunVariables(store: Store, id: string): Promise<RunVariables> {
  const { variables } = await returned<{ variables: Buffer }>(store, sql`SELECT variables FROM runs WHERE id = ${id}`);
  return runVariables.parse(JSON.parse((await store.keys.open(`variables ${id}`, variables)).toString()));
}

export async function deleteEndedDriftChecks(store: Store, { id, workspaceId }: Run): Promise<void> {
  await store.rows(sql`
    DELETE FROM runs WHERE workspace_id = ${workspaceId} AND kind = 'drift' AND ended_at IS NOT NULL AND id <> ${id}`);
}
