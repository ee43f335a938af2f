import { configResourceOf, formatAbsResourceInstance, formatConfigResource } from "@landform/addrs";
import { type GraphDraft, reachable } from "@landform/dag";
import { addToGroup } from "@landform/diagnostics";
import { formatActionBlock } from "../../config-tree.js";
import type { ApplyGraphInput } from "../apply-graph-input.js";
import { type InstanceActions, indexInstanceActions } from "../index-invocations.js";
import { type ActionBlockVertex, formatVertex, type Vertex } from "../vertex.js";
import { connectUnlessCyclic, type OptionalEdge } from "./connect-unless-cyclic.js";

/**
 * With `instanceTriggers`: make each change wait for what its actions need, and what follows the change wait for the
 * actions. Needs the edges between changes.
 */
export function connectInstanceActions(draft: GraphDraft<Vertex>, { plan }: ApplyGraphInput): void {
  const actions = indexInstanceActions(draft.vertices(), plan.invocations);
  if (actions.size === 0) return;
  const destroyEdges = connectDestroyActions(draft, actions);
  connectUnlessCyclic(draft, connectApplyActions(draft, actions));
  connectUnlessCyclic(draft, destroyEdges);
}

/**
 * The actions after a change have their own vertex, since they may refer to the resource or to its dependents. Returns
 * the edges that make dependents wait for them.
 */
function connectApplyActions(draft: GraphDraft<Vertex>, index: InstanceActions): readonly OptionalEdge[] {
  const vertices = [...draft.vertices()];
  const followers = new Map<Vertex, Vertex>();
  const byResource = new Map<Vertex, Vertex[]>();
  for (const vertex of vertices) {
    if (vertex.kind !== "apply") continue;
    const { after = [] } = index.get(formatAbsResourceInstance(vertex.change.address)) ?? {};
    if (after.length === 0) continue;
    const follower: Vertex = { kind: "afterActions", change: vertex.change };
    addAfter(draft, follower, [vertex, ...after.map(({ trigger }) => trigger.action)]);
    followers.set(vertex, follower);
    addToGroup(byResource, vertex.resource, follower);
  }
  for (const [resource, members] of byResource) {
    followers.set(
      resource,
      addAfter(draft, { kind: "barrier", label: `${formatVertex(resource)} (all actions)` }, members),
    );
  }
  return vertices
    .filter((vertex) => !byResource.has(vertex))
    .flatMap((vertex) =>
      [...draft.dependenciesOf(vertex)]
        .flatMap((other) => followers.get(other) ?? [])
        .map((waitsFor) => ({ vertex, waitsFor })),
    );
}

/**
 * Destroy actions have their configuration in the plan and need only their provider. Returns the edges that keep the
 * objects that an action depends on until it has run.
 */
function connectDestroyActions(draft: GraphDraft<Vertex>, index: InstanceActions): readonly OptionalEdge[] {
  const graph = draft.finish();
  const destroys = graph.vertices.filter((vertex) => vertex.kind === "destroy");
  const byResource = Map.groupBy(destroys, ({ change }) => formatConfigResource(configResourceOf(change.address)));
  const callers = new Map<ActionBlockVertex, Vertex[]>();
  for (const vertex of destroys) {
    const { beforeDestroy = [], afterDestroy = [] } = index.get(formatAbsResourceInstance(vertex.change.address)) ?? {};
    for (const { trigger } of [...beforeDestroy, ...afterDestroy]) addToGroup(callers, trigger.action, vertex);
  }
  return [...callers].flatMap(([action, members]) => {
    const provider = [...draft.dependenciesOf(action)].find(({ kind }) => kind === "provider");
    if (provider !== undefined) for (const vertex of members) draft.connect({ vertex, waitsFor: provider });
    const waitsFor = addAfter(draft, { kind: "barrier", label: `${formatActionBlock(action)} (destroy)` }, members);
    return [...reachable(graph, [action], "dependencies")]
      .flatMap((needed) =>
        needed.kind === "expansion" ? (byResource.get(formatConfigResource(needed.resource.address)) ?? []) : [],
      )
      .map((vertex) => ({ vertex, waitsFor }));
  });
}

function addAfter(draft: GraphDraft<Vertex>, vertex: Vertex, dependencies: readonly Vertex[]): Vertex {
  draft.add(vertex);
  for (const waitsFor of dependencies) draft.connect({ vertex, waitsFor });
  return vertex;
}
