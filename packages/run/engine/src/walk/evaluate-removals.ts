import type { InstanceKey } from "@landform/addrs";
import type { RemovedComponent } from "@landform/config";
import { asString, convert, isConversionError, string, withoutMarks } from "@landform/cty";
import type { DiagnosticSink } from "@landform/diagnostics";
import type { Expression } from "@landform/hcl";
import { valueError } from "../diagnostics.js";
import { evaluateRepetition } from "../evaluate/evaluate-repetition.js";
import { evaluateValue } from "../evaluate/evaluate-value.js";
import type { ModuleScope } from "../evaluate/module-scope.js";
import { instanceData, instanceKeys } from "../evaluate/repetition.js";
import type { ModuleCallVertex } from "../graph/vertex.js";
import { repetitionContext } from "./expand-resource.js";
import type { Run } from "./run.js";

/** An instance of a Stack's component that a `removed` block names. */
export type Removal =
  | { readonly kind: "known"; readonly block: RemovedComponent; readonly key: InstanceKey }
  | { readonly kind: "unknown"; readonly block: RemovedComponent };

/** Evaluate the `removed` blocks of a Stack's component. Any other module call has none. */
export function evaluateRemovals(
  { module, call }: ModuleCallVertex,
  run: Run,
  diags: DiagnosticSink,
): readonly Removal[] {
  const { root } = run.modules;
  const blocks = module.module.stackComponents?.removed.filter(({ name }) => name === call.name) ?? [];
  return blocks.flatMap((block) => {
    const context = { ...repetitionContext(run, root, `module.${call.name}`), allowUnknown: true };
    const repetition = evaluateRepetition(block, context, diags);
    if (repetition === undefined) return [];
    return instanceKeys(repetition).map((each): Removal => {
      const key = block.key && evaluateKey(block.key, run.scopes.in(root, instanceData(repetition, each)), diags);
      const isKnown = repetition.kind !== "unknown" && (block.key === undefined || key !== undefined);
      return isKnown ? { kind: "known", block, key } : { kind: "unknown", block };
    });
  });
}

/** Undefined if the key is unknown, and after an error. */
function evaluateKey(expression: Expression, scope: ModuleScope, diags: DiagnosticSink): string | undefined {
  const value = evaluateValue(expression, scope, diags);
  if (value === undefined || value.kind === "unknown") return undefined;
  const isSecret = value.marks.has("sensitive") || value.marks.has("ephemeral");
  const text = convert(withoutMarks(value).value, string);
  if (!isSecret && !isConversionError(text) && text.kind === "known") return asString(text);
  const detail = "The key of a component instance must be a string that is not null, sensitive or ephemeral.";
  diags.add(valueError(expression, scope, "Invalid `from` attribute", detail));
  return undefined;
}
