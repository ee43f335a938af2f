// If an object has vanished from every cluster member, creating it again takes no member down, and the cluster may need
// it for a quorum. So such objects are all created in the first wave.

import type { ResourceInstanceChange } from "@landform/plan";
import { blockNameOf, type ChangedBlocks } from "../../common/changed-blocks.js";
import type { AssessedMember } from "../members/assess-fleets.js";
import type { RollingFleet } from "../members/waves.js";

/** The creations that run in the cluster's first wave, although their members belong to later waves. */
export function earlyCreations(fleet: RollingFleet, blocks: ChangedBlocks): readonly ResourceInstanceChange[] {
  const laterMembers = fleet.waves.slice(1).flat();
  const waitingBlocks = new Set(laterMembers.flatMap((member) => waitingChanges(member, fleet)).map(blockNameOf));
  return laterMembers.flatMap((member) => {
    const ownBlocks = new Set(member.parts.map(({ change }) => blockNameOf(change)));
    const ownWaiting = new Set(waitingChanges(member, fleet).map(blockNameOf));
    // If the member has no instance of a block that it depends on, the block belongs to another member, such as a seed
    // node.
    const waits = (block: string) => (ownBlocks.has(block) ? ownWaiting : waitingBlocks).has(block);
    return lostByAll(member, fleet).filter((change) => !blocks.dependenciesOf(change).some(waits));
  });
}

function lostByAll({ parts }: AssessedMember, { absences }: RollingFleet): readonly ResourceInstanceChange[] {
  return parts
    .filter((part) => part.change.change.action === "create" && absences.get(part) === "lostByAll")
    .map(({ change }) => change);
}

/** The member's changes and reads that always wait for the member's own wave. */
function waitingChanges(member: AssessedMember, fleet: RollingFleet): readonly ResourceInstanceChange[] {
  const lost = new Set(lostByAll(member, fleet));
  return member.parts.map(({ change }) => change).filter((each) => each.change.action !== "no-op" && !lost.has(each));
}
