import { type DatabaseSettings, openDatabase } from "./database/open-database.js";
import { type Log, RequestError, SetupError } from "./errors.js";
import { createOrganization, findOrganization } from "./store/organizations.js";
import { expiryAfter, issueToken } from "./store/tokens.js";

/**
 * Issue an administrator's token with the database's credentials instead of another token, and return its secret. It is
 * for `organization`, which is created if necessary, or else for the whole server.
 */
export async function createAdminToken(
  connection: DatabaseSettings,
  { name, organization }: { readonly name: string; readonly organization: string | undefined },
  log: Log,
): Promise<string> {
  const database = await openDatabase(connection, log);
  try {
    if (organization !== undefined && !(await findOrganization(database, organization)))
      await createOrganization(database, organization);
    const grant = { role: "admin", organization: organization ?? null, workspaceId: null } as const;
    return (await issueToken(database, { ...grant, name, expiresAt: expiryAfter() })).secret;
  } catch (error) {
    throw error instanceof RequestError ? new SetupError("Invalid -organization", error.message) : error;
  } finally {
    await database.close();
  }
}
