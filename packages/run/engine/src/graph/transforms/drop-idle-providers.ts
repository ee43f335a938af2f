import { formatAbsProviderConfig } from "@landform/addrs";
import type { GraphDraft } from "@landform/dag";
import { doubtingProviders } from "@landform/plan";
import type { ApplyGraphInput } from "../apply-graph-input.js";
import type { Vertex } from "../vertex.js";

/** Drop providers that nothing is to be done with, and the leftovers of planning. Needs all changes. */
export function dropIdleProviders(draft: GraphDraft<Vertex>, { plan }: Pick<ApplyGraphInput, "plan">): void {
  const doubting = new Set(doubtingProviders(plan).map(formatAbsProviderConfig));
  const graph = draft.finish();
  const kept = graph.vertices.filter((vertex, index) => {
    if (vertex.kind !== "provider") return vertex.kind !== "orphan";
    if (doubting.has(formatAbsProviderConfig(vertex.address))) return true;
    return (graph.dependents[index] ?? []).some((number) => graph.vertices[number]?.kind !== "orphan");
  });
  draft.retain(new Set(kept));
}
