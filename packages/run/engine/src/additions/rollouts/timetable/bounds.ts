// The apply graph orders whole blocks: each attachment waits for all nodes. Waves keep only the edges within a member.
// This file finds what the remaining edges demand of the steps outside the members.

import { isNameWait } from "../../name-waits/connect-name-reusers.js";
import type { GateNeed } from "./gates.js";
import { isRead } from "./roles.js";
import { type DraftStep, noPhase, type Step } from "./steps.js";

/**
 * Terraform destroys old objects before it creates or updates anything around them. Such a change can do without that
 * order, as a template does that is updated while old nodes still run. A destruction cannot, and neither can a namesake.
 */
export function setEarliestPhases(steps: readonly DraftStep[]): void {
  /** For a member's destruction, and for a barrier that waits for some: the last of their phases. */
  const destructions = new Map<Step, number>();
  for (const step of steps) {
    const { vertex, role } = step;
    if (role.kind === "member") {
      if (vertex.kind === "destroy") destructions.set(step, role.phase);
      else step.earliest = role.phase;
      continue;
    }
    let needed = role.kind === "check" ? role.closing : noPhase;
    let destroyed = noPhase;
    for (const other of bindingDependencies(step)) {
      needed = Math.max(needed, other.earliest);
      destroyed = Math.max(destroyed, destructions.get(other) ?? noPhase);
    }
    step.earliest = vertex.kind === "destroy" || isNameWait(vertex) ? Math.max(needed, destroyed) : needed;
    if (role.kind === "barrier") destructions.set(step, destroyed);
  }
}

/** Needs `setEarliestPhases`. */
export function setLatestPhases(steps: readonly DraftStep[], gateNeeds: ReadonlyMap<Step, GateNeed>): void {
  for (const step of steps.toReversed()) {
    const need = gateNeeds.get(step);
    if (step.role.kind === "member") step.latest = step.role.phase;
    else if (need !== undefined && (!need.isOnlyOrder || step.earliest < need.phase))
      step.latest = Math.min(step.latest, need.phase);
    for (const other of bindingDependencies(step)) other.latest = Math.min(other.latest, step.latest);
  }
}

/** An object that is destroyed late waits for the reads around it, but needs no value of them. */
export function isOptional({ vertex }: Step, dependency: Step): boolean {
  const waiting = vertex.kind === "barrier" ? vertex.precedes : vertex;
  return waiting?.kind === "destroy" && isRead(dependency.vertex);
}

function bindingDependencies(step: DraftStep): readonly DraftStep[] {
  return step.dependencies.filter((other) => !isOptional(step, other));
}
