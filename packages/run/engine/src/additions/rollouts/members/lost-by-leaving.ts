// If a cluster member is being removed and one of its objects has already vanished, the plan has no change for that
// object. The loss must still be recorded, because the user may revert the removal and keep the member.

import {
  type AbsResourceInstance,
  configResourceOf,
  formatAbsResourceInstance,
  formatConfigResource,
  matchedSteps,
} from "@landform/addrs";
import { type Plan, readHealthRecords } from "@landform/plan";
import type { AssessedFleet } from "./assess-fleets.js";
import { blockIn } from "./fleets.js";
import { managedObjects } from "./left-out.js";

/**
 * The addresses of the objects that have vanished from every member, such as local files in a fresh checkout, and for
 * which the plan has no change.
 */
export function lostByLeavingMembers({ rule, absences }: AssessedFleet, plan: Plan): readonly string[] {
  const blocks = new Set([...absences].filter(([, absence]) => absence === "lostByAll").map(([{ block }]) => block));
  const blockOf = (address: AbsResourceInstance) => {
    const steps = matchedSteps(rule.pattern, address);
    return steps > 0 ? blockIn(address, steps) : formatConfigResource(configResourceOf(address));
  };
  const ofLostBlocks = managedObjects(plan.previousRunState).filter((address) => blocks.has(blockOf(address)));
  const recorded = [...readHealthRecords(plan.previousRunState)]
    .filter(([, records]) => records.some(({ kind }) => kind === "lostByAll"))
    .map(([address]) => address);
  const present = managedObjects(plan.priorState);
  const planned = plan.changes.flatMap(({ address, previousAddress }) => [address, previousAddress]);
  const others = new Set([...present, ...planned].map(formatAbsResourceInstance));
  return [...ofLostBlocks.map(formatAbsResourceInstance), ...recorded].filter((address) => !others.has(address));
}
