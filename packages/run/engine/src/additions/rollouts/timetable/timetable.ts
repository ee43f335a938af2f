import type { Plan, ResourceInstanceChange } from "@landform/plan";
import type { BuiltApplyGraph } from "../../../graph/build-apply-graph.js";
import { ChangedBlocks } from "../../common/changed-blocks.js";
import type { RollingFleet } from "../members/waves.js";
import { setEarliestPhases, setLatestPhases } from "./bounds.js";
import { earlyCreations } from "./early-creations.js";
import { findGates, type Gates } from "./gates.js";
import { type Phase, phasesOf } from "./phases.js";
import { findRoles } from "./roles.js";
import { type DraftStep, draftSteps, neverNeeded, noPhase, type Step } from "./steps.js";

/**
 * Assigns each vertex of the apply graph to a phase of the rollout, such as a wave. The plan and its apply compute the
 * same timetable.
 */
export interface Timetable {
  readonly phases: readonly Phase[];
  /** All steps in topological order: each step comes after its dependencies. */
  readonly steps: readonly Step[];
  readonly gates: Gates;
  /** The creations that run in the first wave, although their members belong to later waves. */
  readonly earlyCreations: ReadonlySet<ResourceInstanceChange>;
}

export function makeTimetable(built: BuiltApplyGraph, fleets: readonly RollingFleet[], plan: Plan): Timetable {
  const { graph, configVertices, input, facts } = built;
  const phases = phasesOf(fleets);
  const blocks = new ChangedBlocks(plan.changes, configVertices, { ...input, facts });
  const early = new Set(fleets.flatMap((fleet) => earlyCreations(fleet, blocks)));
  const steps = draftSteps(graph, findRoles(graph, phases, early, plan));
  const gates = findGates(steps, phases, blocks);
  setEarliestPhases(steps);
  setLatestPhases(steps, gates.needs);
  assignPhases(steps, phases);
  postponeDestructions(steps);
  return { phases, steps, gates, earlyCreations: early };
}

/**
 * Set the `phase` of each step. A step outside the cluster's members runs in the first phase that needs it. If no phase
 * needs it, the step runs after the last wave of the cluster that it depends on, or else as early as possible.
 */
function assignPhases(steps: readonly DraftStep[], phases: readonly Phase[]): void {
  const firstWave = phases.findIndex(({ kind }) => kind === "wave");
  const closings = new Map(phases.flatMap(({ kind, fleet }, at) => (kind === "closing" ? [[fleet, at] as const] : [])));
  for (const step of steps) {
    const { role } = step;
    for (const other of step.dependencies) {
      step.phase = Math.max(step.phase, other.phase);
      step.follows = Math.max(step.follows, other.follows);
    }
    if (role.kind === "member") [step.phase, step.follows] = [role.phase, role.phase];
    else if (role.kind === "check") step.phase = Math.max(step.phase, role.closing);
    else if (role.kind === "outside" && step.latest !== neverNeeded)
      [step.phase, step.follows] = [step.latest, noPhase];
    else if (role.kind === "outside") {
      const followed = phases[step.follows]?.fleet;
      step.phase = Math.max(step.phase, (followed && closings.get(followed)) ?? firstWave);
    }
  }
}

/**
 * Delay each destruction outside the cluster that no member waits for, until the first step that does wait for it.
 * Otherwise a replaced object would be missing during the whole rollout.
 */
function postponeDestructions(steps: readonly DraftStep[]): void {
  const barriers = new Map<Step, number>();
  for (const step of steps.toReversed()) {
    const awaited = step.dependents.reduce(
      (first, other) => Math.min(first, barriers.get(other) ?? other.phase),
      neverNeeded,
    );
    const isFree = step.role.kind === "outside" && step.latest === neverNeeded;
    if (isFree && step.vertex.kind === "destroy" && awaited !== neverNeeded) step.phase = Math.max(step.phase, awaited);
    if (step.role.kind === "barrier") barriers.set(step, awaited);
  }
}
