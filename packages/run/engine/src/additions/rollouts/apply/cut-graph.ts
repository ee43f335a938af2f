import type { Graph } from "@landform/dag";
import { memoize } from "@landform/diagnostics";
import type { Vertex } from "../../../graph/vertex.js";
import { isOptional } from "../timetable/bounds.js";
import type { Phase } from "../timetable/phases.js";
import { inGraphOrder, type Step } from "../timetable/steps.js";
import type { Timetable } from "../timetable/timetable.js";

/**
 * What one phase of a rollout does with a vertex:
 *
 * - `final`: run it and keep the result.
 * - `provisional`: run it to get a value for this phase only.
 * - `pass`: do nothing. The vertex is included only to keep the order of the vertices around it.
 */
type Treatment = "final" | "provisional" | "pass";

export interface CutGraph {
  readonly graph: Graph<Vertex>;
  /** For each vertex of `graph`, its step in the timetable and what this phase does with it. */
  readonly places: ReadonlyMap<Vertex, { readonly step: Step; readonly treatment: Treatment }>;
}

/**
 * The subgraph of the apply graph that one phase of a rollout walks: the vertices assigned to that phase, and the
 * values that they need but that are not final yet.
 */
export function cutGraph(timetable: Timetable, phase: number): CutGraph {
  const treatments = new Map<Step, Treatment>();
  const current = timetable.phases[phase];
  for (const step of stepsByPhase(timetable).get(phase) ?? []) treatments.set(step, "final");
  for (const step of gateReads(timetable, phase)) if (!treatments.has(step)) treatments.set(step, "provisional");
  // Iterating over the map also visits the steps that the loop adds to it.
  for (const step of treatments.keys()) {
    for (const other of step.dependencies) {
      // A deletion does not wait for the health check of another cluster, because that check may fail until the other
      // cluster's own rollout has repaired it.
      if (treatments.has(other) || (isCheckOfOthers(other, current) && isOptional(step, other))) continue;
      const treatment = treatmentOfDependency(other, phase, current?.kind === "gate");
      if (treatment !== undefined) treatments.set(other, treatment);
    }
  }
  return subgraph(treatments);
}

/** The steps by the phase in which they run for the last time and their results are kept. */
export const stepsByPhase = memoize(({ steps }: Timetable) =>
  Map.groupBy(
    steps.filter(({ role }) => role.kind !== "barrier"),
    ({ phase }) => phase,
  ),
);

/**
 * The data sources to read in `phase`, if it is a health-check phase. A cluster-wide check is left out if the previous
 * phase has just read it. A data source that only supplies a check's arguments is left out once its final read is done.
 */
function gateReads({ gates, phases }: Timetable, phase: number): readonly Step[] {
  const gate = phases[phase];
  return [...((gate && gates.reads.get(gate)) ?? [])].filter((step) => {
    if (step.role.kind === "check") return step.phase !== phase - 1;
    return step.role.kind !== "outside" || step.phase > phase;
  });
}

function isCheckOfOthers({ vertex, role }: Step, phase: Phase | undefined): boolean {
  return role.kind === "check" && vertex.kind === "apply" && phase?.fleet.checks.includes(vertex.change) === false;
}

/**
 * What `phase` does with a step that one of its steps depends on. Undefined if the step is left out, because it has
 * already run or is a change that belongs to a later phase.
 */
function treatmentOfDependency(step: Step, phase: number, isGate: boolean): Treatment | undefined {
  const { kind } = step.role;
  if (kind === "barrier") return "pass";
  if (step.phase < phase || kind === "member" || kind === "outside") return undefined;
  return kind === "value" || (kind === "check" && !isGate) ? "provisional" : "pass";
}

function subgraph(treatments: ReadonlyMap<Step, Treatment>): CutGraph {
  const steps = inGraphOrder(treatments.keys());
  const numbers = new Map(steps.map((step, number) => [step, number]));
  const dependents = steps.map((): number[] => []);
  const dependencies = steps.map((step, number) => {
    const awaited = step.dependencies.map((other) => numbers.get(other)).filter((other) => other !== undefined);
    for (const other of awaited) dependents[other]?.push(number);
    return awaited;
  });
  return {
    graph: { vertices: steps.map(({ vertex }) => vertex), dependencies, dependents },
    places: new Map(Array.from(treatments, ([step, treatment]) => [step.vertex, { step, treatment }])),
  };
}
