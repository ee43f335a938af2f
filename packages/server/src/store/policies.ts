import type { Store } from "../database/database.js";
import { columns, insertion, sql } from "../database/sql.js";
import { RequestError } from "../errors.js";

/** A TypeScript file of policies (docs/policies.md), which checks every plan of an organization. */
export interface Policy {
  readonly name: string;
  readonly source: string;
  readonly updatedBy: string;
  readonly updatedAt: Date;
}

const selected = columns<Policy>("policies", ["name", "source", "updatedBy", "updatedAt"]);

export function listPolicies(store: Store, organization: string): Promise<readonly Policy[]> {
  return store.rows(sql`SELECT ${selected} FROM policies WHERE organization = ${organization} ORDER BY name`);
}

export async function savePolicy(store: Store, organization: string, policy: Omit<Policy, "updatedAt">): Promise<void> {
  if (!/^[a-z0-9][\w-]{0,89}$/i.test(policy.name))
    throw new RequestError(422, 'A policy\'s name has up to 90 letters, digits, "-" and "_".');
  if (policy.source.trim() === "") throw new RequestError(422, "The request's body must be the policy's TypeScript.");
  await store.rows(sql`
    INSERT INTO policies ${insertion({ organization, ...policy })} ON CONFLICT (organization, name)
    DO UPDATE SET (source, updated_by, updated_at) = (excluded.source, excluded.updated_by, now())`);
}

/** False if there is no such policy. */
export async function deletePolicy(store: Store, organization: string, name: string): Promise<boolean> {
  const query = sql`DELETE FROM policies WHERE organization = ${organization} AND name = ${name} RETURNING name`;
  return (await store.row(query)) !== undefined;
}
