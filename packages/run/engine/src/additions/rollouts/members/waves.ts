// The promise of a rollout is kept here: no wave disturbs more members than the rule allows, whatever their health.

import { healthKinds } from "@landform/plan";
import { type AssessedFleet, type AssessedMember, isDisturbed, isInterrupted, isServing } from "./assess-fleets.js";
import { pendingReads } from "./fleets.js";

export type Wave = readonly AssessedMember[];

export interface RollingFleet extends AssessedFleet {
  readonly waves: readonly Wave[];
}

/** The fleets that have waves, with those waves. */
export function rollingFleets(fleets: readonly AssessedFleet[]): readonly RollingFleet[] {
  const rolls = (fleet: AssessedFleet) => needsWaves(fleet) && !changesAtOnce(fleet);
  if (!fleets.some(rolls)) return [];
  // A damaged seed keeps its turn among the rollouts. Without a wave it would be an upstream object, and be refused.
  return fleets
    .filter((fleet) => rolls(fleet) || fleet.members.some(isDisturbed))
    .map((fleet) => ({ ...fleet, waves: cutWaves(fleet) }));
}

/** The way out for a cluster that is down: a `rollout` above the number of members drops the waves and their checks. */
export function changesAtOnce({ mayBeDown, size, count }: AssessedFleet): boolean {
  return mayBeDown && size > count;
}

export function needsWaves(fleet: AssessedFleet): boolean {
  return fleet.members.some(needsGuard) || (fleet.members.some(isDisturbed) && hasManySuspects(fleet));
}

/** Whether the plan changes a member that is in service. */
export function needsGuard(member: AssessedMember): boolean {
  return isServing(member) && takesTurn(member);
}

/** One failed wave explains `size` suspects. If there are more, some of them may well be in service. */
export function hasManySuspects({ members, size }: AssessedFleet): boolean {
  const isSuspect = (member: AssessedMember) =>
    isInterrupted(member) || (!isServing(member) && member.work !== "builds");
  return members.filter(isSuspect).length > size;
}

/** Whether the member counts towards the size of its wave. */
function takesTurn({ work }: AssessedMember): boolean {
  return work === "disturbs" || work === "extends";
}

function cutWaves(fleet: AssessedFleet): readonly Wave[] {
  const members = fleet.members.filter(needsWave).toSorted((a, b) => rankOf(a) - rankOf(b));
  if (changesAtOnce(fleet)) return [members];
  const changesServing = members.some(needsGuard);
  if (!changesServing) return cutTogether(members, fleet.size);
  return [...Map.groupBy(members, rankOf).values()].flatMap((group) => {
    if (group.some(needsGuard)) return cutTogether(group, fleet.size);
    // A member in service keeps the quorum, so the others can come back before a suspect is disturbed.
    const others = group.filter((member) => !takesTurn(member));
    return [...(others.length > 0 ? [others] : []), ...chunks(group.filter(takesTurn), fleet.size)];
  });
}

/** A suspect without a change has a wave in which only its checks are read. */
function needsWave(member: AssessedMember): boolean {
  return member.work !== "nothing" || (!isServing(member) && pendingReads(member).length > 0);
}

const services = ["interrupted", "suspect", "unconfirmed", "serving"] as const;

function rankOf({ health: { service, kind } }: AssessedMember): number {
  return service === "interrupted" ? 0 : services.indexOf(service) * healthKinds.length + healthKinds.indexOf(kind);
}

/** Members that are only built or read join the first wave, because a quorum cannot form otherwise. */
function cutTogether(members: readonly AssessedMember[], size: number): readonly Wave[] {
  const queue = members.filter(takesTurn);
  const others = members.filter((member) => !takesTurn(member));
  // A member that an earlier apply has left down keeps its place, so that a retry takes no further one down.
  const free = size - others.filter(isInterrupted).length;
  const room = Math.min(size, Math.max(free, queue.filter(isInterrupted).length));
  const first = new Set([...others, ...queue.slice(0, room)]);
  return [members.filter((member) => first.has(member)), ...chunks(queue.slice(room), size)];
}

function chunks<Item>(items: readonly Item[], size: number): readonly (readonly Item[])[] {
  const found: Item[][] = [];
  for (let start = 0; start < items.length; start += size) found.push(items.slice(start, start + size));
  return found;
}
