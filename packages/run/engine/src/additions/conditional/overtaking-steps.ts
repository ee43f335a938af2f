// The destruction in a conditional replacement is postponed until the apply knows that it is needed. Steps that the
// graph orders after it normally wait too. This file finds the two kinds of step that may go first.
import { type Graph, reachable } from "@landform/dag";
import type { Vertex } from "../../graph/vertex.js";
import { typeOf } from "../common/changed-blocks.js";

/**
 * The steps on which a conditional change depends, directly or indirectly. Their results are needed to decide whether
 * to make that change.
 */
export function awaitedSteps(graph: Graph<Vertex>): ReadonlySet<Vertex> {
  const awaited = graph.vertices.flatMap((vertex, index) =>
    vertex.kind === "apply" && vertex.change.condition !== undefined ? (graph.dependencies[index] ?? []) : [],
  );
  return reachable(
    graph,
    awaited.flatMap((index) => graph.vertices[index] ?? []),
    "dependencies",
  );
}

/**
 * The steps that end an outage: the `successors`, which create the replacements of destroyed objects, and all steps
 * that those depend on.
 */
export function restoringSteps(graph: Graph<Vertex>, successors: ReadonlySet<Vertex>): ReadonlySet<Vertex> {
  return reachable(graph, [...successors], "dependencies");
}

/**
 * The steps that create a replacement for a destroyed object. A plain creation counts if the plan deletes an object of
 * the same type, because a block may have been renamed.
 */
export function successorSteps(graph: Graph<Vertex>): ReadonlySet<Vertex> {
  const destroyed = graph.vertices.filter((vertex) => vertex.kind === "destroy").map(({ change }) => change);
  const deletedTypes = new Set(destroyed.filter(({ condition }) => condition === undefined).map(typeOf));
  const successors = graph.vertices.filter((vertex) => {
    if (vertex.kind !== "apply") return false;
    const { action } = vertex.change.change;
    return action === "delete-then-create" || (action === "create" && deletedTypes.has(typeOf(vertex.change)));
  });
  return new Set(successors);
}
