import { type AbsResourceInstance, formatAbsResource, formatAbsResourceInstance } from "@landform/addrs";
import { type Diagnostic, DiagnosticList } from "@landform/diagnostics";
import type { State } from "@landform/state";
import { importCommandErrors } from "../additions/stages/guard-imports.js";
import { errorAt, executionHalted } from "../diagnostics.js";
import { ConstantLocals } from "../evaluate/constant-locals.js";
import { buildGraph } from "../graph/build-graph.js";
import { configGraph } from "../graph/config-graph.js";
import { resourceFacts } from "../graph/resource-facts.js";
import type { InputValues, OperationContext } from "../operation.js";
import { loadSchemas } from "../providers/load-schemas.js";
import { withProviders } from "../providers/with-providers.js";
import { noMoves } from "../refactoring/move-objects.js";
import { evaluateRules } from "../rules/evaluate-rules.js";
import { indexState } from "../state-index.js";
import { createPlanRun, type PlanRunInput } from "../walk/plan/create-plan-run.js";
import type { PlanRun } from "../walk/plan/plan-run.js";
import { planVertex, recordPlanEffect } from "../walk/plan/plan-vertex.js";
import { walk } from "../walk/walk.js";
import { withTracedErrors } from "./with-traced-errors.js";

export interface ImportRequest {
  readonly state: State;
  readonly variables: InputValues;
  /** The instance to import into. It must be declared in the configuration. */
  readonly address: AbsResourceInstance;
  /** The provider's identifier for the object. */
  readonly id: string;
}

/**
 * Import an existing object into the state without a plan. On error, the state is unchanged.
 * If the provider returns several objects, the others are stored as `NAME-1`, `NAME-2` and so on.
 * The configuration is not validated first: people import into an empty block and fill it in from the state.
 */
export function importObject(
  context: OperationContext,
  request: ImportRequest,
): Promise<{ readonly state: State; readonly diagnostics: readonly Diagnostic[] }> {
  const { state, address, id } = request;
  return withProviders(context, async (providers) => {
    const diags = new DiagnosticList();
    const checkVacant = (at: AbsResourceInstance) => (isManaged(state, at) ? [alreadyManaged(at, context)] : []);
    diags.addAll(checkVacant(address));
    const schemas = await loadSchemas(context, state, providers, diags);
    // The walk stores `create_before_destroy` anew for every object.
    const rules = evaluateRules(context, request.variables, diags);
    diags.addAll(importCommandErrors(address, rules, context));
    if (diags.hasErrors) return { state, diagnostics: diags.items };
    const { config, dialect } = context;
    const input = { config, state: indexState(state), schemas, dialect };
    const graph = buildGraph(configGraph, input, diags, context.log);
    if (graph === undefined) return { state, diagnostics: diags.items };
    const planning = {
      context,
      request: onlyLooking(request),
      providers,
      schemas,
      constants: new ConstantLocals(),
      startedAt: context.now?.() ?? new Date(),
      moves: noMoves,
      removed: [],
      selection: undefined,
    };
    const started = createPlanRun(planning, state, resourceFacts(graph, input, { countsOrphans: false, rules }));
    const run: PlanRun = {
      ...started,
      options: { ...started.options, expectsMissing: true },
      needsKnownProviders: true,
      requestedImports: [{ address, id, checkAdditional: checkVacant }],
    };
    await walk(
      graph,
      {
        name: "walkImport",
        releasesProviders: true,
        run,
        execute: (vertex) => planVertex(vertex, run, state.outputs),
        record: (effect) => recordPlanEffect(effect, run),
      },
      diags,
    );
    diags.addAll(await run.openObjects.close());
    if (context.signal?.aborted === true) diags.add(executionHalted);
    const result = { state: diags.hasErrors ? state : run.results.refreshed.snapshot(), diagnostics: diags.items };
    return withTracedErrors(result, context, run);
  });
}

/** The import walk plans no changes and reads only the imported object. */
function onlyLooking({ variables }: ImportRequest): PlanRunInput["request"] {
  return { mode: "refresh-only", variables, refresh: false, forceReplace: [] };
}

function isManaged(state: State, address: AbsResourceInstance): boolean {
  return state.resources.get(formatAbsResource(address))?.instances.get(address.key)?.current !== undefined;
}

function alreadyManaged(address: AbsResourceInstance, { dialect: { productName } }: OperationContext): Diagnostic {
  const name = formatAbsResourceInstance(address);
  const detail = `${name} is in the state already. Import to another address, or first forget the existing object with the "state rm" command.`;
  return errorAt(undefined, `Resource already managed by ${productName}`, detail);
}
