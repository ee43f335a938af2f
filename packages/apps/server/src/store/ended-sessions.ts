import type { Store } from "../database/database.js";
import { secondsAgo } from "../database/expressions.js";

/**
 * Record that a browser's session has ended, and delete the records that are older than `keptSeconds`. False if it had ended
 * already.
 */
export async function recordEndedSession({ query }: Store, id: string, keptSeconds: number): Promise<boolean> {
  await query.deleteFrom("endedSessions").where("endedAt", "<", secondsAgo(keptSeconds)).execute();
  const added = await query
    .insertInto("endedSessions")
    .values({ id })
    .onConflict((conflict) => conflict.doNothing())
    .returning("id")
    .executeTakeFirst();
  return added !== undefined;
}

export async function hasSessionEnded({ query }: Store, id: string): Promise<boolean> {
  return (await query.selectFrom("endedSessions").select("id").where("id", "=", id).executeTakeFirst()) !== undefined;
}
