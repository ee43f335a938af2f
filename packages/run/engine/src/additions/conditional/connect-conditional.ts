import type { GraphDraft } from "@landform/dag";
import type { Plan } from "@landform/plan";
import type { ApplyGraphInput } from "../../graph/apply-graph-input.js";
import { type ChangeGroup, ChangeGroups } from "../../graph/ordering/change-groups.js";
import { connectUnlessCyclic } from "../../graph/ordering/connect-unless-cyclic.js";
import { GroupEdges } from "../../graph/ordering/group-edges.js";
import type { ApplyVertex, Vertex } from "../../graph/vertex.js";

/**
 * Make each conditional change wait for the conditional changes of all instances of the blocks that it depends on. That
 * holds even if it refers to only one instance, because its old object may belong to another. Run this after the edges
 * between changes are added.
 */
export function connectConditional(draft: GraphDraft<Vertex>, input: ApplyGraphInput): void {
  const edges = new GroupEdges(draft);
  const wanted = [...conditionalParents(draft.vertices(), input)].flatMap(([vertex, parents]) =>
    parents.flatMap((group) => edges.endOf(group) ?? []).map((waitsFor) => ({ vertex, waitsFor })),
  );
  connectUnlessCyclic(draft, wanted);
}

/** For each conditional change, the conditional changes of the blocks that it depends on, directly or indirectly. */
function conditionalParents(
  vertices: Iterable<Vertex>,
  { plan, facts }: Pick<ApplyGraphInput, "plan" | "facts">,
): ReadonlyMap<ApplyVertex, readonly ChangeGroup[]> {
  if (!hasConditionalChanges(plan)) return new Map();
  const conditional = [...vertices]
    .filter((each) => each.kind === "apply")
    .filter(({ change }) => change.condition !== undefined);
  const groups = new ChangeGroups(conditional, plan.priorState);
  const parentsOf = ({ resource, change }: ApplyVertex): readonly ChangeGroup[] =>
    (facts.get(resource)?.dependencies ?? []).flatMap((block) => groups.find("changed", block, change.address) ?? []);
  return new Map(conditional.map((vertex) => [vertex, parentsOf(vertex)]));
}

export function hasConditionalChanges({ changes }: Plan): boolean {
  return changes.some(({ condition }) => condition !== undefined);
}
