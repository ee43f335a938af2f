import { groupBy } from "@landform/diagnostics";
import { type MemberStanding, memberStandings, type Plan } from "@landform/plan";
import { disturbsObject, type Fleet, type Member } from "./fleets.js";
import { findStandings, isInService } from "./standings.js";

/** Members of one standing, so that no sound member goes down beside a damaged one. */
export interface FleetWave {
  readonly standing: MemberStanding;
  readonly members: readonly Member[];
}

export interface RollingFleet extends Fleet {
  readonly waves: readonly FleetWave[];
}

/** The fleets that have waves in `plan`, with those waves. */
export function rollingFleets(fleets: readonly Fleet[], plan: Plan): readonly RollingFleet[] {
  return fleets
    .map((fleet) => ({ ...fleet, waves: cutWaves(findStandings(fleet, plan), fleet.size) }))
    .filter(({ waves }) => waves.length > 0);
}

/** New members start together, because a quorum cannot form otherwise. So does a fleet with no member to protect. */
function cutWaves(standings: ReadonlyMap<Member, MemberStanding>, size: number): readonly FleetWave[] {
  const byStanding = groupBy(standings.keys(), (member) => standings.get(member));
  const unfinished = byStanding.get("unfinished") ?? [];
  // A wave leaves at most `size` members unfinished. More than that may well be in service.
  const mayBeServing =
    unfinished.filter(({ parts }) => parts.some(({ change }) => disturbsObject(change))).length > size;
  if (!mayBeServing && ![...standings.values()].some(isInService)) return [];
  return memberStandings.flatMap((standing) => {
    const members = byStanding.get(standing) ?? [];
    return chunks(members, standing === "new" ? members.length : size).map((members) => ({ standing, members }));
  });
}

function chunks<Item>(items: readonly Item[], size: number): readonly (readonly Item[])[] {
  const found: Item[][] = [];
  for (let start = 0; start < items.length; start += size) found.push(items.slice(start, start + size));
  return found;
}
