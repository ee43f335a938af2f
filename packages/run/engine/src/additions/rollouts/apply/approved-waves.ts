import type { Diagnostic } from "@landform/diagnostics";
import type { Plan } from "@landform/plan";
import { type AssessedFleet, isDisturbed } from "../members/assess-fleets.js";
import type { RollingFleet } from "../members/waves.js";
import { refusal } from "../refusals/refusal.js";

/**
 * The clusters with the waves that the user approved in the plan. The waves are not computed again, because another
 * landform release may have made the plan and divided the members differently.
 */
export function approvedWaves(fleets: readonly AssessedFleet[], { rollouts = [] }: Plan): readonly RollingFleet[] {
  return fleets.flatMap((fleet) => {
    const byAddress = new Map(fleet.members.map((member) => [member.address, member]));
    const waves = rollouts
      .filter(({ label }) => label === fleet.rule.pattern.text)
      .flatMap((rollout) => rollout.waves)
      .map(({ members }) => members.flatMap(({ address }) => byAddress.get(address) ?? []))
      .filter((wave) => wave.length > 0);
    return waves.length === 0 ? [] : [{ ...fleet, waves }];
  });
}

/**
 * An error for each cluster of which a saved plan would change more members at once than `rollout` allows. Release 0.10
 * saved such plans: it planned no waves if all members looked damaged.
 */
export function oversizedWaves(
  fleets: readonly AssessedFleet[],
  rolling: readonly RollingFleet[],
): readonly Diagnostic[] {
  return fleets.flatMap((fleet) => {
    const waves = rolling.find(({ rule }) => rule === fleet.rule)?.waves ?? [fleet.members];
    const count = waves.map((wave) => wave.filter(isDisturbed).length).find((each) => each > fleet.size);
    if (count === undefined) return [];
    const detail = `This plan would change ${count} existing members at once, although the rule allows ${fleet.size}. An earlier release has saved it. Create a new plan and apply that one.`;
    return [refusal(fleet, detail)];
  });
}
