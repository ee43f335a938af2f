import type { Store } from "../database/database.js";
import { now } from "../database/expressions.js";
import { RequestError } from "../errors.js";

/** A file of policies (docs/guides/policies.md), which checks every plan of an organization. */
export interface Policy {
  readonly name: string;
  readonly kind: "typescript" | "hcl";
  readonly source: string;
  /** For the `input` blocks of HCL, written as in `TFPOLICY_INPUT_name`. */
  readonly inputs: Readonly<Record<string, string>>;
  readonly updatedBy: string;
  readonly updatedAt: Date;
}

const selected = ["name", "kind", "source", "inputs", "updatedBy", "updatedAt"] as const;

export function listPolicies(store: Store, organization: string): Promise<readonly Policy[]> {
  return store.query
    .selectFrom("policies")
    .select(selected)
    .where("organization", "=", organization)
    .orderBy("name")
    .$narrowType<Pick<Policy, "kind" | "inputs">>()
    .execute();
}

export async function savePolicy(store: Store, organization: string, policy: Omit<Policy, "updatedAt">): Promise<void> {
  if (!/^[a-z0-9][\w-]{0,89}$/i.test(policy.name))
    throw new RequestError(422, 'A policy\'s name has up to 90 letters, digits, "-" and "_".');
  if (policy.source.trim() === "") throw new RequestError(422, "The request's body must be the policy's text.");
  const { name, ...content } = policy;
  await store.query
    .insertInto("policies")
    .values({ organization, name, ...content })
    .onConflict((conflict) => conflict.columns(["organization", "name"]).doUpdateSet({ ...content, updatedAt: now }))
    .execute();
}

/** False if there is no such policy. */
export async function deletePolicy(store: Store, organization: string, name: string): Promise<boolean> {
  const { numDeletedRows } = await store.query
    .deleteFrom("policies")
    .where("organization", "=", organization)
    .where("name", "=", name)
    .executeTakeFirstOrThrow();
  return numDeletedRows > 0;
}
