import type { ResourceInstanceChange } from "@landform/plan";
import { type AssessedMember, isDisturbed, isInterrupted } from "../members/assess-fleets.js";
import { pendingReads } from "../members/fleets.js";
import { changesAtOnce, hasManySuspects, needsGuard, type RollingFleet, type Wave } from "../members/waves.js";

/** One walk of the apply graph. */
export type Phase = GatePhase | WavePhase | ClosingPhase;

/** Reads health checks, and stores nothing that they return. */
export interface GatePhase {
  readonly kind: "gate";
  readonly fleet: RollingFleet;
  /** The wave that it guards. Empty for the gate at the end. */
  readonly next: Wave;
  /** The next wave changes only suspects, so a check may fail just because they are down. */
  readonly guardsRepair: boolean;
  /** The members whose own checks it reads, beside those of the whole fleet. */
  readonly members: readonly AssessedMember[];
  /**
   * It reads only the checks of the wave's interrupted members, and only if another member has failed in the gate before.
   * Those members are likely to be down, so their checks could wait for a long time. Both gates are judged together.
   */
  readonly isFollowUp?: boolean;
}

export interface WavePhase {
  readonly kind: "wave";
  readonly fleet: RollingFleet;
  readonly members: Wave;
  /** From 1, within its fleet. */
  readonly number: number;
}

/** Makes the changes that have waited for the last wave, and reads the fleet's checks for good. */
interface ClosingPhase {
  readonly kind: "closing";
  readonly fleet: RollingFleet;
}

/** The walks of an apply, in their order. */
export function phasesOf(fleets: readonly RollingFleet[]): readonly Phase[] {
  return fleets.flatMap((fleet) => {
    const gates = gatesOf(fleet);
    const waves = fleet.waves.flatMap((members, index): readonly Phase[] => [
      ...withFollowUp(gates.get(members)),
      { kind: "wave", fleet, members, number: index + 1 },
    ]);
    // The schedule drops from this last gate what the closing walk has just read.
    const last: GatePhase = { kind: "gate", fleet, next: [], guardsRepair: false, members: [] };
    return [...waves, { kind: "closing", fleet }, ...ifItReads(last)];
  });
}

export function readsOf({ fleet, members, isFollowUp }: GatePhase): readonly ResourceInstanceChange[] {
  return [...(isFollowUp ? [] : fleet.checks), ...members.flatMap(pendingReads)];
}

/** The members that are in no wave. */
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

/** All others in a cluster of nine. Without a limit, the reads would grow with the square of the fleet. */
const mostPeers = 8;

/** The first gate before a repair reads all members, and so does the first before a member in service. */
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
    // A member that an apply has left behind may be up again, which only its own check can show.
    const mayBeBack = !mayTakeDown && next.some((member) => isDisturbed(member) && pendingReads(member).length > 0);
    if (guardsRepair && !mayBeBack && !(guardsRepairs && (mayTakeDown || followsRepair))) continue;
    const isFirst = previous?.guardsRepair !== guardsRepair;
    const peers = peersOf(fleet, index, idle, isFirst ? fleet.members.length : Math.max(mostPeers, fleet.size));
    // The members of the wave itself show whether a check can pass before the change.
    const readsOwn = guardsRepair || (isFirst && index < fleet.waves.length - 1);
    previous = { kind: "gate", fleet, next, guardsRepair, members: readsOwn ? [...next, ...peers] : peers };
    gates.set(next, previous);
  }
  return gates;
}

/** The members that have changed last, then those to come, then the idle ones. The wave before has just read its own. */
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
