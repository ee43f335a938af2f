import type { Graph } from "@landform/dag";
import type { DiagnosticSink } from "@landform/diagnostics";
import { type Plan, withDoubtedObjects } from "@landform/plan";
import type { OperationContext } from "../operation.js";
import type { Schemas } from "../providers/schemas.js";
import { importsByTarget } from "../refactoring/import-targets.js";
import { indexState } from "../state-index.js";
import { applyGraph, type OrderingSteps } from "./apply-graph.js";
import type { ApplyGraphInput } from "./apply-graph-input.js";
import { buildGraph } from "./build-graph.js";
import { configGraph, wholeGraph } from "./config-graph.js";
import type { ConfigGraphInput } from "./config-graph-input.js";
import { type InstanceActions, indexInstanceActions } from "./index-invocations.js";
import { parseInvoke } from "./parse-invoke.js";
import { resourceFacts } from "./resource-facts.js";
import { parseSelection } from "./selection.js";
import { buildSharedGraph } from "./shared-graphs.js";
import { disconnectImports } from "./transforms/disconnect-imports.js";
import { keepSelected } from "./transforms/keep-selected.js";
import type { ConfigVertex, Vertex } from "./vertex.js";

export interface BuiltApplyGraph {
  readonly graph: Graph<Vertex>;
  /** The vertices of the selected configuration, including the providers that no change needs. */
  readonly configVertices: readonly ConfigVertex[];
  readonly facts: ApplyGraphInput["facts"];
  readonly input: ConfigGraphInput;
  readonly instanceActions: InstanceActions;
}

/** The graph that carries out `plan`, with what it was made from. `undefined` after an error, such as a cycle. */
export function buildApplyGraph(
  context: Pick<OperationContext, "config" | "dialect" | "log" | "test">,
  plan: Plan,
  schemas: Schemas,
  diags: DiagnosticSink,
  further?: OrderingSteps,
): BuiltApplyGraph | undefined {
  const { config, dialect, log } = context;
  const selection = parseSelection(plan, { config, states: [plan.previousRunState, plan.priorState] }, diags);
  const input: ConfigGraphInput = {
    config,
    state: indexState(withDoubtedObjects(plan)),
    schemas,
    dialect,
    ...(plan.mode !== "destroy" && { selection, invoke: parseInvoke(plan, dialect, diags), invokesTriggers: true }),
  };
  const asPlanned = buildSharedGraph(context, wholeGraph, input, diags);
  const derive = (steps: typeof configGraph.steps) =>
    asPlanned && buildGraph({ ...configGraph, start: asPlanned, steps }, input, diags, log);
  // The plan has done the importing. What `import` blocks refer to only tells what else a target has selected.
  const whole = importsByTarget(config).size === 0 ? asPlanned : derive({ disconnectImports });
  if (whole === undefined) return undefined;
  const isLimited = input.selection !== undefined || input.invoke !== undefined;
  const selected = isLimited ? derive({ keepSelected, disconnectImports }) : whole;
  const facts = resourceFacts(whole, input, { countsOrphans: false, rules: plan.lifecycleRules });
  const graph =
    selected && buildGraph(applyGraph(selected, further), { config, schemas, dialect, plan, facts }, diags, log);
  if (selected === undefined || graph === undefined) return undefined;
  const instanceActions = indexInstanceActions(whole.vertices, plan.invocations);
  return { graph, configVertices: selected.vertices, facts, input, instanceActions };
}
