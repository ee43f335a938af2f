import type { GraphDraft } from "@landform/dag";
import { byStackInstance } from "../../stack-components.js";
import type { ApplyGraphInput } from "../apply-graph-input.js";
import type { Vertex } from "../vertex.js";
import { ChangeGroups } from "./change-groups.js";
import { connectUnlessCyclic, type OptionalEdge } from "./connect-unless-cyclic.js";
import { GroupEdges } from "./group-edges.js";

/**
 * Order a read like any other dependent: after the objects of its dependencies are destroyed, so that it does not find
 * them, but before those that are destroyed late. An edge that would close a cycle is left out, for example where the
 * read configures the provider of the destroyed object. Needs the edges between changes.
 */
export function connectReads(draft: GraphDraft<Vertex>, { config, plan, facts }: ApplyGraphInput): void {
  const steps = [...draft.vertices()].filter((each) => each.kind === "apply" || each.kind === "destroy");
  const after: OptionalEdge[] = [];
  const before: OptionalEdge[] = [];
  for (const related of byStackInstance(config, steps)) {
    const reads = related
      .filter((each) => each.kind === "apply")
      .filter(({ change }) => change.change.action === "read");
    const destroys = related.filter((each) => each.kind === "destroy");
    const groups = new ChangeGroups(destroys, plan.priorState);
    const edges = new GroupEdges(draft);
    for (const read of reads) {
      for (const dependency of facts.get(read.resource)?.dependencies ?? []) {
        const early = edges.endOf(groups.find("destroyed early", dependency, read.change.address));
        const late = edges.startOf(groups.find("destroyed late", dependency, read.change.address));
        if (early !== undefined) after.push({ vertex: read, waitsFor: early });
        if (late !== undefined) before.push({ vertex: late, waitsFor: read });
      }
    }
  }
  connectUnlessCyclic(draft, after);
  connectUnlessCyclic(draft, before);
}
