import type { GraphDraft } from "@landform/dag";
import type { ApplyGraphInput } from "../graph/apply-graph-input.js";
import type { Vertex } from "../graph/vertex.js";
import { ChangeGroups } from "./change-groups.js";
import { connectUnlessCyclic } from "./connect-unless-cyclic.js";
import { GroupEdges } from "./group-edges.js";

/**
 * Read a data source after the objects of its dependencies are destroyed, so that it does not find them. That order is
 * given up where the destruction needs the read, for example to configure its provider. Needs the edges between changes.
 */
export function connectReads(draft: GraphDraft<Vertex>, { plan, facts }: ApplyGraphInput): void {
  const vertices = [...draft.vertices()];
  const reads = vertices
    .filter((each) => each.kind === "apply")
    .filter(({ change }) => change.change.action === "read");
  const destroys = vertices.filter((each) => each.kind === "destroy");
  const groups = new ChangeGroups(destroys, plan.priorState);
  const edges = new GroupEdges(draft);
  const wanted = reads.flatMap((vertex) =>
    (facts.get(vertex.resource)?.dependencies ?? []).flatMap((dependency) => {
      const waitsFor = edges.endOf(groups.find("destroyed early", dependency, vertex.change.address));
      return waitsFor === undefined ? [] : [{ vertex, waitsFor }];
    }),
  );
  connectUnlessCyclic(draft, wanted);
}
