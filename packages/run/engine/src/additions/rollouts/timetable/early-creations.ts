// Creating what all members have lost takes nobody down, and a quorum may need it. So it does not wait for its member's wave.

import type { ResourceInstanceChange } from "@landform/plan";
import { blockNameOf, type ChangedBlocks } from "../../common/changed-blocks.js";
import type { AssessedMember } from "../members/assess-fleets.js";
import type { RollingFleet } from "../members/waves.js";

/** The creations that run in the fleet's first wave, although their members belong to later ones. */
export function earlyCreations(fleet: RollingFleet, blocks: ChangedBlocks): readonly ResourceInstanceChange[] {
  const laterMembers = fleet.waves.slice(1).flat();
  const waitingBlocks = new Set(laterMembers.flatMap((member) => waitingChanges(member, fleet)).map(blockNameOf));
  return laterMembers.flatMap((member) => {
    const ownBlocks = new Set(member.parts.map(({ change }) => blockNameOf(change)));
    const ownWaiting = new Set(waitingChanges(member, fleet).map(blockNameOf));
    // A block that the member lacks belongs to another member, such as a seed.
    const waits = (block: string) => (ownBlocks.has(block) ? ownWaiting : waitingBlocks).has(block);
    return lostByAll(member, fleet).filter((change) => !blocks.dependenciesOf(change).some(waits));
  });
}

function lostByAll({ parts }: AssessedMember, { absences }: RollingFleet): readonly ResourceInstanceChange[] {
  return parts
    .filter((part) => part.change.change.action === "create" && absences.get(part) === "lostByAll")
    .map(({ change }) => change);
}

/** The changes and reads that keep their turn in any case. */
function waitingChanges(member: AssessedMember, fleet: RollingFleet): readonly ResourceInstanceChange[] {
  const lost = new Set(lostByAll(member, fleet));
  return member.parts.map(({ change }) => change).filter((each) => each.change.action !== "no-op" && !lost.has(each));
}
