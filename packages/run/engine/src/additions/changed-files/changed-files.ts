import { type Graph, reachable, topologicalOrder } from "@landform/dag";
import { type Diagnostic, DiagnosticList } from "@landform/diagnostics";
import { type Dialect, hasFeature } from "@landform/dialect";
import { evaluateBody } from "../../evaluate/evaluate-value.js";
import { hasInstance, instanceData } from "../../evaluate/repetition.js";
import { type ApplyVertex, isEphemeral, type Vertex } from "../../graph/vertex.js";
import { resourceSchema } from "../../providers/schemas.js";
import { type Findings, nothingFound } from "../../resource/findings.js";
import { type ExpandingRun, expandPlanned, type PlannedInstances } from "../../walk/apply/expand-planned.js";
import { createRun, type RunInput } from "../../walk/create-run.js";
import { evaluateLocal } from "../../walk/evaluate-local.js";
import { evaluateOutput } from "../../walk/evaluate-output.js";
import { evaluateVariable } from "../../walk/evaluate-variable.js";
import { expandModuleCall } from "../../walk/expand-module-call.js";
import { recordValue } from "../../walk/walk.js";

/**
 * Before an apply starts, find the errors that it would hit halfway because a file that a function reads has changed
 * since the plan.
 *
 * This evaluates only the expressions that do not depend on a step which could still write the file. It calls no
 * provider, so the results of provider functions are unknown.
 */
export function changedFileErrors(
  graph: Graph<Vertex>,
  input: RunInput,
  planned: PlannedInstances,
): readonly Diagnostic[] {
  const { dialect } = input.context;
  const hashes = planned.plan.functionResults;
  if (hashes === undefined || !hasFeature(dialect, "consistentFileFunctions")) return [];
  let differences = 0;
  const functionResults = { kind: "check", hashes, onDifference: () => differences++ } as const;
  const run = { ...createRun({ ...input, functionResults }), ...planned };
  const later = afterWritingSteps(graph);
  const errorsByDetail = new Map<Diagnostic["detail"], Diagnostic>();
  for (const index of topologicalOrder(graph)) {
    const vertex = graph.vertices[index];
    if (vertex === undefined || later.has(vertex)) continue;
    const before = differences;
    const { diagnostics, effects } = evaluate(vertex, run);
    for (const effect of effects) recordValue(effect, run);
    if (differences === before) continue;
    for (const each of diagnostics) if (each.severity === "error") errorsByDetail.set(each.detail, each);
  }
  return [...errorsByDetail.values()].map((error) => asRefusal(error, dialect));
}

function afterWritingSteps(graph: Graph<Vertex>): ReadonlySet<Vertex> {
  const { vertices, dependents } = graph;
  const next = new Set(vertices.flatMap((vertex, index) => (mayWriteFiles(vertex) ? (dependents[index] ?? []) : [])));
  return reachable(
    graph,
    vertices.filter((_, index) => next.has(index)),
    "dependents",
  );
}

/**
 * Whether applying `vertex` may write a file that later expressions read. A deletion does not count, so that the
 * arguments of a replacement are checked before its old object is destroyed.
 */
function mayWriteFiles(vertex: Vertex): boolean {
  if (vertex.kind === "apply") return vertex.change.change.action !== "no-op";
  if (vertex.kind === "resource") return isEphemeral(vertex);
  return vertex.kind === "trigger" || vertex.kind === "directInvocation";
}

function evaluate(vertex: Vertex, run: ExpandingRun): Findings {
  switch (vertex.kind) {
    case "variable":
      return evaluateVariable(vertex, run);
    case "local":
      return evaluateLocal(vertex, run);
    case "output":
      // Skip the outputs that cannot fail this way: a root output keeps its planned value, and an error in an output
      // does not fail a destroy.
      if (vertex.module.path.length === 0 || run.plan.mode === "destroy") return nothingFound;
      return evaluateOutput(vertex, run, { severity: "error", before: new Map() });
    case "moduleCall":
      return expandModuleCall(vertex, run);
    case "expansion":
      return expandPlanned(vertex, run);
    case "apply":
      return vertex.change.change.action === "no-op" ? nothingFound : evaluateArguments(vertex, run);
    default:
      return nothingFound;
  }
}

function evaluateArguments({ resource, change }: ApplyVertex, run: ExpandingRun): Findings {
  const { address } = change;
  const module = run.modules.at(address.module);
  const repetition = module?.resource(resource.localName)?.repetition;
  const schema = resourceSchema(run.schemas, resource.provider.provider, resource.config);
  if (!module || !schema || !repetition || !hasInstance(repetition, address.key)) return nothingFound;
  const diags = new DiagnosticList();
  evaluateBody(resource.config.body, schema.block, run.scopes.in(module, instanceData(repetition, address.key)), diags);
  return { diagnostics: diags.items, effects: [] };
}

function asRefusal(error: Diagnostic, { name, version }: Dialect): Diagnostic {
  const advice = `Nothing was applied. Restore the file, or create a new plan. If your team does not use ${name}-${version}, set "dialect" in landform.hcl.`;
  return { ...error, detail: `${error.detail}\n\n${advice}` };
}
