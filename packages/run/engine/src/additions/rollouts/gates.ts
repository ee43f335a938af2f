import type { ResourceInstanceChange } from "@landform/plan";
import { blockNameOf, type ChangedBlocks } from "../common/changed-blocks.js";
import type { GateNeed, RoledGraph } from "./bounds.js";
import type { Phase } from "./phases.js";
import { isRead } from "./roles.js";

/** Vertices by their indexes. */
export interface Gates {
  /** For the phase of each gate: its health checks, and the pending reads that their arguments come from. */
  readonly reads: ReadonlyMap<number, ReadonlySet<number>>;
  /** The steps without which a gate cannot read, such as a provider's configuration. */
  readonly needs: ReadonlyMap<number, GateNeed>;
}

/** A gate sees the present objects, so it waits for no update or replacement. */
export function findGates(roled: RoledGraph, phases: readonly Phase[], blocks: ChangedBlocks): Gates {
  const indexes = new Map<ResourceInstanceChange, number>();
  for (const [index, vertex] of roled.graph.vertices.entries())
    if (vertex.kind === "apply") indexes.set(vertex.change, index);
  const reads = new Map<number, ReadonlySet<number>>();
  const needs = new Map<number, GateNeed>();
  for (const [at, phase] of phases.entries()) {
    if (phase.kind !== "gate") continue;
    const checks = phase.reads.flatMap((read) => indexes.get(read) ?? []);
    const inputs = inputsOf(checks, roled);
    reads.set(at, new Set([...checks, ...inputs.reads]));
    const steps = inputs.steps.filter((step) => !needs.has(step));
    const used = new Set(steps.length === 0 ? [] : blocksUsedBy(phase.reads, blocks));
    for (const step of steps) {
      const vertex = roled.graph.vertices[step];
      needs.set(step, { phase: at, isOnlyOrder: vertex?.kind === "apply" && !used.has(vertex.resource) });
    }
  }
  return { reads, needs };
}

/** The blocks whose values the arguments of `reads` come from. */
function blocksUsedBy(reads: readonly ResourceInstanceChange[], blocks: ChangedBlocks) {
  const onePerBlock = new Map(reads.map((read) => [blockNameOf(read), read])).values();
  return blocks.behind([...onePerBlock].flatMap((read) => blocks.allSourcesOf(read)));
}

function inputsOf(checks: readonly number[], { graph, roles }: RoledGraph) {
  const reads: number[] = [];
  const steps: number[] = [];
  const open = new Set(checks);
  // Iterating over the set also visits what is added meanwhile.
  for (const index of open) {
    const from = graph.vertices[index];
    const isManaged = from?.kind === "resource" && from.config.mode === "managed";
    for (const other of graph.dependencies[index] ?? []) {
      const [vertex, kind] = [graph.vertices[other], roles[other]?.kind];
      if (vertex === undefined || open.has(other)) continue;
      if (kind === "value" && !isManaged) open.add(other);
      else if (isRead(vertex) && (kind === "outside" || kind === "check")) {
        reads.push(other);
        open.add(other);
      } else if (kind === "outside") {
        const isNewObject = vertex.kind === "apply" && vertex.change.change.action === "create";
        if (isNewObject || vertex.kind === "provider" || vertex.kind === "resource") steps.push(other);
      }
    }
  }
  return { reads, steps };
}
