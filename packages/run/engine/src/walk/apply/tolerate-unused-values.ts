import type { Graph } from "@landform/dag";
import { hasErrors } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import { unusedValues } from "../../graph/unused-values.js";
import { isConfigVertex, type Vertex } from "../../graph/vertex.js";
import type { Findings } from "../../resource/findings.js";
import type { ApplyRun } from "./apply-run.js";
import type { Executor } from "./apply-vertex.js";
import { expandStored } from "./expand-planned.js";

/**
 * Some releases skip the values that an apply does not use, so a saved plan does not need their files. Here such a value
 * is evaluated, because unchanged objects may be compared with their blocks after the walk. If that fails, it is unknown.
 */
export function tolerateUnusedValues(execute: Executor, graph: Graph<Vertex>, run: ApplyRun): Executor {
  const { dialect, test } = run.context;
  // The assertions of a test can use any value.
  if (!hasFeature(dialect, "applySkipsUnusedValues") || test !== undefined) return execute;
  let unused: ReadonlySet<Vertex> | undefined;
  const tolerate = (vertex: Vertex, findings: Findings): Findings => {
    if (!hasErrors(findings.diagnostics)) return findings;
    unused ??= unusedValues(graph, dialect);
    if (!unused.has(vertex)) return findings;
    if (vertex.kind === "expansion") return expandStored(vertex, run);
    // Somebody may rely on the condition of an unused output or variable.
    return { ...findings, diagnostics: findings.diagnostics.filter(({ extra }) => extra?.kind === "check") };
  };
  return (vertex) => {
    const findings = execute(vertex);
    if (!isConfigVertex(vertex)) return findings;
    return findings instanceof Promise ? findings.then((found) => tolerate(vertex, found)) : tolerate(vertex, findings);
  };
}
