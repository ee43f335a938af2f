// The local values with which the engine verifies what a TypeScript program has assumed. Nothing refers to them.
import { checkLocalPrefix, type ModuleNode } from "@landform/config";
import { type Graph, GraphDraft, reachable } from "@landform/dag";
import type { Plan } from "@landform/plan";
import { inModule } from "../config-tree.js";
import type { ConfigVertex, LocalVertex, Vertex } from "./vertex.js";

export interface ProgramCheck extends LocalVertex {
  readonly config: LocalVertex["config"] & { readonly name: `${typeof checkLocalPrefix}${number}` };
}

export function isProgramCheck(vertex: Vertex): vertex is ProgramCheck {
  return (
    vertex.kind === "local" &&
    vertex.module.module.program !== undefined &&
    vertex.config.name.startsWith(checkLocalPrefix)
  );
}

/** How a plan names a check. */
export function checkAddress(check: ProgramCheck): string {
  return inModule(check, `local.${check.config.name}`);
}

/** The checks of each module, in the order in which its program made them. */
export function checksByModule(checks: readonly ProgramCheck[]): ReadonlyMap<ModuleNode, readonly ProgramCheck[]> {
  const numberOf = ({ config }: ProgramCheck): number => Number(config.name.slice(checkLocalPrefix.length));
  return Map.groupBy(
    checks.toSorted((a, b) => numberOf(a) - numberOf(b)),
    ({ module }) => module,
  );
}

/** The checks among `vertices` that `plan` has left to its apply. */
export function unconfirmedChecks(vertices: Iterable<Vertex>, plan: Plan): readonly ProgramCheck[] {
  if (plan.mode === "destroy") return [];
  const confirmed = new Set(plan.confirmedChecks);
  return [...vertices].filter(isProgramCheck).filter((check) => !confirmed.has(checkAddress(check)));
}

/** The checks in the modules of `kept` that need no resource beyond `kept`. */
export function completeChecks(graph: Graph<ConfigVertex>, kept: ReadonlySet<ConfigVertex>): readonly ProgramCheck[] {
  const modules = new Set([...kept].map(({ module }) => module));
  const checks = graph.vertices.filter(isProgramCheck).filter(({ module }) => modules.has(module));
  if (checks.length === 0) return [];
  const dropped = graph.vertices.filter((vertex) => vertex.kind === "resource" && !kept.has(vertex));
  const lacking = reachable(graph, dropped, "dependents");
  return checks.filter((check) => !lacking.has(check));
}

/**
 * Make each declaration of a program depend on the checks before it, any of which may have decided it. An object that is
 * no longer declared depends on all. The result may have cycles, and only serves to find what is needed.
 */
export function withChecksNeeded(graph: Graph<ConfigVertex>): Graph<ConfigVertex> {
  const byModule = checksByModule(graph.vertices.filter(isProgramCheck));
  if (byModule.size === 0) return graph;
  const draft = GraphDraft.from(graph);
  for (const vertex of graph.vertices) {
    const checks = byModule.get(vertex.module);
    if (checks === undefined) continue;
    const count = vertex.kind === "orphan" ? checks.length : checksBefore(vertex);
    // Each check is a declaration too, so the last one leads to the others.
    const waitsFor = checks[Math.min(count, checks.length) - 1];
    if (waitsFor !== undefined) draft.connect({ vertex, waitsFor });
  }
  return draft.finish();
}

function checksBefore(vertex: ConfigVertex): number {
  const path = declarationPath(vertex);
  return (path && vertex.module.module.program?.checksBefore(path.join("."))) ?? 0;
}

function declarationPath(vertex: ConfigVertex): readonly string[] | undefined {
  switch (vertex.kind) {
    case "resource":
      return vertex.config.mode === "managed" ? ["resource", vertex.localName] : [vertex.localName];
    case "variable":
    case "output":
      return [vertex.kind, vertex.config.name];
    case "local":
      return ["locals", vertex.config.name];
    case "moduleCall":
      return ["module", vertex.call.name];
    case "provider": {
      const { config } = vertex;
      return config && ["provider", config.name, ...(config.alias === undefined ? [] : [config.alias])];
    }
    default:
      return undefined;
  }
}
