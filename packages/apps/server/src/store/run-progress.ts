import { createHash } from "node:crypto";
import { type Expression, sql } from "kysely";
import type { Store, Transaction } from "../database/database.js";
import { anyOf, now } from "../database/expressions.js";
import type { ObjectProgress, ObjectState } from "../job/protocol.js";
import { limitTo, type PageRequest } from "./pages.js";

export interface StoredProgress extends ObjectProgress {
  readonly changedAt: Date;
}

/** The states count the changes, as the log does. `rows` also counts the data sources. */
export type ProgressCounts = Readonly<Record<ObjectState | "rows", number>>;

/** PostgreSQL takes at most 65,535 parameters in one statement. */
const rowsPerStatement = 5000;

/** An earlier attempt has destroyed the old object, so the present one only creates the new object. */
const completesReplacement = sql`run_progress.action = 'delete-then-create' AND excluded.action = 'create'`;

/** Record what an apply is about to change. What an earlier attempt had planned, and this one has not, is done. */
export async function startProgress(
  transaction: Transaction,
  runId: string,
  objects: readonly ObjectProgress[],
): Promise<void> {
  const doneSteps = sql<number>`done_steps + (state = 'running')::integer`;
  // A finished change still counts if this attempt changes the object again, so its row makes way.
  const digest = sql<string>`CASE WHEN state = 'done' AND done_steps > 0 AND action <> 'read' THEN gen_random_uuid()::text ELSE digest END`;
  await transaction.query
    .updateTable("runProgress")
    .set({ state: "done", doneSteps, digest })
    .where("runId", "=", runId)
    .execute();
  await updateProgress(transaction, runId, objects);
}

export async function updateProgress(store: Store, runId: string, objects: readonly ObjectProgress[]): Promise<void> {
  // An address can be too long for an index.
  const rows = objects.map((each) => ({
    ...each,
    runId,
    digest: createHash("sha256").update(each.address).digest("base64"),
  }));
  for (let start = 0; start < rows.length; start += rowsPerStatement)
    await store.query
      .insertInto("runProgress")
      .values(rows.slice(start, start + rowsPerStatement))
      .onConflict((conflict) =>
        conflict.columns(["runId", "digest"]).doUpdateSet((eb) => ({
          action: sql`CASE WHEN ${completesReplacement} THEN run_progress.action ELSE excluded.action END`,
          state: eb.ref("excluded.state"),
          doneSteps: sql`excluded.done_steps + (${completesReplacement})::integer`,
          elapsedMs: eb.ref("excluded.elapsedMs"),
          changedAt: now,
        })),
      )
      .execute();
}

/**
 * A page of the objects of an apply. The failed ones come first, then those in progress, those that wait, and the rest.
 * Once the apply has stopped, the objects that it has not touched come last.
 */
export function listProgress(
  store: Store,
  runId: string,
  hasStopped: boolean,
  page: PageRequest,
): Promise<readonly StoredProgress[]> {
  const isUntouched = sql`state = 'waiting' AND done_steps = 0`;
  const firstIndex = sql`substring(address FROM '^[^[]*[[]([0-9]+)]')::numeric`;
  const objects = store.query
    .selectFrom("runProgress")
    .select(["address", "action", "state", "doneSteps", "elapsedMs", "changedAt"])
    .where("runId", "=", runId)
    .$if(hasStopped, (query) => query.orderBy(isUntouched))
    .orderBy(sql`array_position('{failed,running,waiting,done}', state)`)
    .orderBy("doneSteps", "desc")
    .orderBy(sql`split_part(address, '[', 1)`)
    .orderBy(firstIndex)
    .orderBy("address")
    .orderBy("digest");
  return limitTo(objects, page).execute();
}

/** By the run's ID. A run that has not begun to change objects has no entry. */
export async function countProgress(
  store: Store,
  runIds: readonly string[],
): Promise<ReadonlyMap<string, ProgressCounts>> {
  const groups = await store.query
    .selectFrom("runProgress")
    .select((eb) => [
      "runId",
      "state",
      eb.fn.countAll<number>().as("rows"),
      eb.fn.countAll<number>().filterWhere("action", "<>", "read").as("changes"),
    ])
    .where("runId", "=", anyOf(runIds))
    .groupBy(["runId", "state"])
    .execute();
  const counts = new Map<string, ProgressCounts>();
  for (const { runId, state, rows, changes } of groups) {
    const before = counts.get(runId) ?? { waiting: 0, running: 0, done: 0, failed: 0, rows: 0 };
    counts.set(runId, { ...before, [state]: changes, rows: before.rows + rows });
  }
  return counts;
}

/** An object whose postcondition has failed exists nevertheless. */
const isCreated = sql<boolean>`(action = 'create' AND (state = 'done' OR done_steps >= 1)
  OR action = 'create-then-delete' AND done_steps >= 1 OR action = 'delete-then-create' AND done_steps >= 2)`;
const isDestroyed = sql<boolean>`(action = 'delete' AND state = 'done'
  OR action = 'delete-then-create' AND done_steps >= 1 OR action = 'create-then-delete' AND done_steps >= 2)`;
/** An update that turns out to change nothing is done without a step. */
const isUpdated = sql<boolean>`(action = 'update' AND done_steps >= 1)`;

/** How many objects all attempts of an apply have created, updated and destroyed. */
export function countFinishedSteps(store: Store, runId: string): Promise<Record<"add" | "change" | "destroy", number>> {
  const count = (condition: Expression<boolean>) => sql<number>`count(*) FILTER (WHERE ${condition})`;
  return store.query
    .selectFrom("runProgress")
    .select([count(isCreated).as("add"), count(isUpdated).as("change"), count(isDestroyed).as("destroy")])
    .where("runId", "=", runId)
    .executeTakeFirstOrThrow();
}

/** The addresses of the objects that an apply has destroyed or replaced. */
export async function destroyedAddresses(store: Store, runId: string): Promise<readonly string[]> {
  const rows = await store.query
    .selectFrom("runProgress")
    .select("address")
    .where("runId", "=", runId)
    .where(isDestroyed)
    .orderBy("address")
    .execute();
  return rows.map(({ address }) => address);
}

/** Those of `addresses` that the page of an apply lists. */
export async function listedAddresses(
  store: Store,
  runId: string,
  addresses: readonly string[],
): Promise<ReadonlySet<string>> {
  const rows = await store.query
    .selectFrom("runProgress")
    .select("address")
    .where("runId", "=", runId)
    .where("address", "=", anyOf(addresses))
    .execute();
  return new Set(rows.map(({ address }) => address));
}

/** Whether an apply has got as far as its objects. */
export async function hasProgress({ query }: Store, runId: string): Promise<boolean> {
  const first = query.selectFrom("runProgress").select("runId").where("runId", "=", runId).limit(1);
  return (await first.executeTakeFirst()) !== undefined;
}
