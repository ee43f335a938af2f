import type { Store } from "../database/database.js";
import { allowsWorkspace, findPool, type Pool } from "../store/pools.js";
import { findSharedScope } from "../store/shared-scopes.js";
import type { Workspace } from "../store/workspaces.js";

export interface ChosenWorkers {
  /** Undefined for the workers without a pool. */
  readonly pool: Pool | undefined;
  /** Why the workspace may not use them. */
  readonly refusal?: { readonly summary: string; readonly detail: string };
}

export async function chosenWorkers(store: Store, workspace: Workspace): Promise<ChosenWorkers> {
  const { organization, name, poolId } = workspace;
  const pool = poolId === null ? undefined : await findPool(store, poolId);
  if (allowsWorkspace(pool ?? (await findSharedScope(store, organization)), workspace)) return { pool };
  if (pool === undefined) {
    const detail = `${organization} does not allow ${name} on the workers without a pool. Choose a pool in its settings, or allow it on the Pools tab.`;
    return { pool, refusal: { summary: "The workspace needs a pool", detail } };
  }
  const detail = `The pool ${pool.name} does not allow ${name}. Add it to the pool's allowed workspaces, or choose other workers.`;
  return { pool, refusal: { summary: "The workspace may not use its pool", detail } };
}
