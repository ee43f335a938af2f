import { type ConfigResource, formatAbsProviderConfig, type Provider } from "@landform/addrs";
import { type Graph, reachable } from "@landform/dag";
import { DiagnosticList } from "@landform/diagnostics";
import { ConstantLocals } from "../evaluate/constant-locals.js";
import { buildGraph } from "../graph/build-graph.js";
import { configGraph } from "../graph/config-graph.js";
import { functionCallsOf } from "../graph/function-calls.js";
import type { ConfigVertex, ProviderVertex } from "../graph/vertex.js";
import type { OperationContext, PlanRequest } from "../operation.js";
import { loadSchemas } from "../providers/load-schemas.js";
import { providerFacts } from "../providers/provider-facts.js";
import { withProviders } from "../providers/with-providers.js";
import { moveObjects } from "../refactoring/move-objects.js";
import { removedBlocks } from "../refactoring/removed-blocks.js";
import type { Findings } from "../resource/findings.js";
import { indexState } from "../state-index.js";
import { createPlanRun } from "../walk/plan/create-plan-run.js";
import { canReadEarly, EarlyReads } from "../walk/plan/early-reads.js";
import type { PlanRun } from "../walk/plan/plan-run.js";
import { planVertex, recordPlanEffect } from "../walk/plan/plan-vertex.js";
import { readableBlocks, readableObjects } from "../walk/plan/readable-objects.js";
import { ProviderGate } from "../walk/provider-gate.js";
import { walk } from "../walk/walk.js";

/** The variables that get their values from other roots must be unknown. */
export interface EarlyRequest extends Pick<PlanRequest, "priorState" | "variables"> {
  /** Defaults to all providers. */
  readonly mayStart?: (provider: Provider) => boolean;
}

const skipped: Findings = { diagnostics: [], effects: [], isSkipped: true };

/**
 * Configure the providers whose settings need only variables and local values, and make the early reads that a plan with
 * deferral would make with them. Nothing is planned or reported: the context's `aroundRefresh` sees the answers.
 */
export function readStoredObjects(context: OperationContext, request: EarlyRequest): Promise<void> {
  return withProviders(context, async (providers) => {
    const { config, dialect } = context;
    const diags = new DiagnosticList();
    const schemas = await loadSchemas(context, request.priorState, providers, diags);
    if (diags.hasErrors) return;
    const moves = moveObjects(config, request.priorState, dialect);
    const input = { config, state: indexState(moves.state), schemas, dialect, selection: undefined, invoke: undefined };
    const graph = buildGraph(configGraph, input, diags);
    // So many configurations take turns, and cannot all be kept for the plan.
    if (graph === undefined || diags.hasErrors || ProviderGate.for(graph, context.parallelism) !== undefined) return;
    const acting = actingBlocks(graph);
    const created: PlanRun = {
      ...createPlanRun(
        {
          context,
          request: {
            mode: "normal",
            refresh: true,
            variables: request.variables,
            forceReplace: [],
            allowDeferral: true,
          },
          providers,
          schemas,
          startedAt: undefined,
          constants: new ConstantLocals(),
          moves,
          removed: removedBlocks(config, dialect),
          selection: undefined,
        },
        moves.state,
        new Map(),
      ),
      needsKnownProviders: true,
      isSelected: (block) => !acting.has(block),
    };
    const earlyReads = EarlyReads.for(graph, created);
    if (earlyReads === undefined) return;
    const run = { ...created, earlyReads };
    try {
      const wanted = wantedProviders(graph, run, request);
      providers.releaseExcept(wanted.map(({ address }) => address));
      const needed = new Set([...wanted, ...reachable<ConfigVertex>(graph, wanted, "dependencies")]);
      const execute = (vertex: ConfigVertex) =>
        needed.has(vertex) && isHarmless(vertex) && functionCallsOf(vertex, input).length === 0
          ? planVertex(vertex, run, request.priorState.outputs)
          : skipped;
      await walk(graph, { name: "walkEarly", run, execute, record: (effect) => recordPlanEffect(effect, run) }, diags);
      await earlyReads.whenIdle();
    } finally {
      await earlyReads.finish();
    }
  });
}

/** The blocks whose reads have an effect. */
function actingBlocks({ vertices }: Graph<ConfigVertex>): ReadonlySet<ConfigResource> {
  const acting = vertices.flatMap((vertex) => {
    if (vertex.kind !== "resource" && vertex.kind !== "orphan") return [];
    const types = providerFacts(vertex.provider.provider)?.wideReads?.actingTypes;
    return types?.includes(vertex.address.resource.type) === true ? [vertex.address] : [];
  });
  return new Set(acting);
}

/** The configurations that have an object to read early. */
function wantedProviders(graph: Graph<ConfigVertex>, run: PlanRun, { mayStart }: EarlyRequest): ProviderVertex[] {
  const blocks = readableBlocks(graph, run).filter((block) => readableObjects(block, run).length > 0);
  const names = new Set(blocks.map(({ provider }) => formatAbsProviderConfig(provider)));
  return graph.vertices
    .filter((vertex) => vertex.kind === "provider")
    .filter(({ address, config }) => names.has(formatAbsProviderConfig(address)) && config?.forEach === undefined)
    .filter(({ address: { provider } }) => canReadEarly(provider) && mayStart?.(provider) !== false);
}

/** Whether a vertex asks no provider for an object or a result. */
function isHarmless({ kind }: ConfigVertex): boolean {
  return ["variable", "local", "output", "moduleCall", "moduleEnd", "provider"].includes(kind);
}
