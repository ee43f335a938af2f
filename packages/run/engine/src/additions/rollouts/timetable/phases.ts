import type { ResourceInstanceChange } from "@landform/plan";
import { type AssessedMember, isDisturbed, isInterrupted } from "../members/assess-fleets.js";
import { pendingReads } from "../members/fleets.js";
import { changesAtOnce, hasManySuspects, needsGuard, type RollingFleet, type Wave } from "../members/waves.js";

/** One stage of a rollout. Each phase walks a part of the apply graph. */
export type Phase = GatePhase | WavePhase | ClosingPhase;

/**
 * A phase between waves that only reads health checks. Their results are not stored as data source results in the
 * state.
 */
export interface GatePhase {
  readonly kind: "gate";
  readonly fleet: RollingFleet;
  /** The wave that starts if the checks pass. Empty for the final checks after the last wave. */
  readonly next: Wave;
  /**
   * True if the next wave changes only members that may already be down. A check may then fail just because those
   * members are down.
   */
  readonly guardsRepair: boolean;
  /** The members whose own health checks this phase reads, in addition to the cluster-wide checks. */
  readonly members: readonly AssessedMember[];
  /**
   * True for the second half of a gate that is split in two. It reads only the checks of the next wave's members that
   * an earlier apply left half changed. Those members are probably down and their checks may be slow to fail, so they
   * are read only if another member's check failed in the first half. The results of both halves are judged together.
   */
  readonly isFollowUp?: boolean;
}

export interface WavePhase {
  readonly kind: "wave";
  readonly fleet: RollingFleet;
  readonly members: Wave;
  /** The wave's number within its cluster's rollout, starting at 1. */
  readonly number: number;
}

/**
 * The phase after a cluster's last wave. It makes the changes that had to wait for all members, and reads and stores
 * the cluster-wide health checks.
 */
interface ClosingPhase {
  readonly kind: "closing";
  readonly fleet: RollingFleet;
}

/**
 * All phases of the apply, in order. Each cluster has its waves, with health checks between them, and then a closing
 * phase.
 */
export function phasesOf(fleets: readonly RollingFleet[]): readonly Phase[] {
  return fleets.flatMap((fleet) => {
    const gates = gatesOf(fleet);
    const waves = fleet.waves.flatMap((members, index): readonly Phase[] => [
      ...withFollowUp(gates.get(members)),
      { kind: "wave", fleet, members, number: index + 1 },
    ]);
    // The final health checks. `cutGraph` leaves out those that the closing phase has just read.
    const last: GatePhase = { kind: "gate", fleet, next: [], guardsRepair: false, members: [] };
    return [...waves, { kind: "closing", fleet }, ...ifItReads(last)];
  });
}

export function readsOf({ fleet, members, isFollowUp }: GatePhase): readonly ResourceInstanceChange[] {
  return [...(isFollowUp ? [] : fleet.checks), ...members.flatMap(pendingReads)];
}

/** The cluster members that are in no wave, because the plan does not change them. */
export function idleMembers({ members, waves }: RollingFleet): readonly AssessedMember[] {
  const inWaves = new Set(waves.flat());
  return members.filter((member) => !inWaves.has(member));
}

function ifItReads(gate: GatePhase): readonly Phase[] {
  return readsOf(gate).length === 0 ? [] : [gate];
}

function withFollowUp(gate: GatePhase | undefined): readonly Phase[] {
  if (gate === undefined) return [];
  const members = gate.guardsRepair ? gate.next.filter(isInterrupted) : [];
  const first = { ...gate, members: gate.members.filter((member) => !members.includes(member)) };
  return [...ifItReads(first), ...ifItReads({ ...gate, members, isFollowUp: true })];
}

/**
 * How many other members are checked before a wave: enough for all others in a cluster of nine. Without a limit, the
 * number of reads would grow with the square of the cluster's size.
 */
const mostPeers = 8;

/**
 * Choose the health checks to read before each wave. All members are checked before the first checked wave that repairs
 * members, and again before the first wave that changes a member in service. Before other waves, only a limited number
 * are checked.
 */
function gatesOf(fleet: RollingFleet): ReadonlyMap<Wave, GatePhase> {
  const gates = new Map<Wave, GatePhase>();
  if (changesAtOnce(fleet)) return gates;
  const idle = idleMembers(fleet);
  const guardsRepairs = hasManySuspects(fleet);
  let previous: GatePhase | undefined;
  for (const [index, next] of fleet.waves.entries()) {
    const guardsRepair = !next.some(needsGuard);
    const mayTakeDown = next.some((member) => isDisturbed(member) && !isInterrupted(member));
    const followsRepair = index > 0 && next.some(isDisturbed);
    // A member that an earlier apply left half changed may be running again, which only its own health check can show.
    const mayBeBack = !mayTakeDown && next.some((member) => isDisturbed(member) && pendingReads(member).length > 0);
    if (guardsRepair && !mayBeBack && !(guardsRepairs && (mayTakeDown || followsRepair))) continue;
    const isFirst = previous?.guardsRepair !== guardsRepair;
    const peers = peersOf(fleet, index, idle, isFirst ? fleet.members.length : Math.max(mostPeers, fleet.size));
    // Also reading the checks of the next wave's own members shows whether a check can pass at all before its member
    // has changed.
    const readsOwn = guardsRepair || (isFirst && index < fleet.waves.length - 1);
    previous = { kind: "gate", fleet, next, guardsRepair, members: readsOwn ? [...next, ...peers] : peers };
    gates.set(next, previous);
  }
  return gates;
}

/**
 * Choose up to `most` other members to check before wave `index`: first the most recently changed, then those of later
 * waves, then those without changes. The previous wave is left out, because it has just read its own checks.
 */
function peersOf(
  { waves }: RollingFleet,
  index: number,
  idle: readonly AssessedMember[],
  most: number,
): readonly AssessedMember[] {
  const membersIn = (from: number, to: number) => waves.slice(Math.max(0, from), Math.max(0, to)).flat();
  const done = membersIn(index - 1 - most, index - 1).toReversed();
  return [...done, ...membersIn(index + 1, index + 1 + most), ...idle.slice(0, most)].slice(0, most);
}
