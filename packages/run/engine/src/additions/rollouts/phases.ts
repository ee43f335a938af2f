import type { ResourceInstanceChange } from "@landform/plan";
import { pendingReads } from "./fleets.js";
import { isInService } from "./standings.js";
import type { FleetWave, RollingFleet } from "./waves.js";

/** One walk of the apply graph. */
export type Phase = GatePhase | WavePhase | ClosingPhase;

/** Reads health checks, and stores nothing that they return. */
export interface GatePhase {
  readonly kind: "gate";
  readonly fleet: RollingFleet;
  readonly reads: readonly ResourceInstanceChange[];
}

export interface WavePhase extends FleetWave {
  readonly kind: "wave";
  readonly fleet: RollingFleet;
  /** From 1, within its fleet. */
  readonly number: number;
}

/** Makes the changes that have waited for the last wave, and reads the fleet's checks for good. */
export interface ClosingPhase {
  readonly kind: "closing";
  readonly fleet: RollingFleet;
}

/** The walks of an apply, in their order. */
export function phasesOf(fleets: readonly RollingFleet[]): readonly Phase[] {
  return fleets.flatMap((fleet): readonly Phase[] => {
    const firstInService = fleet.waves.findIndex(({ standing }) => isInService(standing));
    const gate = (reads: readonly ResourceInstanceChange[]): readonly Phase[] =>
      reads.length === 0 ? [] : [{ kind: "gate", fleet, reads }];
    const waves = fleet.waves.flatMap((wave, index): readonly Phase[] => [
      ...(isInService(wave.standing)
        ? gate([...fleet.checks, ...(index === firstInService ? idleReads(fleet) : [])])
        : []),
      { kind: "wave", fleet, number: index + 1, ...wave },
    ]);
    // The schedule drops from this last gate what the closing walk has just read.
    return [...waves, { kind: "closing", fleet }, ...gate(fleet.checks)];
  });
}

/** The health checks of the members that are in no wave. */
export function idleReads({ members, waves }: RollingFleet): readonly ResourceInstanceChange[] {
  const inWaves = new Set(waves.flatMap((wave) => wave.members));
  return members.filter((member) => !inWaves.has(member)).flatMap(pendingReads);
}
