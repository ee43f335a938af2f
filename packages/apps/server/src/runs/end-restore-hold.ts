import type { Transaction } from "../database/database.js";
import { contains } from "../database/expressions.js";
import { clearRestoreMarks, recordEverywhere, restoreReason } from "../database/restore-hold.js";
import { listEvents } from "../store/run-events.js";
import { memberOfRun } from "../store/run-groups.js";
import { RunChange } from "./change-run.js";
import { approveOrWait, interruptionReason } from "./conclude.js";

/**
 * End the hold in one organization, or in all for the command line. The runs that waited only for the hold go on.
 * Resolves to the number of workspaces that were held.
 */
export async function endRestoreHold(transaction: Transaction, organization?: string): Promise<number> {
  const count = await clearRestoreMarks(transaction, organization);
  if (organization === undefined) await recordEverywhere(transaction, "command line", "server -end-restore");
  const held = transaction.query
    .selectFrom("runs")
    .innerJoin("workspaces", "workspaces.id", "runs.workspaceId")
    .select("runs.id")
    .where("endedAt", "is", null)
    .where((eb) => contains(eb.ref("holdReason").$notNull(), restoreReason));
  const chosen = organization === undefined ? held : held.where("workspaces.organization", "=", organization);
  for (const { id } of await chosen.execute()) {
    const change = await RunChange.begin(transaction, id);
    if (change?.run.endedAt === null) await release(change);
  }
  return count;
}

async function release(change: RunChange): Promise<void> {
  const { transaction, run } = change;
  const otherReason = run.holdReason?.replace(restoreReason, "").trim() || null;
  await change.update({ holdReason: otherReason });
  if (otherReason !== null || run.status !== "planned") return;
  // The rest of an interrupted apply has a new plan, which nothing has compared with the approved one.
  if (run.hasStartedApply) return change.update({ holdReason: interruptionReason });
  const events = await listEvents(transaction, run.id);
  const wasStoppedByHold = events.findLast(({ action }) => action === "planned")?.comment === restoreReason;
  if (!wasStoppedByHold) return;
  await change.log("Applies no longer wait because of the database's restore or failover.\n\n");
  const approval = events.findLast(({ action }) => action === "confirmed");
  if (approval === undefined) {
    await approveOrWait(change, await memberOfRun(transaction, run.id));
  } else {
    const actor = { id: approval.tokenId ?? "", name: approval.actor ?? "" };
    await change.moveTo("confirmed", {
      actor,
      comment: "Approved before the database's restore or failover, which no longer holds applies back.",
    });
  }
  await transaction.wake(run.workflowId);
}
