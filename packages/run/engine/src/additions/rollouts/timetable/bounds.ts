// Computes the earliest and the latest phase of a rollout in which each step can run.
//
// The apply graph orders whole blocks: for example, each volume attachment waits for all nodes. A rollout drops the
// edges between different members. The remaining edges limit when the steps outside the members can run.

import { isNameWait } from "../../name-waits/connect-name-reusers.js";
import type { GateNeed } from "./gates.js";
import { isRead } from "./roles.js";
import { type DraftStep, noPhase, type Step } from "./steps.js";

/**
 * Set `earliest` on each step: the last phase whose member changes the step has to wait for.
 *
 * Terraform destroys old objects before it creates or updates related ones. A creation or an update may ignore that
 * order, so that a launch template can be updated while old nodes still run. A destruction may not, and neither may an
 * object that reuses the name of a destroyed one.
 */
export function setEarliestPhases(steps: readonly DraftStep[]): void {
  /**
   * The phase of each member's destruction. For a barrier vertex, the last phase among the destructions that it waits
   * for.
   */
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

/** Set `latest` on each step: the first phase that needs the step's result. Call `setEarliestPhases` first. */
export function setLatestPhases(steps: readonly DraftStep[], gateNeeds: ReadonlyMap<Step, GateNeed>): void {
  for (const step of steps.toReversed()) {
    const need = gateNeeds.get(step);
    if (step.role.kind === "member") step.latest = step.role.phase;
    else if (need !== undefined && (!need.isOnlyOrder || step.earliest < need.phase))
      step.latest = Math.min(step.latest, need.phase);
    for (const other of bindingDependencies(step)) other.latest = Math.min(other.latest, step.latest);
  }
}

/**
 * Whether a rollout may ignore the edge from a step to `dependency`. That is so if a destruction waits for the read of
 * a data source, because a destruction uses no value of the read.
 */
export function isOptional({ vertex }: Step, dependency: Step): boolean {
  const waiting = vertex.kind === "barrier" ? vertex.precedes : vertex;
  return waiting?.kind === "destroy" && isRead(dependency.vertex);
}

function bindingDependencies(step: DraftStep): readonly DraftStep[] {
  return step.dependencies.filter((other) => !isOptional(step, other));
}
