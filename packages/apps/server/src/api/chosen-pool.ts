import { z } from "zod";
import type { Store } from "../database/database.js";
import type { ExecutionMode } from "../database/schema.js";
import { RequestError } from "../errors.js";
import { type Holder, may } from "../security/access.js";
import { allowsProject, allowsWorkspace, findPool, type Pool } from "../store/pools.js";
import { selectWorkspaces } from "../store/workspaces.js";

/** Clients send an empty ID, or null, for no pool. */
export const poolId = z.string().max(100).nullish();

interface Choice {
  readonly organization: string;
  /** The one that the request sets: null to inherit it, and undefined to keep it. */
  readonly mode: ExecutionMode | null | undefined;
  readonly id: string | null | undefined;
  /** The pool so far. */
  readonly present?: string | null;
}

/** The pool to store with an execution mode: `agent` has one, and no other mode has. Undefined changes nothing. */
export async function chosenPool(
  store: Store,
  { organization, mode, id, present }: Choice,
): Promise<string | null | undefined> {
  if (id && mode !== "agent") throw new RequestError(422, 'A pool needs the execution mode "agent".');
  if (mode !== "agent") return mode === undefined ? undefined : null;
  const pool = await findPool(store, id || present || "");
  if (pool?.organization === organization) return pool.id;
  throw new RequestError(
    422,
    id ? `${organization} has no pool with the ID ${id}.` : 'The execution mode "agent" needs the ID of a pool.',
  );
}

/** An ID is undefined while its workspace or project is being created. */
type PoolUser =
  | { readonly kind: "workspace"; readonly id: string | undefined; readonly projectId: string }
  | { readonly kind: "project"; readonly id: string | undefined };

/** Refuse a new choice of a pool on which the runs would fail. */
export async function checkPoolAllows(store: Store, holder: Holder, id: string, user: PoolUser): Promise<void> {
  const pool = await findPool(store, id);
  if (pool === undefined || (await mayChoose(store, holder, pool, user))) return;
  throw new RequestError(
    422,
    `The pool ${pool.name} does not allow this ${user.kind}. Whoever manages pools must first allow it on the pool's page, or with tfe_agent_pool_allowed_${user.kind}s.`,
  );
}

/** A pool cannot list a workspace before it exists. So whoever can list it afterwards may choose the pool until then. */
async function mayChoose(store: Store, holder: Holder, pool: Pool, user: PoolUser): Promise<boolean> {
  const mayListLater = may(holder, "manage-pools", { organization: pool.organization });
  const { id = "" } = user;
  if (user.kind === "workspace") return allowsWorkspace(pool, { ...user, id }) || (id === "" && mayListLater);
  if (allowsProject(pool, id)) return true;
  const heirs = await selectWorkspaces(store)
    .where("projectId", "=", id)
    .where("inheritsExecutionMode", "=", true)
    .execute();
  return heirs.length === 0 ? mayListLater : heirs.every((workspace) => allowsWorkspace(pool, workspace));
}
