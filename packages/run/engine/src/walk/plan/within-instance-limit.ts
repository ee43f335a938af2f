// A walk counts a block's instances only when it reaches the block, and by then others may have filled the memory.
import { dynamic } from "@landform/cty";
import { type Graph, topologicalOrder } from "@landform/dag";
import { type Diagnostic, hasErrors } from "@landform/diagnostics";
import type { ConfigVertex } from "../../graph/vertex.js";
import { type Effect, type Findings, nothingFound } from "../../resource/findings.js";
import { createRun } from "../create-run.js";
import { evaluateLocal } from "../evaluate-local.js";
import { evaluateOutput } from "../evaluate-output.js";
import { evaluateVariable } from "../evaluate-variable.js";
import { expandModuleCall } from "../expand-module-call.js";
import { expandResource } from "../expand-resource.js";
import { tallyOf } from "../instance-limit.js";
import type { Run } from "../run.js";
import { recordValue } from "../walk.js";

type Execute = (vertex: ConfigVertex) => Findings | Promise<Findings>;

/** A plan with fewer instances does not count ahead, which evaluates the named values a second time. */
const manyInstances = 100_000;

const skipped: Findings = { ...nothingFound, isSkipped: true };

/** `execute` for a walk that counts ahead before it plans many instances, and that starts nothing once it is past a limit. */
export function withinInstanceLimit(graph: Graph<ConfigVertex>, run: Run, execute: Execute): Execute {
  const tally = tallyOf(run);
  let errorsAhead: readonly Diagnostic[] | undefined;
  // It may be executed again, and must then repeat its error.
  let refused: ConfigVertex | undefined;
  return (vertex) => {
    if (refused !== undefined && refused !== vertex) return skipped;
    if (tally.resource > manyInstances) errorsAhead ??= countAhead(graph, run);
    if (errorsAhead !== undefined && errorsAhead.length > 0) {
      refused = vertex;
      return { diagnostics: errorsAhead, effects: [] };
    }
    const findings = execute(vertex);
    if (tally.isPastLimit) refused = vertex;
    return findings;
  };
}

/** Expand the blocks whose instances depend on no resource. Returns the error if those alone are past a limit. */
function countAhead(
  graph: Graph<ConfigVertex>,
  { context, schemas, providers, variables }: Run,
): readonly Diagnostic[] {
  const run = createRun({ context, schemas, providers, variables, isApply: false });
  const failed = new Set<number>();
  for (const index of topologicalOrder(graph)) {
    const vertex = graph.vertices[index];
    if (vertex === undefined || graph.dependencies[index]?.some((each) => failed.has(each))) {
      failed.add(index);
      continue;
    }
    const { diagnostics, effects } = evaluateWithoutResources(vertex, run);
    // The earlier errors of the vertex may be due to the unknown resources.
    if (tallyOf(run).isPastLimit) return diagnostics.slice(-1);
    if (hasErrors(diagnostics) && vertex.kind !== "expansion") failed.add(index);
    for (const effect of effects) recordValue(effect, run);
  }
  return [];
}

function evaluateWithoutResources(vertex: ConfigVertex, run: Run): Findings {
  switch (vertex.kind) {
    case "variable":
      return evaluateVariable(vertex, run);
    case "local":
      return evaluateLocal(vertex, run);
    case "output":
      return evaluateOutput(vertex, run, { severity: "warning", before: new Map() });
    case "moduleCall":
      return expandModuleCall(vertex, run);
    case "expansion": {
      const unknown = { resource: vertex.resource.localName, repetition: { kind: "unknown" }, type: dynamic } as const;
      const modules = run.modules.instancesOf(vertex.resource.module);
      const effects = modules.map((module): Effect => ({ kind: "resourceExpanded", module, ...unknown }));
      return { diagnostics: expandResource(vertex, run).diagnostics, effects };
    }
    default:
      return nothingFound;
  }
}
