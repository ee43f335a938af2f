import { type RawBuilder, sql } from "kysely";
import type { Queries } from "./queries.js";
import { isTransient } from "./transient-errors.js";

// A backup lacks the runs that came after it, so the server would repeat them, and create their objects twice. The
// database therefore stores its own identity, which a restore changes. A snapshot of its disk has the same identity, and is
// left to vcs/notice-forgotten-runs.ts.

export interface Identity {
  readonly current: string;
  /** `failover`: only the timeline differs from the stored identity. `extended`: the stored identity merely lacks parts. */
  readonly change: "none" | "extended" | "failover" | "restore";
  /** By the database's clock. */
  readonly readAt: Date;
}

const name = "database identity";
const timelineSource = "pg_current_wal_lsn()";

/**
 * By where they are read. The first part changes with `pg_restore`, the second with a new cluster, and the third with a
 * failover or a point-in-time recovery.
 */
const identityParts: Readonly<Record<string, RawBuilder<string>>> = {
  pg_database: sql`(SELECT oid || ' ' || 'settings'::regclass::oid FROM pg_database WHERE datname = current_database())`,
  "pg_control_system()": sql`(SELECT system_identifier::text FROM pg_control_system())`,
  [timelineSource]: sql`left(pg_walfile_name(pg_current_wal_lsn()), 8)`,
};

/** `hidden` is the result of `findHiddenParts`. */
export async function readIdentity(query: Queries, hidden: readonly string[]): Promise<Identity> {
  const parts = Object.entries(identityParts).flatMap(([source, part]) => (hidden.includes(source) ? [] : [part]));
  const { current, stored, readAt } = await query
    .selectNoFrom([
      sql<string>`array_to_string(ARRAY[${sql.join(parts)}]::text[], ' ')`.as("current"),
      selectStored(query).as("stored"),
      sql<Date>`now()`.as("readAt"),
    ])
    .executeTakeFirstOrThrow();
  return { current, change: changeBetween(stored, current, !hidden.includes(timelineSource)), readAt };
}

/** Lock the stored identity until the transaction ends. */
export async function lockIdentity(query: Queries): Promise<void> {
  await selectStored(query).forUpdate().execute();
}

export async function storeIdentity(query: Queries, { current: value }: Identity): Promise<void> {
  await query
    .insertInto("settings")
    .values({ name, value })
    .onConflict((conflict) => conflict.column("name").doUpdateSet({ value }))
    .execute();
}

/** The sources of the parts that the database refuses to show, as some hosted services do. */
export async function findHiddenParts(query: Queries): Promise<readonly string[]> {
  const hidden: string[] = [];
  for (const [source, part] of Object.entries(identityParts)) {
    try {
      await query.selectNoFrom(part.as("part")).execute();
    } catch (error) {
      if (isTransient(error)) throw error;
      hidden.push(source);
    }
  }
  return hidden;
}

/** A warning for the log if the database hides a part of its identity. */
export async function restoreDetectionWarning(query: Queries): Promise<string | undefined> {
  const hidden = await findHiddenParts(query);
  if (hidden.length === 0) return undefined;
  return `Warning: The database refuses ${hidden.join(" and ")}, so the server cannot notice every restore or point-in-time recovery. Grant that access, or run "landform server -declare-restore" after each restore, before you start anything.`;
}

function changeBetween(stored: string | null, current: string, hasTimeline: boolean): Identity["change"] {
  if (stored === current) return "none";
  const [before, after] = [stored?.split(" ") ?? [], current.split(" ")];
  if (before.every((word) => after.includes(word))) return "extended";
  return hasTimeline && before.slice(0, -1).join() === after.slice(0, -1).join() ? "failover" : "restore";
}

function selectStored(query: Queries) {
  return query.selectFrom("settings").select("value").where("name", "=", name);
}
