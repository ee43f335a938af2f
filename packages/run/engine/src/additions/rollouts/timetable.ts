import type { Plan } from "@landform/plan";
import type { BuiltApplyGraph } from "../../graph/build-apply-graph.js";
import { ChangedBlocks } from "../common/changed-blocks.js";
import { type Bounds, findBounds, neverNeeded, noPhase, type RoledGraph } from "./bounds.js";
import { findGates, type Gates } from "./gates.js";
import { type Phase, phasesOf } from "./phases.js";
import { findRoles } from "./roles.js";
import type { RollingFleet } from "./waves.js";

/** In which walk each vertex of an apply graph runs. A plan and its apply compute the same timetable. */
export interface Timetable extends RoledGraph, Bounds {
  readonly phases: readonly Phase[];
  readonly gates: Gates;
  /** By the index of a vertex: the phase in which it runs for good. Earlier ones may evaluate or read it provisionally. */
  readonly finalPhase: Int32Array;
  /** By the index of a vertex: the last phase with a member's step that it follows, or `noPhase`. */
  readonly follows: Int32Array;
}

export function makeTimetable(built: BuiltApplyGraph, fleets: readonly RollingFleet[], plan: Plan): Timetable {
  const { graph, configVertices, input, facts } = built;
  const phases = phasesOf(fleets);
  const roled = { graph, roles: findRoles(graph, phases, plan) };
  const gates = findGates(roled, phases, new ChangedBlocks(plan.changes, configVertices, { ...input, facts }));
  const bounds = findBounds(roled, gates.needs);
  const { finalPhase, follows } = assignPhases(roled, bounds, phases);
  postponeDestructions(roled, bounds, finalPhase);
  return { ...roled, ...bounds, phases, gates, finalPhase, follows };
}

/**
 * An outside step runs with the first wave that needs it. If none does, it runs after the last wave of the fleet that it
 * depends on, or else as early as it can.
 */
function assignPhases({ graph, roles }: RoledGraph, { order, latest }: Bounds, phases: readonly Phase[]) {
  const firstWave = phases.findIndex(({ kind }) => kind === "wave");
  const closings = new Map(phases.flatMap(({ kind, fleet }, at) => (kind === "closing" ? [[fleet, at] as const] : [])));
  const closingOf = phases.map(({ fleet }) => closings.get(fleet));
  const finalPhase = new Int32Array(roles.length);
  const follows = new Int32Array(roles.length);
  for (const index of order) {
    const role = roles[index];
    let ready = 0;
    let followed = noPhase;
    for (const other of graph.dependencies[index] ?? []) {
      ready = Math.max(ready, finalPhase[other] ?? 0);
      followed = Math.max(followed, follows[other] ?? noPhase);
    }
    const needed = latest[index] ?? neverNeeded;
    if (role?.kind === "member") [ready, followed] = [role.phase, role.phase];
    else if (role?.kind === "check") ready = Math.max(ready, role.closing);
    else if (role?.kind === "outside" && needed !== neverNeeded) [ready, followed] = [needed, noPhase];
    else if (role?.kind === "outside") ready = Math.max(ready, closingOf[followed] ?? firstWave);
    finalPhase[index] = ready;
    follows[index] = followed;
  }
  return { finalPhase, follows };
}

/** An old object that no member needs gone stays until something does, so that it is not missing throughout. */
function postponeDestructions({ graph, roles }: RoledGraph, { order, latest }: Bounds, finalPhase: Int32Array): void {
  const awaitedIn = new Int32Array(roles.length).fill(neverNeeded);
  for (const index of order.toReversed()) {
    let awaited = neverNeeded;
    for (const other of graph.dependents[index] ?? []) awaited = Math.min(awaited, awaitedIn[other] ?? neverNeeded);
    const isFree = roles[index]?.kind === "outside" && latest[index] === neverNeeded;
    if (isFree && graph.vertices[index]?.kind === "destroy" && awaited !== neverNeeded)
      finalPhase[index] = Math.max(finalPhase[index] ?? 0, awaited);
    awaitedIn[index] = roles[index]?.kind === "barrier" ? awaited : (finalPhase[index] ?? 0);
  }
}
