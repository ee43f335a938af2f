import type { Store } from "../database/database.js";
import { allOf, columns, insertion, sql } from "../database/sql.js";
import { RequestError } from "../errors.js";
import { newId } from "../ids.js";
import type { Grant } from "../security/access.js";
import { returned } from "./pages.js";

export interface Organization {
  readonly name: string;
  readonly workspaceCount: number;
  readonly createdAt: Date;
}

/** A group of workspaces that a `cloud` block can select. It carries no permissions. */
export interface Project {
  readonly id: string;
  readonly name: string;
}

const selected = columns<Organization>("organizations", ["name", "workspaceCount", "createdAt"]);

export function findOrganization(store: Store, name: string): Promise<Organization | undefined> {
  return store.row(sql`SELECT ${selected} FROM organizations WHERE name = ${name}`);
}

export function listOrganizations(store: Store, { organization }: Grant): Promise<readonly Organization[]> {
  const visible = allOf(organization !== null && sql`name = ${organization}`);
  return store.rows(sql`SELECT ${selected} FROM organizations WHERE ${visible} ORDER BY name`);
}

export function createOrganization(store: Store, name: string): Promise<Organization> {
  // The page of tokens is at /app/settings.
  if (!/^[\w-]{1,90}$/.test(name) || name === "settings")
    throw new RequestError(
      422,
      'An organization\'s name has up to 90 letters, digits, "-" and "_", and is not "settings".',
    );
  return returned(store, sql`INSERT INTO organizations (name) VALUES (${name}) RETURNING ${selected}`);
}

export async function deleteOrganization(store: Store, { name, workspaceCount }: Organization): Promise<void> {
  if (workspaceCount > 0) throw new RequestError(409, `${name} still has workspaces. Delete them first.`);
  await store.rows(sql`DELETE FROM organizations WHERE name = ${name}`);
}

export function listProjects(store: Store, organization: string): Promise<readonly Project[]> {
  return store.rows(sql`SELECT id, name FROM projects WHERE organization = ${organization} ORDER BY name`);
}

export function createProject(store: Store, organization: string, name: string): Promise<Project> {
  const row = insertion({ id: newId("prj"), organization, name });
  return returned(store, sql`INSERT INTO projects ${row} RETURNING id, name`);
}
