import type { Store } from "../database/database.js";
import { columns, insertion, sql } from "../database/sql.js";
import type { RunStatus } from "./runs.js";
import type { Token } from "./tokens.js";

/** One entry of a run's history. Entries are never changed. */
export interface RunEvent {
  readonly id: number;
  /** A new status, or something that happened within one. */
  readonly action: RunStatus | "cancel_requested" | "force_cancel_requested" | "interrupted";
  /** The name of the token, if one caused the event. */
  readonly actor: string | null;
  readonly tokenId: string | null;
  readonly comment: string;
  readonly createdAt: Date;
}

/** Who caused an event, and why. */
export interface Cause {
  readonly actor?: Pick<Token, "id" | "name"> | undefined;
  readonly comment?: string | undefined;
}

const selected = columns<RunEvent>("run_events", ["id", "action", "actor", "tokenId", "comment", "createdAt"]);

export async function recordEvent(
  store: Store,
  runId: string,
  action: RunEvent["action"],
  { actor, comment = "" }: Cause,
): Promise<void> {
  await store.rows(
    sql`INSERT INTO run_events ${insertion({ runId, action, actor: actor?.name, tokenId: actor?.id, comment })}`,
  );
}

/** Oldest first. */
export function listEvents(store: Store, runId: string): Promise<readonly RunEvent[]> {
  return store.rows(sql`SELECT ${selected} FROM run_events WHERE run_id = ${runId} ORDER BY id`);
}
