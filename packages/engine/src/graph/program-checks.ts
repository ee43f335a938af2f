// The local values with which the engine verifies what a TypeScript program has assumed. Nothing refers to them.
import { checkLocalPrefix } from "@landform/config";
import { type Graph, reachable } from "@landform/dag";
import type { ConfigVertex } from "../vertex.js";

type Check = Extract<ConfigVertex, { kind: "local" }>;

/** Any of them may decide any object of its module. `complete` are those that need no resource beyond `kept`. */
export function programChecks(
  graph: Graph<ConfigVertex>,
  kept: ReadonlySet<ConfigVertex>,
): { readonly complete: readonly Check[]; readonly incomplete: readonly Check[] } {
  const modules = new Set([...kept].flatMap((vertex) => ("module" in vertex ? [vertex.module] : [])));
  const checks = graph.vertices.filter(
    (vertex): vertex is Check =>
      vertex.kind === "local" &&
      vertex.module.module.program !== undefined &&
      modules.has(vertex.module) &&
      vertex.config.name.startsWith(checkLocalPrefix),
  );
  if (checks.length === 0) return { complete: [], incomplete: [] };
  const dropped = graph.vertices.filter((vertex) => vertex.kind === "resource" && !kept.has(vertex));
  const lacking = reachable(graph, dropped, "dependents");
  return {
    complete: checks.filter((check) => !lacking.has(check)),
    incomplete: checks.filter((check) => lacking.has(check)),
  };
}
