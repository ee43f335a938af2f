import type { GraphDraft } from "@landform/dag";
import type { ApplyGraphInput } from "../../../graph/apply-graph-input.js";
import { connectUnlessCyclic } from "../../../graph/ordering/connect-unless-cyclic.js";
import type { Vertex } from "../../../graph/vertex.js";
import { callsProvider } from "../../../walk/apply/planned-operations.js";
import { findFleets } from "../members/fleets.js";
import { isRead } from "./roles.js";

/**
 * Add edges so that a member's health checks (its data sources in `rollout_with`) are read after all of the member's
 * changes, except for changes that depend on the check. Run this after all other edges are added.
 */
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
