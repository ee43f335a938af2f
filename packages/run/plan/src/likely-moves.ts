import { formatAbsProviderConfig, formatAbsResource } from "@landform/addrs";
import { type Leaves, leavesOf } from "./leaves.js";
import type { Plan, ResourceInstanceChange } from "./plan.js";

/** A hint must cost nothing in a large plan, so it looks at this many objects of each type. */
const sampleSize = 100;

/**
 * Whether the plan destroys an object that has everything that is known of one that it creates. No provider is asked.
 * A move would not keep a tainted object, nor one at an address that `replacesAnyObject`.
 */
export function hasLikelyMoves(
  { changes, mode, errored, priorState }: Plan,
  replacesAnyObject: (creation: ResourceInstanceChange) => boolean,
): boolean {
  if (mode !== "normal" || errored) return false;
  const current = changes.filter(({ address, deposedKey }) => address.resource.mode === "managed" && !deposedKey);
  const isTainted = ({ address }: ResourceInstanceChange): boolean =>
    priorState.resources.get(formatAbsResource(address))?.instances.get(address.key)?.current?.status === "tainted";
  const deleted = current.filter((each) => each.change.action === "delete" && !isTainted(each));
  if (deleted.length === 0) return false;
  const created = current.filter((each) => each.change.action === "create" && !replacesAnyObject(each));
  const [old, fresh] = [samples(deleted), samples(created)];
  return [...old].some(([type, olds]) => {
    const planned = fresh.get(type)?.map(({ change }) => leavesOf(change.after)) ?? [];
    return planned.length > 0 && olds.some(({ change }) => matchesAny(leavesOf(change.before), planned));
  });
}

function matchesAny(stored: Leaves, planned: readonly Leaves[]): boolean {
  return planned.some(({ known }) => [...known.keys()].every((id) => stored.known.has(id)));
}

function samples(changes: Plan["changes"]): ReadonlyMap<string, Plan["changes"]> {
  const byType = Map.groupBy(
    changes,
    ({ provider, address }) => `${formatAbsProviderConfig(provider)} ${address.resource.type}`,
  );
  return new Map(Array.from(byType, ([type, all]) => [type, all.slice(0, sampleSize)]));
}
