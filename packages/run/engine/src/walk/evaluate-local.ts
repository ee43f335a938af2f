import type { Value } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import { evaluateValue } from "../evaluate/evaluate-value.js";
import type { LiveModule } from "../evaluate/live-module.js";
import { referencesOf } from "../graph/references-of.js";
import type { LocalVertex } from "../graph/vertex.js";
import type { Effect, Findings } from "../resource/findings.js";
import type { Run } from "./run.js";

/** Evaluate a local value in each instance of its module. */
export function evaluateLocal(vertex: LocalVertex, run: Run): Findings {
  const diags = new DiagnosticList();
  const effects: Effect[] = [];
  const { config } = vertex;
  let constant: Value | undefined;
  for (const module of run.modules.instancesOf(vertex.module)) {
    constant ??= run.constants?.get(config, run.functions);
    const { value, isConstant } = constant
      ? { value: constant, isConstant: true }
      : evaluateIn(module, vertex, run, diags);
    if (isConstant) constant = value;
    if (value !== undefined) effects.push({ kind: "namedValue", of: "local", module, name: config.name, value });
  }
  return { diagnostics: diags.items, effects };
}

/** Evaluate it in one instance, and offer the value to the run's constants. */
function evaluateIn(
  instance: LiveModule,
  vertex: LocalVertex,
  { constants, localScopes, schemas, context }: Run,
  diags: DiagnosticList,
): { readonly value: Value | undefined; readonly isConstant: boolean } {
  const evaluate = () => evaluateValue(vertex.config.expression, localScopes.in(instance), diags, "named");
  if (constants === undefined) return { value: evaluate(), isConstant: false };
  const { value, fileCalls } = constants.track(evaluate);
  if (value === undefined || diags.items.length > 0) return { value, isConstant: false };
  const { config, dialect } = context;
  const references = referencesOf(vertex, { config, schemas, dialect }).flatMap((each) => each.references);
  return { value, isConstant: constants.offer(vertex.config, { value, fileCalls }, vertex.module.module, references) };
}
