import type { Context } from "hono";
import { sql } from "kysely";
import type { Database } from "../database/database.js";
import { RequestError } from "../errors.js";
import { organizationOf, type Scope } from "../security/access.js";
import { workspaceForUpdate } from "../store/workspaces.js";

/** A request may write only while `read` gives what its sender has seen. */
export interface Precondition {
  readonly seen: string;
  readonly read: (database: Database) => Promise<string>;
}

interface Change {
  readonly http: Context;
  readonly database: Database;
  readonly precondition?: Precondition | undefined;
}

/**
 * The database for the handler of a change. Its transactions check the request's precondition before they write. The
 * edits of one workspace, or else of one organization, take turns, so none gets between the check and the write.
 */
export function databaseForChange({ database, http, precondition }: Change, scope: Scope): Database {
  const { method, path } = http.req;
  const isEdit = path.startsWith("/api/") && (method === "PATCH" || /\/(relationships|policies)\//.test(path));
  if (!isEdit && precondition === undefined) return database;
  const subject = `edits of ${scope.workspace?.id ?? organizationOf(scope)}`;
  let seen = precondition?.seen;
  return database.guarded(async (inside, write) => {
    await inside.query.selectNoFrom(sql`pg_advisory_xact_lock(hashtextextended(${subject}, 0))`.as("turn")).execute();
    if (precondition === undefined) return write();
    // An action depends on what runs and clients change, such as the lock. They take turns by the workspace's row.
    const { workspace } = scope;
    if (!isEdit && workspace) await inside.transaction((each) => workspaceForUpdate(each, workspace.id));
    if ((await precondition.read(inside)) !== seen)
      throw new RequestError(412, "This has changed since you read it, so nothing was saved. Read it again.");
    const result = await write();
    // The handler may write again.
    seen = await precondition.read(inside);
    return result;
  });
}
