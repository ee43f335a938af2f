import { type AliasableExpression, sql } from "kysely";
import { z } from "zod";
import type { Store, Transaction } from "./database.js";

// After lost writes, any state may lack objects. So each workspace is marked until a person has approved one of its applies.

/** Ending the hold finds its runs by this text. */
export const restoreReason =
  'The server\'s database had a failover or was restored from a backup, and may have lost its latest writes. If these changes were applied in that time, the state lacks their objects. Check that before you approve. If the objects exist, discard this run and import them. An owner can end this hold in the list of workspaces, and an operator with "landform server -end-restore".';

export interface RestoreHold {
  /** When it began, in milliseconds since 1970. */
  readonly time: number;
  /** A sentence for the operator's log. */
  readonly cause: string;
  /** The processes that have yet to confirm that no workspace is lost. Undefined if that cannot be confirmed. */
  readonly awaitedIds?: readonly string[] | undefined;
}

const name = "restore hold";
const storedHold = z.object({
  version: z.literal(1),
  time: z.number(),
  cause: z.string(),
  awaitedIds: z.array(z.string()).optional(),
});

export function hasRestoreHold(organization: string): AliasableExpression<boolean> {
  return sql`EXISTS (SELECT FROM settings, organizations
    WHERE settings.name = ${name} AND organizations.name = ${organization} AND NOT has_ended_hold)`;
}

export async function findRestoreHold({ query }: Store): Promise<RestoreHold | undefined> {
  const row = await query.selectFrom("settings").select("value").where("name", "=", name).executeTakeFirst();
  return row && storedHold.parse(JSON.parse(row.value));
}

/** Whether a new workspace could be a lost one, which a client creates again with an empty state. */
export async function mayLackWorkspaces(store: Store): Promise<boolean> {
  const hold = await findRestoreHold(store);
  return hold !== undefined && hold.awaitedIds?.length !== 0;
}

/** Record that the database has all workspaces that one process has created or renamed. */
export async function confirmWorkspaces(transaction: Transaction, processId: string): Promise<void> {
  await lockHold(transaction);
  const hold = await findRestoreHold(transaction);
  if (hold?.awaitedIds === undefined) return;
  await storeHold(transaction, { ...hold, awaitedIds: hold.awaitedIds.filter((id) => id !== processId) });
}

/** Mark all workspaces, and withdraw the approvals of unfinished runs. `witnesses` are the processes that ran until a failover. */
export async function beginRestoreHold(
  transaction: Transaction,
  cause = "An operator has declared a restore of the database.",
  witnesses?: readonly { readonly id: string }[],
): Promise<void> {
  const { query } = transaction;
  await lockHold(transaction);
  // The witnesses know nothing of what an earlier restore has lost.
  const awaitedIds = (await mayLackWorkspaces(transaction)) ? undefined : witnesses?.map(({ id }) => id);
  await storeHold(transaction, { time: Date.now(), cause, awaitedIds });
  await query.updateTable("organizations").set({ hasEndedHold: false }).where("hasEndedHold", "=", true).execute();
  await query.updateTable("workspaces").set({ isRestored: true }).where("isRestored", "=", false).execute();
  await query.updateTable("repositoryLinks").set({ isRestored: true }).execute();
  const groups = query.selectFrom("runGroups").select("id").where("kind", "=", "apply").where("endedAt", "is", null);
  await query
    .updateTable("groupMembers")
    .set({ approvedBy: null, approverTokenId: null })
    .where("groupId", "in", groups)
    .execute();
  // A run keeps any other reason, which outlasts the hold.
  await query
    .updateTable("runs")
    .set({ holdReason: sql`concat(hold_reason || ${"\n\n"}, ${restoreReason}::text)` })
    .where("endedAt", "is", null)
    .where("status", "in", ["planned", "planned_and_saved", "confirmed", "apply_queued", "applying"])
    .where(sql<boolean>`strpos(coalesce(hold_reason, ''), ${restoreReason}) = 0`)
    .execute();
  // The latest entries may be lost, so each audit log needs a mark where they are missing.
  await recordEverywhere({ query }, "server", "restore");
}

/** Remove the marks in one organization or in all, and resolve to the number of workspaces that had one. */
export async function clearRestoreMarks({ query }: Transaction, organization: string | undefined): Promise<number> {
  await lockHold({ query });
  const all = query.selectFrom("organizations").select("name");
  const chosen = organization === undefined ? all : all.where("name", "=", organization);
  await query.updateTable("organizations").set({ hasEndedHold: true }).where("name", "in", chosen).execute();
  const stillHeld = await all.where("hasEndedHold", "=", false).executeTakeFirst();
  if (stillHeld === undefined) await query.deleteFrom("settings").where("name", "=", name).execute();
  const { numUpdatedRows } = await query
    .updateTable("workspaces")
    .set({ isRestored: false })
    .where("isRestored", "=", true)
    .where("organization", "in", chosen)
    .executeTakeFirstOrThrow();
  const workspaces = query.selectFrom("workspaces").select("id").where("organization", "in", chosen);
  await query
    .updateTable("repositoryLinks")
    .set({ isRestored: false })
    .where("workspaceId", "in", workspaces)
    .execute();
  return Number(numUpdatedRows);
}

/** Add an entry to the audit log of each organization. */
export async function recordEverywhere({ query }: Pick<Store, "query">, actor: string, request: string): Promise<void> {
  for (const { name: organization } of await query.selectFrom("organizations").select("name").execute())
    await query
      .insertInto("auditEvents")
      .values({ organization, actor, request, tokenId: "", subject: "", status: 200 })
      .execute();
}

async function lockHold({ query }: Pick<Store, "query">): Promise<void> {
  await query.selectFrom("settings").select("name").where("name", "=", name).forUpdate().execute();
}

async function storeHold({ query }: Store, hold: RestoreHold): Promise<void> {
  const value = JSON.stringify({ version: 1, ...hold });
  await query
    .insertInto("settings")
    .values({ name, value })
    .onConflict((conflict) => conflict.column("name").doUpdateSet({ value }))
    .execute();
}
