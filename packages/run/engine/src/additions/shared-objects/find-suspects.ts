import { formatAbsProviderConfig, formatAbsResourceInstance } from "@landform/addrs";
import { addToGroup, memoize } from "@landform/diagnostics";
import { formatObject, isReplace, type ResourceInstanceChange } from "@landform/plan";
import { resourceSchema } from "../../providers/schemas.js";
import type { ApplyRun } from "../../walk/apply/apply-run.js";
import type { StoredObjectTest } from "./managed-objects.js";
import { storedCandidateTest } from "./stored-candidates.js";
import { type Traits, traitsOf } from "./traits.js";

export type Suspect = Pick<ResourceInstanceChange, "address" | "provider">;

/**
 * The objects that may be the same remote object as one that the plan destroys. They are matched by "traits": strings
 * made from an object's IDs, identity or arguments.
 */
export interface Suspects {
  /**
   * For each object that the plan destroys, by address: its IDs, identity and arguments as strings to compare (see
   * `traitsOf`).
   */
  readonly destroyedTraits: ReadonlyMap<string, readonly string[]>;
  /**
   * The objects that the plan does not change, indexed by each ID, identity or set of arguments that they share with a
   * destroyed object.
   */
  readonly unchanged: ReadonlyMap<string, readonly Suspect[]>;
  /**
   * The objects that the apply creates or updates. Their IDs are known only after the apply, so they cannot be matched
   * in advance.
   */
  readonly written: readonly Suspect[];
}

/**
 * Find the objects that the plan's deletions may affect. The result is cached for each run. The first call must come
 * before any change is applied, while the state still has the objects to be destroyed.
 */
export const suspectsOf = memoize((run: ApplyRun): Suspects => {
  const changes = run.plan.changes.filter(
    ({ address, change }) => change.action !== "no-op" && address.resource.mode === "managed",
  );
  const destroying = changes
    .filter(({ change }) => change.action === "delete" || isReplace(change.action))
    .map((change) => ({ change, ...currentTraits(change, run, change.deposedKey) }));
  const destroyedTraits = new Map(destroying.map(({ change, texts }) => [formatObject(change), texts]));
  if (destroyedTraits.size === 0) return { destroyedTraits, unchanged: new Map(), written: [] };
  const types = new Set(destroying.map(({ change }) => change.address.resource.type));
  const global = destroying.filter(({ globalId }) => globalId !== undefined);
  const providers = new Set(global.map(({ change }) => formatAbsProviderConfig(change.provider)));
  const written = changes.filter(
    ({ address, provider, deposedKey }) =>
      deposedKey === undefined &&
      !run.leaving.has(formatAbsResourceInstance(address)) &&
      (types.has(address.resource.type) || providers.has(formatAbsProviderConfig(provider))),
  );
  const hasGlobalId = storedCandidateTest(
    global.map(({ change, globalId }) => ({ address: change.address, globalId, identity: undefined })),
  );
  const changed = new Set([...changes.map(formatObject), ...run.leaving]);
  const wanted = new Set([...destroyedTraits.values()].flat());
  const unchanged = new Map<string, Suspect[]>();
  for (const suspect of storedObjects(run, (type, object) => types.has(type) || hasGlobalId(type, object))) {
    if (changed.has(formatAbsResourceInstance(suspect.address))) continue;
    for (const text of currentTraits(suspect, run).texts) if (wanted.has(text)) addToGroup(unchanged, text, suspect);
  }
  return { destroyedTraits, unchanged, written };
});

export function currentTraits({ address, provider }: Suspect, run: ApplyRun, deposedKey?: string): Traits {
  const stored = run.working.getObject(address, deposedKey);
  const schema = resourceSchema(run.schemas, provider.provider, address.resource);
  return stored && schema ? traitsOf(address.resource.type, stored, schema) : { texts: [], globalId: undefined };
}

function* storedObjects({ plan }: ApplyRun, isWanted: StoredObjectTest): Iterable<Suspect> {
  for (const { module, resource, provider, instances } of plan.priorState.resources.values()) {
    if (resource.mode !== "managed") continue;
    for (const [key, { current }] of instances)
      if (current !== undefined && isWanted(resource.type, current))
        yield { address: { module, resource, key }, provider };
  }
}
