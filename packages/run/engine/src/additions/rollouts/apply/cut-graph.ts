import type { Graph } from "@landform/dag";
import { memoize } from "@landform/diagnostics";
import type { Vertex } from "../../../graph/vertex.js";
import { isOptional } from "../timetable/bounds.js";
import type { Phase } from "../timetable/phases.js";
import { inGraphOrder, type Step } from "../timetable/steps.js";
import type { Timetable } from "../timetable/timetable.js";

/** A provisional vertex gives its value to this walk only. To pass a vertex keeps the order around it. */
type Treatment = "final" | "provisional" | "pass";

export interface CutGraph {
  readonly graph: Graph<Vertex>;
  /** For each vertex of `graph`. */
  readonly places: ReadonlyMap<Vertex, { readonly step: Step; readonly treatment: Treatment }>;
}

/** The part of the apply graph that one phase walks: its own vertices, and the values that they need and are not final yet. */
export function cutGraph(timetable: Timetable, phase: number): CutGraph {
  const treatments = new Map<Step, Treatment>();
  const current = timetable.phases[phase];
  for (const step of stepsByPhase(timetable).get(phase) ?? []) treatments.set(step, "final");
  for (const step of gateReads(timetable, phase)) if (!treatments.has(step)) treatments.set(step, "provisional");
  // Iterating over the map also visits what is added meanwhile.
  for (const step of treatments.keys()) {
    for (const other of step.dependencies) {
      // The check of a later fleet may fail until that fleet is repaired, so it holds up no deletion of this one.
      if (treatments.has(other) || (isCheckOfOthers(other, current) && isOptional(step, other))) continue;
      const treatment = treatmentOfDependency(other, phase, current?.kind === "gate");
      if (treatment !== undefined) treatments.set(other, treatment);
    }
  }
  return subgraph(treatments);
}

/** The steps that run for good in each phase. */
export const stepsByPhase = memoize(({ steps }: Timetable) =>
  Map.groupBy(
    steps.filter(({ role }) => role.kind !== "barrier"),
    ({ phase }) => phase,
  ),
);

/** A check is read again unless the closing walk has just read it. Its inputs are read only while they are pending. */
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

/** Undefined for what is done, and for the steps of later phases, which this walk does without. */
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
