import { findCycles, type Graph, reduceTransitively } from "@landform/dag";
import { DiagnosticList, type WithDiagnostics } from "@landform/diagnostics";
import type { Plan } from "@landform/plan";
import { emptyState, type State } from "@landform/state";
import { drawApplyGraph, drawDestroyGraph, drawDestroyPlanGraph, drawPlanGraph } from "../drawing/drawn-graph.js";
import type { DrawnVertex } from "../drawing/drawn-vertex.js";
import { applyGraph } from "../graph/apply-graph.js";
import { buildGraph, cycleProblem, takeSteps } from "../graph/build-graph.js";
import { configGraph, graphWithoutImports } from "../graph/config-graph.js";
import type { ConfigGraphInput } from "../graph/config-graph-input.js";
import { parseInvoke } from "../graph/parse-invoke.js";
import { resourceFacts } from "../graph/resource-facts.js";
import type { OperationContext } from "../operation.js";
import { loadSchemas } from "../providers/load-schemas.js";
import { withProviders } from "../providers/with-providers.js";
import { indexState } from "../state-index.js";
import { addedOrders } from "./apply-additions.js";

export interface DrawRequest {
  /** The operation whose graph is drawn. */
  readonly operation: "plan" | "plan-refresh-only" | "plan-destroy" | "apply";
  readonly state: State;
  /** The plan for an apply graph. Defaults to an empty plan. */
  readonly plan?: Plan;
  /** Draw cycles instead of reporting them. A graph with cycles keeps its transitive edges. */
  readonly withCycles: boolean;
}

/** Build an operation's graph for display, with the vertices and names that Terraform and OpenTofu print. */
export function drawGraph(
  context: OperationContext,
  request: DrawRequest,
): Promise<WithDiagnostics<Graph<DrawnVertex> | undefined>> {
  return withProviders(context, async (providers) => {
    const diags = new DiagnosticList();
    const schemas = await loadSchemas(context, request.state, providers, diags);
    const { operation, plan, state } = request;
    const { config, dialect } = context;
    const stored = operation === "apply" && plan === undefined ? emptyState : (plan?.priorState ?? state);
    const invokesTriggers = operation === "apply" && plan?.mode !== "destroy";
    const invoke = plan && parseInvoke(plan, dialect, diags);
    const input = { config, dialect, schemas, state: indexState(stored), invokesTriggers, invoke };
    const graph = diags.hasErrors ? undefined : drawn(input, request, diags);
    if (graph === undefined) return { value: undefined, diagnostics: diags.items };
    const cycles = findCycles(graph);
    if (cycles.length === 0) return { value: reduceTransitively(graph), diagnostics: diags.items };
    if (request.withCycles) return { value: graph, diagnostics: diags.items };
    for (const cycle of cycles) diags.add(cycleProblem(cycle.map(({ name }) => name).reverse()));
    return { value: undefined, diagnostics: diags.items };
  });
}

function drawn(
  input: ConfigGraphInput,
  { operation, plan, state }: DrawRequest,
  diags: DiagnosticList,
): Graph<DrawnVertex> | undefined {
  const imports = operation === "plan" || operation === "plan-destroy";
  const mirrored = takeSteps(imports ? configGraph : graphWithoutImports, input, diags);
  if (mirrored === undefined) return undefined;
  const drawing = { ...input, state: plan?.priorState ?? state };
  if (operation === "plan" || operation === "plan-refresh-only") return drawPlanGraph(mirrored, drawing);
  if (operation === "plan-destroy") return drawDestroyPlanGraph(mirrored, drawing);
  if (plan === undefined) return drawApplyGraph(mirrored, drawing);
  const facts = resourceFacts(mirrored, input, { countsOrphans: false, rules: plan.lifecycleRules });
  const graph = buildGraph(applyGraph(mirrored, addedOrders(plan)), { ...input, plan, facts }, diags);
  if (graph === undefined) return undefined;
  return plan.mode === "destroy" ? drawDestroyGraph(graph, drawing) : drawApplyGraph(graph, drawing);
}
