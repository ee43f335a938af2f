import { configResourceOf, formatConfigResource } from "@landform/addrs";
import { findCycles, type GraphDraft } from "@landform/dag";
import type { State } from "@landform/state";
import type { ApplyGraphInput } from "../apply-graph-input.js";
import type { ApplyVertex, DestroyVertex, Vertex } from "../vertex.js";
import { breakCycle } from "./break-cycle.js";
import { isDestroyedLate, objectBefore } from "./object-before.js";

/**
 * The object of a deleted block keeps its `create_before_destroy`, and so waits for the changes around it. But what it
 * depended on no longer inherits the setting, and may have to be destroyed before those changes. Where that closes a
 * cycle, the deletion waits only for the changes that can precede it. Dependents are still destroyed first.
 * Needs the edges between changes.
 */
export function hastenDeletions(draft: GraphDraft<Vertex>, { plan: { priorState } }: ApplyGraphInput): void {
  const isLateDeletion = (vertex: Vertex): boolean =>
    vertex.kind === "destroy" && vertex.change.change.action === "delete" && isDestroyedLate(vertex, priorState);
  if (![...draft.vertices()].some(isLateDeletion)) return;
  for (const cycle of findCycles(draft.finish()).filter((members) => members.some(isLateDeletion))) {
    const steps = new Map(cycle.map((vertex) => [vertex, stepOf(vertex, draft)]));
    breakCycle(draft, new Set(cycle), (vertex, waitsFor) => {
      const isInsideGroup =
        (vertex.kind === "barrier" && vertex.precedes === undefined) ||
        (waitsFor.kind === "barrier" && waitsFor.precedes !== undefined);
      const [step, earlier] = [steps.get(vertex), steps.get(waitsFor)];
      return isInsideGroup || !step || !earlier ? undefined : rankOf(step, earlier, priorState);
    });
  }
}

type Step = ApplyVertex | DestroyVertex;

/** The first matters most: an object that is still in use often cannot be destroyed. */
const ranks = {
  destroyAfterDependentChanges: 0,
  changeAfterDependencyIsDestroyed: 1,
  destroyAfterDependencyChanges: 2,
};

function rankOf(step: Step, earlier: Step, state: State): number | undefined {
  if (step.kind === earlier.kind || step.change === earlier.change) return undefined;
  const block = formatConfigResource(configResourceOf(earlier.change.address));
  const isDependency = objectBefore(state, step.change)?.dependencies.includes(block) === true;
  if (step.kind === "apply") return isDependency ? ranks.changeAfterDependencyIsDestroyed : undefined;
  if (!isDestroyedLate(step, state)) return undefined;
  return isDependency ? ranks.destroyAfterDependencyChanges : ranks.destroyAfterDependentChanges;
}

/** A barrier stands for a group of like steps, so any of them describes it. */
function stepOf(vertex: Vertex, draft: GraphDraft<Vertex>): Step | undefined {
  const [step] =
    vertex.kind === "barrier" ? (vertex.precedes ? [vertex.precedes] : draft.dependenciesOf(vertex)) : [vertex];
  return step?.kind === "apply" || step?.kind === "destroy" ? step : undefined;
}
