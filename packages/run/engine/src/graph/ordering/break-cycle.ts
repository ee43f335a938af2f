import type { GraphDraft } from "@landform/dag";
import { addToGroup } from "@landform/diagnostics";
import type { Vertex } from "../vertex.js";

/** Undefined for an edge that must stay. Of the others, those with a lower rank are kept first. */
export type EdgeRank = (vertex: Vertex, waitsFor: Vertex) => number | undefined;

/** Starting without any optional edge between the `members` of a cycle, keep each one that closes no cycle. */
export function breakCycle(draft: GraphDraft<Vertex>, members: ReadonlySet<Vertex>, rankOf: EdgeRank): void {
  const optional = new Map<number, Map<Vertex, Vertex[]>>();
  const dependents = new Map<Vertex, Vertex[]>();
  for (const vertex of members) {
    for (const waitsFor of draft.dependenciesOf(vertex)) {
      if (!members.has(waitsFor)) continue;
      const rank = rankOf(vertex, waitsFor);
      if (rank === undefined) {
        addToGroup(dependents, waitsFor, vertex);
        continue;
      }
      const edges = optional.get(rank) ?? new Map<Vertex, Vertex[]>();
      addToGroup(edges, vertex, waitsFor);
      optional.set(rank, edges);
    }
  }
  for (const [, edges] of [...optional].sort(([a], [b]) => a - b)) {
    for (const [vertex, dependencies] of edges) {
      const later = new Set([vertex]);
      for (const each of later) for (const dependent of dependents.get(each) ?? []) later.add(dependent);
      const dropped = new Set(dependencies.filter((waitsFor) => later.has(waitsFor)));
      draft.disconnect(vertex, (waitsFor) => dropped.has(waitsFor));
      for (const waitsFor of dependencies) if (!dropped.has(waitsFor)) addToGroup(dependents, waitsFor, vertex);
    }
  }
}
