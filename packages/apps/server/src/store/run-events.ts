import type { Store } from "../database/database.js";
import { anyOf } from "../database/expressions.js";
import type { RunAction } from "../database/schema.js";
import type { Token } from "./tokens.js";

/** One entry of a run's history. Entries are never changed. */
export interface RunEvent {
  readonly id: number;
  readonly runId: string;
  readonly action: RunAction;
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

const selected = ["id", "runId", "action", "actor", "tokenId", "comment", "createdAt"] as const;

export function recordEvent(
  store: Store,
  runId: string,
  action: RunAction,
  { actor, comment = "" }: Cause,
): Promise<RunEvent> {
  return store.query
    .insertInto("runEvents")
    .values({ runId, action, actor: actor?.name, tokenId: actor?.id, comment })
    .returning(selected)
    .executeTakeFirstOrThrow();
}

/** Oldest first. */
export function listEvents(store: Store, ...runIds: readonly string[]): Promise<readonly RunEvent[]> {
  return store.query
    .selectFrom("runEvents")
    .select(selected)
    .where("runId", "=", anyOf(runIds))
    .orderBy("id")
    .execute();
}

/** Whether a job of the run has been continued by another. */
export async function wasInterrupted(store: Store, runId: string): Promise<boolean> {
  return (await listEvents(store, runId)).some(({ action }) => action === "interrupted");
}
