// Divides a cluster's members into waves. However healthy the members look, no wave updates, replaces or destroys more
// existing members than the rule's `rollout` allows.

import { healthKinds } from "@landform/plan";
import { type AssessedFleet, type AssessedMember, isDisturbed, isInterrupted, isServing } from "./assess-fleets.js";
import { pendingReads } from "./fleets.js";

export type Wave = readonly AssessedMember[];

export interface RollingFleet extends AssessedFleet {
  readonly waves: readonly Wave[];
}

/** The clusters that must be changed in waves, each with its waves. */
export function rollingFleets(fleets: readonly AssessedFleet[]): readonly RollingFleet[] {
  const rolls = (fleet: AssessedFleet) => needsWaves(fleet) && !changesAtOnce(fleet);
  if (!fleets.some(rolls)) return [];
  // If any cluster needs waves, every cluster with a changing member gets at least one. For example, a tainted seed node
  // may have a `rollout` rule of its own. Without a wave, it would count as a shared dependency of the other nodes,
  // whose replacement can make the plan fail.
  return fleets
    .filter((fleet) => rolls(fleet) || fleet.members.some(isDisturbed))
    .map((fleet) => ({ ...fleet, waves: cutWaves(fleet) }));
}

/**
 * Whether to change all members together, without waves or health checks. The user asks for that by setting `rollout`
 * above the number of members, and it takes effect only if the cluster may be down.
 */
export function changesAtOnce({ mayBeDown, size, count }: AssessedFleet): boolean {
  return mayBeDown && size > count;
}

export function needsWaves(fleet: AssessedFleet): boolean {
  return fleet.members.some(needsGuard) || (fleet.members.some(isDisturbed) && hasManySuspects(fleet));
}

/** Whether the plan changes a member that is in service, so that the health checks must pass first. */
export function needsGuard(member: AssessedMember): boolean {
  return isServing(member) && takesTurn(member);
}

/**
 * Whether more members may be down than one failed wave can explain, which is `size`. Some of them are then probably
 * still in service, and must be changed with the same care as healthy members.
 */
export function hasManySuspects({ members, size }: AssessedFleet): boolean {
  const isSuspect = (member: AssessedMember) =>
    isInterrupted(member) || (!isServing(member) && member.work !== "builds");
  return members.filter(isSuspect).length > size;
}

/** Whether the member counts towards the size limit of its wave. A member that is only created or checked does not. */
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
    // The members in this group may be down, but another one is in service and keeps the quorum. So first create the
    // missing members, and only then change existing ones, which might still be running.
    const others = group.filter((member) => !takesTurn(member));
    return [...(others.length > 0 ? [others] : []), ...chunks(group.filter(takesTurn), fleet.size)];
  });
}

/**
 * Whether the member must be in a wave. A member without changes is in one only if it may be down and has health checks
 * to read.
 */
function needsWave(member: AssessedMember): boolean {
  return member.work !== "nothing" || (!isServing(member) && pendingReads(member).length > 0);
}

const services = ["interrupted", "suspect", "unconfirmed", "serving"] as const;

function rankOf({ health: { service, kind } }: AssessedMember): number {
  return service === "interrupted" ? 0 : services.indexOf(service) * healthKinds.length + healthKinds.indexOf(kind);
}

/**
 * Divide `members` into waves of at most `size` changed members. Members that are only created or checked all join the
 * first wave, because a new cluster reaches a quorum only if its members start together.
 */
function cutTogether(members: readonly AssessedMember[], size: number): readonly Wave[] {
  const queue = members.filter(takesTurn);
  const others = members.filter((member) => !takesTurn(member));
  // A member that an earlier apply left down counts towards the first wave's limit, so that a retry does not take down
  // one member too many.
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
