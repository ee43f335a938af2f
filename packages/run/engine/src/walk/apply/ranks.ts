import { type Graph, longestPaths } from "@landform/dag";
import { type StepKey, stepKeyOf, type Vertex } from "../../graph/vertex.js";
import type { DurationOf } from "./durations.js";
import { callsProvider } from "./planned-operations.js";

/** How urgent a vertex is. The highest rank gets the next free place. */
export type RankOf = (vertex: Vertex) => number;

/** A vertex's rank is its duration, plus the highest rank among its dependents. Undefined if no change has a duration. */
export function rankVertices(graph: Graph<Vertex>, durationOf: DurationOf): RankOf | undefined {
  const lengthOf = (vertex: Vertex): number => (callsProvider(vertex) ? durationOf(vertex.change) : 0);
  if (!graph.vertices.some((vertex) => lengthOf(vertex) > 0)) return undefined;
  const lengths = longestPaths(graph, lengthOf);
  const ranks = new Map<StepKey, number>();
  for (const [index, vertex] of graph.vertices.entries()) {
    const rank = lengths[index] ?? 0;
    if (rank > 0) ranks.set(stepKeyOf(vertex), rank);
  }
  return (vertex) => ranks.get(stepKeyOf(vertex)) ?? 0;
}
