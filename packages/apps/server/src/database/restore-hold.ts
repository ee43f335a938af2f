import { type Expression, sql } from "kysely";
import type { Transaction } from "./database.js";

// After a restore, any state may lack objects. So each workspace is marked until a person has approved one of its applies.

export const restoreReason =
  "The server's database has been restored from a backup. These changes may have been applied since that backup, and the state would then lack their objects. Check that before you approve. If the objects exist, discard this run and import them.";

const name = "restore hold";

/** A workspace that is created meanwhile is marked too, because a client creates one again that the backup lacks. */
export const hasRestoreHold: Expression<boolean> = sql`EXISTS (SELECT FROM settings WHERE name = ${name})`;

/** Mark all workspaces, and withdraw the approvals of unfinished runs. */
export async function beginRestoreHold(transaction: Transaction): Promise<void> {
  const { query } = transaction;
  await query
    .insertInto("settings")
    .values({ name, value: "" })
    .onConflict((conflict) => conflict.doNothing())
    .execute();
  await setMarks(transaction, true);
  const groups = query.selectFrom("runGroups").select("id").where("kind", "=", "apply").where("endedAt", "is", null);
  await query
    .updateTable("groupMembers")
    .set({ approvedBy: null, approverTokenId: null })
    .where("groupId", "in", groups)
    .execute();
  await query
    .updateTable("runs")
    .set({ holdReason: restoreReason })
    .where("endedAt", "is", null)
    .where("status", "in", ["planned", "planned_and_saved", "confirmed", "apply_queued", "applying"])
    .execute();
  // The entries that came after the backup are lost, so each audit log needs a mark where they are missing.
  await recordEverywhere(transaction, "server", "restore");
}

/** Let all workspaces apply by themselves again, and resolve to the number of those that could not. Waiting runs go on waiting. */
export async function endRestoreHold(transaction: Transaction): Promise<number> {
  await transaction.query.deleteFrom("settings").where("name", "=", name).execute();
  await recordEverywhere(transaction, "command line", "server -end-restore");
  return setMarks(transaction, false);
}

/** Resolves to the number of workspaces whose mark has changed. */
async function setMarks({ query }: Transaction, isRestored: boolean): Promise<number> {
  const { numUpdatedRows } = await query
    .updateTable("workspaces")
    .set({ isRestored })
    .where("isRestored", "<>", isRestored)
    .executeTakeFirstOrThrow();
  await query.updateTable("repositoryLinks").set({ isRestored }).execute();
  return Number(numUpdatedRows);
}

async function recordEverywhere({ query }: Transaction, actor: string, request: string): Promise<void> {
  for (const { name: organization } of await query.selectFrom("organizations").select("name").execute())
    await query
      .insertInto("auditEvents")
      .values({ organization, actor, request, tokenId: "", subject: "", status: 200 })
      .execute();
}
