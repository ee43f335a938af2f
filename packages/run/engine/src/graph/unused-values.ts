import { type Graph, reachable } from "@landform/dag";
import { type Dialect, hasFeature } from "@landform/dialect";
import { isConfigVertex, isEphemeral, type Vertex } from "./vertex.js";

/** The values and expansions of an apply graph that no change, provider, check or root output needs. */
export function unusedValues(graph: Graph<Vertex>, dialect: Dialect): ReadonlySet<Vertex> {
  const { vertices } = graph;
  const dependencies = vertices.map((vertex, index) =>
    (graph.dependencies[index] ?? []).filter((number) => {
      const dependency = vertices[number];
      return dependency !== undefined && needs(vertex, dependency, dialect);
    }),
  );
  const starts = vertices.filter((vertex) => isAlwaysNeeded(vertex, dialect));
  const needed = reachable({ ...graph, dependencies }, starts, "dependencies");
  return new Set(vertices.filter((vertex) => !needed.has(vertex)));
}

function isAlwaysNeeded(vertex: Vertex, dialect: Dialect): boolean {
  // The values of a TypeScript program verify what it has assumed.
  if (isConfigVertex(vertex) && vertex.module.module.program !== undefined) return true;
  switch (vertex.kind) {
    case "local":
    case "expansion":
    case "moduleCall":
    case "moduleEnd":
      return false;
    case "variable":
      if (vertex.module.path.length === 0) return true;
      return vertex.config.validations.length > 0 && !hasFeature(dialect, "applySkipsUnchangedBlocks");
    case "output":
      return isRootOutput(vertex);
    case "resource":
      return isEphemeral(vertex);
    default:
      return true;
  }
}

/** Whether `vertex` needs `dependency` to be evaluated, and does not only come after it. */
function needs(vertex: Vertex, dependency: Vertex, dialect: Dialect): boolean {
  if (vertex.kind === "moduleEnd")
    return dependency.kind === "output" || (dependency.kind === "moduleCall" && dependency.call === vertex.call);
  const takesStoredObjects = isRootOutput(vertex) || hasFeature(dialect, "applySkipsUnchangedBlocks");
  return !(takesStoredObjects && dependency.kind === "resource");
}

function isRootOutput(vertex: Vertex): boolean {
  return vertex.kind === "output" && vertex.module.path.length === 0;
}
