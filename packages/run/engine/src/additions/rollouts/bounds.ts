// The apply graph orders whole blocks: each attachment waits for all nodes. Waves keep only the edges within a member.
// This file finds what the remaining edges demand of the steps outside the members.

import { type Graph, topologicalOrder } from "@landform/dag";
import type { Vertex } from "../../graph/vertex.js";
import { isNameWait } from "../name-waits/connect-heirs.js";
import { isRead, type Role } from "./roles.js";

export interface RoledGraph {
  readonly graph: Graph<Vertex>;
  readonly roles: readonly Role[];
}

/** Phases by the index of a vertex. */
export interface Bounds {
  /** The vertices, each after its dependencies. */
  readonly order: readonly number[];
  /** The last phase whose members the vertex cannot do without, or `noPhase`. */
  readonly earliest: Int32Array;
  /** The first phase that needs the vertex, or `neverNeeded`. */
  readonly latest: Int32Array;
}

export const noPhase = -1;
export const neverNeeded = 2 ** 31 - 1;

/** The first gate that waits for a step. */
export interface GateNeed {
  readonly phase: number;
  /** The gate uses no value of the step, so it does without the step if that has to wait for later members. */
  readonly isOnlyOrder: boolean;
}

export function findBounds(roled: RoledGraph, gateNeeds: ReadonlyMap<number, GateNeed>): Bounds {
  const order = topologicalOrder(roled.graph);
  const earliest = earliestPhases(roled, order);
  const binding = [...gateNeeds].filter(
    ([index, { phase, isOnlyOrder }]) => !isOnlyOrder || (earliest[index] ?? noPhase) < phase,
  );
  return { order, earliest, latest: latestPhases(roled, order, new Map(binding)) };
}

/**
 * Terraform destroys old objects before it creates or updates anything around them. Such a change can do without that
 * order, as a template does that is updated while old nodes still run. A destruction cannot, and neither can a namesake.
 */
function earliestPhases({ graph, roles }: RoledGraph, order: readonly number[]): Int32Array {
  const earliest = new Int32Array(roles.length).fill(noPhase);
  /** For a member's destruction, and for a barrier that waits for some: the last of their phases. */
  const destruction = new Int32Array(roles.length).fill(noPhase);
  for (const index of order) {
    const [vertex, role] = [graph.vertices[index], roles[index]];
    if (vertex === undefined || role === undefined) continue;
    if (role.kind === "member") {
      (vertex.kind === "destroy" ? destruction : earliest)[index] = role.phase;
      continue;
    }
    let needed = role.kind === "check" ? role.closing : noPhase;
    let destroyed = noPhase;
    for (const other of graph.dependencies[index] ?? []) {
      if (isOptional(vertex, graph.vertices[other])) continue;
      needed = Math.max(needed, earliest[other] ?? noPhase);
      destroyed = Math.max(destroyed, destruction[other] ?? noPhase);
    }
    earliest[index] = vertex.kind === "destroy" || isNameWait(vertex) ? Math.max(needed, destroyed) : needed;
    if (role.kind === "barrier") destruction[index] = destroyed;
  }
  return earliest;
}

function latestPhases(
  { graph, roles }: RoledGraph,
  order: readonly number[],
  gateNeeds: ReadonlyMap<number, GateNeed>,
): Int32Array {
  const latest = new Int32Array(roles.length).fill(neverNeeded);
  for (const [index, { phase }] of gateNeeds) latest[index] = phase;
  for (const index of order.toReversed()) {
    const [vertex, role] = [graph.vertices[index], roles[index]];
    if (vertex === undefined || role === undefined) continue;
    if (role.kind === "member") latest[index] = role.phase;
    const phase = latest[index] ?? neverNeeded;
    for (const other of graph.dependencies[index] ?? []) {
      if (!isOptional(vertex, graph.vertices[other])) latest[other] = Math.min(latest[other] ?? neverNeeded, phase);
    }
  }
  return latest;
}

/** An object that is destroyed late waits for the reads around it, but only where that closes no cycle. */
function isOptional(vertex: Vertex, waitsFor: Vertex | undefined): boolean {
  const step = vertex.kind === "barrier" ? vertex.precedes : vertex;
  return step?.kind === "destroy" && isRead(waitsFor);
}
