import type { Graph } from "@landform/dag";
import { groupBy, memoize } from "@landform/diagnostics";
import type { Vertex } from "../../graph/vertex.js";
import type { Timetable } from "./timetable.js";

/** A provisional vertex gives its value to this walk only. To pass a vertex keeps the order around it. */
export type Treatment = "final" | "provisional" | "pass";

export interface CutGraph {
  readonly graph: Graph<Vertex>;
  /** For each vertex of `graph`. */
  readonly places: ReadonlyMap<Vertex, { readonly index: number; readonly treatment: Treatment }>;
}

/** The part of the apply graph that one phase walks: its own vertices, and the values that they need and are not final yet. */
export function cutGraph(timetable: Timetable, phase: number): CutGraph {
  const treatments = new Map<number, Treatment>();
  for (const index of verticesByPhase(timetable).get(phase) ?? []) treatments.set(index, "final");
  for (const index of gateReads(timetable, phase)) if (!treatments.has(index)) treatments.set(index, "provisional");
  // Iterating over the map also visits what is added meanwhile.
  for (const index of treatments.keys()) {
    for (const other of timetable.graph.dependencies[index] ?? []) {
      const treatment = treatments.has(other) ? undefined : treatmentOfDependency(other, phase, timetable);
      if (treatment !== undefined) treatments.set(other, treatment);
    }
  }
  return subgraph(timetable.graph, treatments);
}

const verticesByPhase = memoize(({ roles, finalPhase }: Timetable) => {
  const working = [...roles.keys()].filter((index) => roles[index]?.kind !== "barrier");
  return groupBy(working, (index) => finalPhase[index]);
});

/** A check is read again unless the closing walk has just read it. Its inputs are read only while they are pending. */
function gateReads({ gates, roles, finalPhase }: Timetable, phase: number): readonly number[] {
  return [...(gates.reads.get(phase) ?? [])].filter((index) => {
    const final = finalPhase[index] ?? 0;
    const kind = roles[index]?.kind;
    return kind === "check" ? final !== phase - 1 : kind === "passive" || final > phase;
  });
}

/** Undefined for what is done, and for the steps of later phases, which this walk does without. */
function treatmentOfDependency(
  index: number,
  phase: number,
  { roles, phases, finalPhase }: Timetable,
): Treatment | undefined {
  const kind = roles[index]?.kind;
  if (kind === "barrier") return "pass";
  if ((finalPhase[index] ?? 0) < phase || kind === "member" || kind === "outside") return undefined;
  return kind === "value" || (kind === "check" && phases[phase]?.kind !== "gate") ? "provisional" : "pass";
}

function subgraph(whole: Graph<Vertex>, treatments: ReadonlyMap<number, Treatment>): CutGraph {
  const kept = [...treatments].sort(([a], [b]) => a - b);
  const numbers = new Map(kept.map(([index], number) => [index, number]));
  const places = new Map<Vertex, { index: number; treatment: Treatment }>();
  const dependents = kept.map((): number[] => []);
  const dependencies = kept.map(([index, treatment], number) => {
    const vertex = whole.vertices[index];
    if (vertex !== undefined) places.set(vertex, { index, treatment });
    const awaited = (whole.dependencies[index] ?? [])
      .map((other) => numbers.get(other))
      .filter((other) => other !== undefined);
    for (const other of awaited) dependents[other]?.push(number);
    return awaited;
  });
  return { graph: { vertices: [...places.keys()], dependencies, dependents }, places };
}
