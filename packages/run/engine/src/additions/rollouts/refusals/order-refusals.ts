// The errors for plans whose dependencies make it impossible to apply them in waves.

import { formatAbsProviderConfig, formatAbsResourceInstance, formatConfigResource } from "@landform/addrs";
import type { Diagnostic } from "@landform/diagnostics";
import { type ApplyVertex, formatVertex, type Vertex } from "../../../graph/vertex.js";
import { blockNameOf } from "../../common/changed-blocks.js";
import { isNameWait } from "../../name-waits/connect-name-reusers.js";
import { disturbsObject, type Fleet } from "../members/fleets.js";
import type { Phase } from "../timetable/phases.js";
import { isRead } from "../timetable/roles.js";
import { inGraphOrder, type Step } from "../timetable/steps.js";
import type { Timetable } from "../timetable/timetable.js";
import { refusal } from "./refusal.js";

/**
 * An error for the first step whose dependencies contradict the order of the waves. Further conflicts are not reported,
 * because they mostly follow from the first.
 */
export function findConflict({ steps, phases }: Timetable): Diagnostic | undefined {
  for (const step of steps) {
    const { kind } = step.role;
    const found =
      kind === "member" ? memberConflict(step, phases) : kind === "outside" && outsideConflict(step, phases);
    if (found) return found;
  }
  return undefined;
}

/**
 * An error for each block that depends on cluster members, is in no rollout itself, and has several existing instances
 * that would all change at once.
 */
export function unlistedDependents({ steps, phases }: Timetable, fleets: readonly Fleet[]): readonly Diagnostic[] {
  const inFleets = new Set(
    fleets.flatMap(({ members }) => members.flatMap(({ parts }) => parts.map(({ change }) => change))),
  );
  const dependents = inGraphOrder(steps).flatMap(({ vertex, role, earliest }) => {
    if (vertex.kind !== "apply" || role.kind !== "outside") return [];
    const fleet = phases[earliest]?.fleet;
    return fleet !== undefined && disturbsObject(vertex.change) && !inFleets.has(vertex.change)
      ? [{ vertex, fleet }]
      : [];
  });
  return [...Map.groupBy(dependents, ({ vertex }) => blockNameOf(vertex.change))].flatMap(
    ([block, [first, ...others]]) => {
      if (first === undefined || others.length === 0) return [];
      const problem = `${block} depends on the members, and ${others.length + 1} of its instances would change at once.`;
      const wayOut = `If they have the keys of the members, add "${block}" to rollout_with. Otherwise give the block its own rollout, below this one:\n\n  lifecycle "${block}" { rollout = 1 }`;
      return [refusal(first.fleet, `${problem} ${wayOut}`, first.vertex.resource.config.range)];
    },
  );
}

/**
 * An error if a member's step must wait for a later wave. A member may depend on later members of its own cluster. It
 * may not reuse a name that one of them still has, or depend on a cluster whose rollout comes later.
 */
function memberConflict({ vertex, phase, dependencies }: Step, phases: readonly Phase[]): Diagnostic | undefined {
  const fleet = phases[phase]?.fleet;
  if (vertex.kind !== "apply" || fleet === undefined) return undefined;
  for (const awaited of dependencies) {
    if (awaited.earliest <= phase) continue;
    if (isNameWait(awaited.vertex)) return refusal(fleet, heldName(vertex, awaited), vertex.resource.config.range);
    const later = phases[awaited.earliest]?.fleet;
    if (awaited.vertex.kind !== "barrier" && later !== undefined && later !== fleet)
      return refusal(fleet, dependsOnLater(nameOf(vertex), later), vertex.resource.config.range);
  }
  return undefined;
}

function heldName(nameReuser: ApplyVertex, barrier: Step): string {
  const holder = (barrier.dependencies.toSorted((a, b) => b.phase - a.phase)[0] ?? barrier).vertex;
  return `${nameOf(nameReuser)} would take a name that ${nameOf(holder)} holds until a later wave. Give it another name. If only the address of the object has changed, add a moved block.`;
}

function dependsOnLater(name: string, { rule }: Fleet): string {
  return `${name} depends on the rollout of ${rule.pattern.text}, which comes later. Rollouts run in the order in which they are written: move that rule above this one.`;
}

/** An error for a step outside the members that would have to run both after one wave and before an earlier wave. */
function outsideConflict({ vertex, earliest, latest }: Step, phases: readonly Phase[]): Diagnostic | undefined {
  const [fleet, later] = [phases[latest]?.fleet, phases[earliest]?.fleet];
  if (earliest <= latest || fleet === undefined || later === undefined) return undefined;
  const range = vertex.kind === "apply" ? vertex.resource.config.range : undefined;
  if (later !== fleet && vertex.kind !== "destroy")
    return refusal(fleet, dependsOnLater(`The members need ${nameOf(vertex)}, which`, later), range);
  if (phases[latest]?.kind === "gate") {
    const detail = `A health check needs ${nameOf(vertex)}, which is not available until all members have changed. Let the check do without it, or apply it first, without a change to the members.`;
    return refusal(fleet, detail, range);
  }
  return refusal(fleet, betweenAllMembers(vertex), range);
}

function betweenAllMembers(vertex: Vertex): string {
  const name = nameOf(vertex);
  if (vertex.kind === "destroy") {
    const block = blockNameOf(vertex.change);
    return `${name} would have to be destroyed after all old members, and before the first new one. If its instances have the keys of the members, add "${block}" to rollout_with. Otherwise let it outlive the old members:\n\n  lifecycle "${block}" { create_before_destroy = true }`;
  }
  const problem = `${name} has to wait for all members, while each member has to wait for it.`;
  if (vertex.kind !== "apply")
    return `${problem} Take the objects that use it out of the members, and give them their own rollout below this one.`;
  const block = blockNameOf(vertex.change);
  if (isRead(vertex)) return `${problem} Add "${block}" to rollout_with, so that each wave reads it.`;
  return `${problem} Give each member its own instance of it, such as an attachment, and add that block to rollout_with. If create_before_destroy makes the old members wait for it, you can remove that setting instead.`;
}

function nameOf(vertex: Vertex): string {
  if ("change" in vertex) return formatAbsResourceInstance(vertex.change.address);
  if (vertex.kind === "provider") return formatAbsProviderConfig(vertex.address);
  return vertex.kind === "trigger"
    ? `An action of ${formatConfigResource(vertex.resource.address)}`
    : formatVertex(vertex);
}
