import { formatAbsProviderConfig } from "@landform/addrs";
import { findCycles, type GraphDraft } from "@landform/dag";
import type { ApplyGraphInput } from "../apply-graph-input.js";
import type { Vertex } from "../vertex.js";
import { breakCycle } from "./break-cycle.js";

/**
 * Do not wait for the destruction of another provider's object where that closes a cycle. A cluster cannot wait for
 * the objects inside it if their provider is configured from the changed cluster. A destroy plan changes nothing that
 * providers wait for, and keeps all edges. Needs all edges.
 */
export function dropEdgesBetweenProviders(draft: GraphDraft<Vertex>, { plan }: ApplyGraphInput): void {
  if (plan.mode === "destroy") return;
  const kinds = Array.from(draft.vertices(), ({ kind }) => kind);
  if (!kinds.includes("destroy") || kinds.indexOf("provider") === kinds.lastIndexOf("provider")) return;
  for (const cycle of findCycles(draft.finish())) {
    const members = new Set(cycle);
    keepOrderOutside(members, draft);
    breakCycle(draft, members, (vertex, waitsFor) => (isBetweenProviders(vertex, waitsFor) ? 0 : undefined));
  }
}

/** A barrier waits on behalf of all instances of a block. Those that are not part of the cycle get its edges themselves. */
function keepOrderOutside(cycle: ReadonlySet<Vertex>, draft: GraphDraft<Vertex>): void {
  for (const vertex of [...draft.vertices()].filter((each) => !cycle.has(each))) {
    const barriers = [...draft.dependenciesOf(vertex)].filter((each) => each.kind === "barrier" && cycle.has(each));
    for (const barrier of barriers)
      for (const waitsFor of draft.dependenciesOf(barrier))
        if (isBetweenProviders(barrier, waitsFor)) draft.connect({ vertex, waitsFor });
  }
}

function isBetweenProviders(vertex: Vertex, waitsFor: Vertex): boolean {
  if (waitsFor.kind !== "destroy") return false;
  if (vertex.kind === "barrier") return vertex.precedes !== undefined && isBetweenProviders(vertex.precedes, waitsFor);
  if (vertex.kind !== "apply" && vertex.kind !== "destroy") return false;
  return formatAbsProviderConfig(vertex.change.provider) !== formatAbsProviderConfig(waitsFor.change.provider);
}
