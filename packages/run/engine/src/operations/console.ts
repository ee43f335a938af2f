import { DiagnosticList, type WithDiagnostics } from "@landform/diagnostics";
import { emptyState, type State } from "@landform/state";
import { buildGraph } from "../graph/build-graph.js";
import { configGraph } from "../graph/config-graph.js";
import type { InputValues, Inspection, OperationContext } from "../operation.js";
import { loadSchemas } from "../providers/load-schemas.js";
import { withProviders } from "../providers/with-providers.js";
import { indexState } from "../state-index.js";
import { consoleVertex } from "../walk/console-vertex.js";
import { createRun } from "../walk/create-run.js";
import { inspectionOf } from "../walk/inspect.js";
import { recordValue, walk } from "../walk/walk.js";
import { withTracedErrors } from "./with-traced-errors.js";

/**
 * Call `use` with a scope for the root module, in which named values are evaluated and resources come from the state.
 * A value that fails to evaluate is reported and is unknown in the scope. Providers keep running until `use` returns,
 * so that expressions can call their functions.
 */
export function evaluationScope<T>(
  context: OperationContext,
  state: State,
  variables: InputValues,
  use: (found: WithDiagnostics<Inspection>) => Promise<T>,
): Promise<T> {
  return withProviders(context, async (providers) => {
    const diags = new DiagnosticList();
    const schemas = await loadSchemas(context, state, providers, diags);
    const index = indexState(state);
    const { config, dialect } = context;
    // No expression can refer to an orphan, so its provider configuration need not exist.
    const input = { config, state: indexState(emptyState), schemas, dialect };
    const graph = buildGraph(configGraph, input, diags, context.log);
    const run = createRun({ context, schemas, providers, variables, isApply: true });
    if (graph !== undefined) {
      await walk(
        graph,
        {
          name: "walkEval",
          run,
          execute: (vertex) => consoleVertex(vertex, run, index),
          record: (effect) => recordValue(effect, run),
        },
        diags,
      );
    }
    return use(await withTracedErrors({ value: inspectionOf(run), diagnostics: diags.items }, context, run));
  });
}
