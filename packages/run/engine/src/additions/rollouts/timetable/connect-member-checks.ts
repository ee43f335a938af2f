import type { GraphDraft } from "@landform/dag";
import type { ApplyGraphInput } from "../../../graph/apply-graph-input.js";
import { connectUnlessCyclic } from "../../../graph/ordering/connect-unless-cyclic.js";
import type { Vertex } from "../../../graph/vertex.js";
import { callsProvider } from "../../../walk/apply/planned-operations.js";
import { findFleets } from "../members/fleets.js";
import { isRead } from "./roles.js";

/** Read a member's listed data sources after all its changes, except those that need the result. Needs all other orders. */
export function connectMemberChecks(draft: GraphDraft<Vertex>, { plan }: ApplyGraphInput): void {
  const vertices = [...draft.vertices()].filter((vertex) => vertex.kind === "apply" || vertex.kind === "destroy");
  const steps = Map.groupBy(vertices, ({ change }) => change);
  const members = findFleets(plan.lifecycleRules ?? [], plan.changes, plan.previousRunState).flatMap(
    (fleet) => fleet.members,
  );
  const edges = members.flatMap(({ parts }) => {
    const listed = parts.filter(({ isSibling }) => isSibling).flatMap(({ change }) => steps.get(change) ?? []);
    const changes = parts.flatMap(({ change }) => steps.get(change) ?? []).filter(callsProvider);
    return listed.filter(isRead).flatMap((vertex) => {
      const awaited = draft.dependenciesOf(vertex);
      return changes.filter((step) => !awaited.has(step)).map((waitsFor) => ({ vertex, waitsFor }));
    });
  });
  connectUnlessCyclic(draft, edges);
}
