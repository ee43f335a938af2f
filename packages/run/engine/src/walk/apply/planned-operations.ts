import { type Graph, walkGraph } from "@landform/dag";
import type { Plan } from "@landform/plan";
import type { ProviderOperation } from "@landform/state";
import type { ApplyVertex, DestroyVertex, Vertex } from "../../graph/vertex.js";
import { isMixed, precedencesIn } from "./deletions-first.js";

/** The provider calls of an apply graph, in the order that they have if all take equally long. */
export function plannedOperations(graph: Graph<Vertex>, plan: Plan): readonly ProviderOperation[] {
  const operations: ProviderOperation[] = [];
  // A walk whose visits are all synchronous has ended when it returns.
  void walkGraph(graph, {
    precedences: isMixed(plan) ? precedencesIn(graph) : undefined,
    visit: (vertex) => {
      if (callsProvider(vertex)) operations.push(operationAt(vertex));
      return "done";
    },
  });
  return operations;
}

/** How a journal names the provider call of a vertex. */
export function operationAt({ kind, change, deposedKey }: ApplyVertex | DestroyVertex): ProviderOperation {
  const { address } = change;
  if (kind === "destroy") return { address, action: "delete", ...(deposedKey !== undefined && { deposedKey }) };
  if (deposedKey !== undefined) return { address, action: "replace" };
  return { address, action: change.change.action === "update" ? "update" : "create" };
}

/** False for reads, and for objects that stay as they are. */
export function callsProvider(vertex: Vertex): vertex is ApplyVertex | DestroyVertex {
  if (vertex.kind !== "apply" && vertex.kind !== "destroy") return false;
  return vertex.change.address.resource.mode === "managed" && vertex.change.change.action !== "no-op";
}
