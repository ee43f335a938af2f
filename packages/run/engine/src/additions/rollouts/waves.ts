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

type Standings = ReadonlyMap<Member, MemberStanding>;

/** The fleets that have waves in `plan`, with those waves. */
export function rollingFleets(fleets: readonly Fleet[], plan: Plan): readonly RollingFleet[] {
  const judged = fleets.map((fleet) => {
    const standings = findStandings(fleet, plan);
    return { fleet, standings, needsWaves: hasMemberToProtect(standings, fleet.size) };
  });
  if (!judged.some(({ needsWaves }) => needsWaves)) return [];
  // A damaged seed keeps its turn among the rollouts. Without a wave it would be an upstream object, and be refused.
  return judged
    .filter(({ needsWaves, standings }) => needsWaves || [...standings.keys()].some(isDisturbed))
    .map(({ fleet, standings }) => ({ ...fleet, waves: cutWaves(standings, fleet.size) }));
}

function hasMemberToProtect(standings: Standings, size: number): boolean {
  const unfinished = [...standings.keys()].filter((member) => standings.get(member) === "unfinished");
  // A wave leaves at most `size` members unfinished. More than that may well be in service.
  return unfinished.filter(isDisturbed).length > size || [...standings.values()].some(isInService);
}

function isDisturbed({ parts }: Member): boolean {
  return parts.some(({ change }) => disturbsObject(change));
}

/** New members start together, because a quorum cannot form otherwise. */
function cutWaves(standings: Standings, size: number): readonly FleetWave[] {
  const byStanding = groupBy(standings.keys(), (member) => standings.get(member));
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
