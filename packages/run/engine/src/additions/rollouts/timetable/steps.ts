import { type Graph, topologicalOrder } from "@landform/dag";
import type { Vertex } from "../../../graph/vertex.js";
import type { Role } from "./roles.js";

/**
 * A vertex of the apply graph, with the phases of the rollout in which it can run. Each phase is given as an index into
 * `Timetable.phases`.
 */
export type Step = Readonly<Omit<DraftStep, "dependencies" | "dependents">> & {
  readonly dependencies: readonly Step[];
  readonly dependents: readonly Step[];
};

/** The mutable form of a `Step`, used while `makeTimetable` assigns the phases. */
export interface DraftStep {
  readonly vertex: Vertex;
  /** The index of `vertex` in the apply graph. */
  readonly index: number;
  readonly role: Role;
  readonly dependencies: DraftStep[];
  readonly dependents: DraftStep[];
  /**
   * The step cannot run before this phase, because it needs a member's change from that phase. `noPhase` if it needs
   * none.
   */
  earliest: number;
  /** The first phase that needs the step's result, or `neverNeeded` if no member or health check needs it. */
  latest: number;
  /**
   * The phase in which the step runs for the last time and its result is kept. Earlier phases may evaluate or read it
   * to get a temporary value.
   */
  phase: number;
  /** The last phase with a member's change that the graph orders before this step, or `noPhase` if there is none. */
  follows: number;
}

export const noPhase = -1;
export const neverNeeded = 2 ** 31 - 1;

/** Create a step for each vertex of `graph`, in topological order: each step comes after its dependencies. */
export function draftSteps(graph: Graph<Vertex>, roleOf: (vertex: Vertex) => Role): readonly DraftStep[] {
  const steps = graph.vertices.map(
    (vertex, index): DraftStep => ({
      vertex,
      index,
      role: roleOf(vertex),
      dependencies: [],
      dependents: [],
      earliest: noPhase,
      latest: neverNeeded,
      phase: 0,
      follows: noPhase,
    }),
  );
  const stepsAt = (indexes: readonly number[] = []) => indexes.flatMap((index) => steps[index] ?? []);
  for (const step of steps) {
    for (const dependency of stepsAt(graph.dependencies[step.index])) {
      step.dependencies.push(dependency);
      dependency.dependents.push(step);
    }
  }
  return stepsAt(topologicalOrder(graph));
}

/** Sort `steps` as their vertices are listed in the graph, which is the order of the plan's changes. */
export function inGraphOrder(steps: Iterable<Step>): readonly Step[] {
  return [...steps].sort((a, b) => a.index - b.index);
}
