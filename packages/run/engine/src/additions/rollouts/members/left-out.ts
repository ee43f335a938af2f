// A plan has no entry for the objects that `-target` or `-exclude` leaves out, so these functions find them in the
// state.

import { type AbsResourceInstance, formatAbsResourceInstance, matchedSteps } from "@landform/addrs";
import type { Plan } from "@landform/plan";
import type { State } from "@landform/state";
import { type Fleet, keysIn, type Member, memberAddress } from "./fleets.js";

/** Whether the plan covers all objects, because it was made without `-target` and `-exclude`. */
export function isComplete({ targets, excludes }: Plan): boolean {
  return targets.length + excludes.length === 0;
}

/** The number of a cluster's members, including those that `-target` or `-exclude` leaves out of the plan. */
export function countMembers({ rule, members }: Fleet, plan: Plan): number {
  const others = leftOutObjects(plan).flatMap((address) => memberAddress(rule.pattern, address) ?? []);
  return new Set([...others, ...members.map(({ address }) => address)]).size;
}

/** The cluster members of which `-target` or `-exclude` selects some objects, but not all. */
export function partlySelected({ rule, members }: Fleet, plan: Plan): readonly Member[] {
  const objects = leftOutObjects(plan);
  const addresses = new Set(objects.map((address) => memberAddress(rule.pattern, address)));
  const siblingKeys = new Set(
    objects.flatMap((address) => {
      const steps = rule.rollout?.with.map((pattern) => matchedSteps(pattern, address)).find((count) => count > 0);
      return steps === undefined ? [] : keysIn(address, 0, steps);
    }),
  );
  return members.filter(({ address, key }) => addresses.has(address) || siblingKeys.has(key));
}

/** The addresses of the managed resource instances in `state`. */
export function managedObjects(state: State): readonly AbsResourceInstance[] {
  return [...state.resources.values()]
    .filter(({ resource }) => resource.mode === "managed")
    .flatMap(({ module, resource, instances }) => Array.from(instances.keys(), (key) => ({ module, resource, key })));
}

function leftOutObjects(plan: Plan): readonly AbsResourceInstance[] {
  if (isComplete(plan)) return [];
  const planned = new Set(plan.changes.map(({ address }) => formatAbsResourceInstance(address)));
  return managedObjects(plan.priorState).filter((address) => !planned.has(formatAbsResourceInstance(address)));
}
