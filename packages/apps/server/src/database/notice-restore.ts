import { type RawBuilder, sql } from "kysely";
import { type Database, isTransient, type Store } from "./database.js";
import { beginRestoreHold } from "./restore-hold.js";

// A backup lacks the runs that came after it, so the server would repeat them, and create their objects twice. The
// database therefore stores its own identity, which a restore changes. A snapshot of its disk has the same identity, and is
// left to vcs/notice-forgotten-runs.ts.

/** For the log. */
export const restoreNotice =
  'The database has been restored or moved, so the first apply of each workspace waits for a person. If nothing was lost, run "landform server -end-restore".';

const name = "database identity";

/**
 * By where they are read. The first part changes with `pg_restore`, the second with a new cluster, and the third with a
 * failover or a point-in-time recovery.
 */
const identityParts: Readonly<Record<string, RawBuilder<string>>> = {
  pg_database: sql`(SELECT oid || ' ' || 'settings'::regclass::oid FROM pg_database WHERE datname = current_database())`,
  "pg_control_system()": sql`(SELECT system_identifier::text FROM pg_control_system())`,
  "pg_current_wal_lsn()": sql`left(pg_walfile_name(pg_current_wal_lsn()), 8)`,
};

/** Call this before anything that can lead to an apply. Resolves to true for the one caller that finds a restore. */
export async function noticeRestore(database: Database): Promise<boolean> {
  const { identity } = await readIdentity(database);
  const stored = (store: Store) => store.query.selectFrom("settings").select("value").where("name", "=", name);
  if ((await stored(database).executeTakeFirst())?.value === identity) return false;
  return database.transaction(async (transaction) => {
    const before = await stored(transaction).forUpdate().executeTakeFirst();
    await transaction.query
      .insertInto("settings")
      .values({ name, value: identity })
      .onConflict((conflict) => conflict.column("name").doUpdateSet({ value: identity }))
      .execute();
    // A part that has only now become readable is no change.
    const words = identity.split(" ");
    if (before === undefined || before.value.split(" ").every((word) => words.includes(word))) return false;
    await beginRestoreHold(transaction);
    return true;
  });
}

/** A warning for the log if the database hides a part of its identity, as some hosted services do. */
export async function restoreDetectionWarning(store: Store): Promise<string | undefined> {
  const { hidden } = await readIdentity(store);
  if (hidden.length === 0) return undefined;
  return `Warning: The database refuses ${hidden.join(" and ")}, so the server cannot notice every restore or point-in-time recovery. Grant that access, or run "landform server -declare-restore" after each restore, before you start anything.`;
}

async function readIdentity({ query }: Store): Promise<{ identity: string; hidden: readonly string[] }> {
  const parts: string[] = [];
  const hidden: string[] = [];
  for (const [source, part] of Object.entries(identityParts)) {
    try {
      parts.push((await query.selectNoFrom(part.as("part")).executeTakeFirstOrThrow()).part);
    } catch (error) {
      if (isTransient(error)) throw error;
      hidden.push(source);
    }
  }
  return { identity: parts.join(" "), hidden };
}
