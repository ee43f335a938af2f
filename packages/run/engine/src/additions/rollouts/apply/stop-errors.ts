// The errors that explain why a rollout has stopped and what to do next. They are reported in addition to the error of
// the failed step.

import { formatAbsResourceInstance } from "@landform/addrs";
import { abridge, type Diagnostic } from "@landform/diagnostics";
import { errorAt } from "../../../diagnostics.js";
import type { ApplyVertex } from "../../../graph/vertex.js";
import { type AssessedFleet, type AssessedMember, isServing } from "../members/assess-fleets.js";
import { type Fleet, pendingReads } from "../members/fleets.js";
import { changesAtOnce } from "../members/waves.js";
import type { GatePhase, WavePhase } from "../timetable/phases.js";
import type { Verdict } from "./gatekeeper.js";

/**
 * Advice after a wave has failed, if any is needed. `failedChanges` are the cluster members for which an update or a
 * deletion has failed.
 */
export function failedWave(
  { fleet, members }: WavePhase,
  failedChanges: ReadonlySet<AssessedMember>,
): readonly Diagnostic[] {
  const unchecked = members.filter((member) => failedChanges.has(member) && pendingReads(member).length === 0);
  const paragraphs: string[] = [];
  if (unchecked.length > 0 && fleet.checks.length === 0) {
    paragraphs.push(
      `The change of ${namesOf(unchecked)} has failed, and may have taken it out of service. The next apply that has a change for it starts the rollout there. Make sure that it works before you revert the others.`,
    );
  }
  if (fleet.mayBeDown && !members.every(isServing)) paragraphs.push(...allAtOnceAdvice(fleet));
  return paragraphs.length === 0 ? [] : [stopped(fleet, paragraphs)];
}

export function failedGate({ fleet, next }: GatePhase, { failedMembers, hasFleetFailed }: Verdict): Diagnostic {
  const cause =
    failedMembers.length > 0
      ? `The health check of ${namesOf(failedMembers)} has failed, so no further member was changed. The next apply starts there. If it has no change for such a member, repair that member by hand, or select it with -replace.`
      : "A check of the whole fleet has failed, so no further member was changed. Apply again when it passes. To repair one member first, select it with -target.";
  // If the cluster-wide check passed before this apply's first wave, probably only the changed members are down, so the
  // cluster still has a quorum.
  const mayLackQuorum = failedMembers.length > 1 || (hasFleetFailed && (fleet.mayBeDown || next === fleet.waves[0]));
  return stopped(fleet, [cause, ...(mayLackQuorum ? allAtOnceAdvice(fleet) : [])]);
}

export function notStored({ fleet }: WavePhase, causes: readonly Diagnostic[]): Diagnostic {
  const cause = causes.find(({ severity }) => severity === "error");
  return stopped(fleet, [
    "The state could not be stored before the next wave, so that wave was not started. Apply again when the backend works.",
    ...(cause === undefined ? [] : [`${cause.summary}: ${cause.detail}`]),
  ]);
}

export function missingValue({ change, resource }: ApplyVertex): Diagnostic {
  const detail = `An argument of ${formatAbsResourceInstance(change.address)} needs an object that a later wave creates or reads. Apply that object first with -target, or take this block out of the members and give it its own rollout.`;
  return errorAt(resource.config.range, "Value of a later member is not available", detail);
}

/**
 * Explain how to change all members at once, because a cluster that has lost its quorum cannot be repaired one member
 * at a time.
 */
function allAtOnceAdvice(fleet: AssessedFleet): readonly string[] {
  if (changesAtOnce(fleet) || fleet.count < 2) return [];
  return [
    `If most members are down, and can only start together, apply once with rollout = ${fleet.count + 1}. That changes all members at once, including those that still work.`,
  ];
}

function namesOf(members: readonly AssessedMember[]): string {
  return abridge(
    members.map(({ address }) => address),
    10,
  ).join(", ");
}

function stopped({ rule }: Fleet, paragraphs: readonly string[]): Diagnostic {
  return errorAt(undefined, `Rollout of ${rule.pattern.text} stopped`, paragraphs.join("\n\n"));
}
