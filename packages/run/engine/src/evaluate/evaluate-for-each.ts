import { forEachProblemInTerraform, forEachProblemsInTofu } from "@landform/config";
import {
  asMap,
  asString,
  elementsOf,
  isWhollyKnown,
  type Type,
  type Value,
  withMarks,
  withoutMarks,
} from "@landform/cty";
import type { DiagnosticSink } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import { damagedStringError, type Expression } from "@landform/hcl";
import { copiedKeys } from "@landform/plan";
import { valueError } from "../diagnostics.js";
import { applyInTwoSteps } from "./evaluate-count.js";
import { evaluateValue } from "./evaluate-value.js";
import type { Repetition } from "./repetition.js";
import type { RepetitionContext } from "./repetition-context.js";

/** `for_each`: a map or object, whose keys must be known, or a set of strings, which must be known wholly. */
export function evaluateForEach(
  expression: Expression,
  context: RepetitionContext,
  diags: DiagnosticSink,
): Repetition | undefined {
  const value = evaluateValue(expression, context.scope, diags, "named");
  if (value === undefined) return undefined;
  if (isRefused(value, expression, context, diags)) return undefined;
  const plain = withoutMarks(value).value;
  if (plain.kind !== "known" || (plain.type.kind === "set" && !isWhollyKnown(plain))) {
    return { kind: "unknown", by: "forEach" };
  }
  const values = plain.type.kind === "set" ? byText(plain) : asMap(plain);
  if (values.keys().some((key) => !key.isWellFormed())) {
    diags.add(damagedStringError(expression.range));
    return undefined;
  }
  if (!value.marks.has("concealed")) return { kind: "forEach", values };
  context.onCopiedKeys?.(copiedKeys([...values.keys()], value.marks));
  const concealed = new Map([...values].map(([key, each]) => [key, withMarks(each, value.marks)]));
  return { kind: "forEach", values: concealed, keyMarks: value.marks };
}

function byText(set: Value): ReadonlyMap<string, Value> {
  const values = new Map<string, Value>();
  for (const [, element] of elementsOf(set)) values.set(asString(element), element);
  return values;
}

/** Report the problems of `value`, and return whether there are any. */
function isRefused(value: Value, expression: Expression, context: RepetitionContext, diags: DiagnosticSink): boolean {
  const rules = context.allowUnknown === true ? {} : { unknown: (type: Type) => unknownKeys(type, context) };
  const problems = hasFeature(context.dialect, "allForEachProblems")
    ? forEachProblemsInTofu(value, rules)
    : [forEachProblemInTerraform(value, rules)].filter((problem) => problem !== undefined);
  for (const { detail, summary = "Invalid for_each argument", extra } of problems) {
    diags.add(valueError(expression, context.scope, summary, detail, extra));
  }
  return problems.length > 0;
}

function unknownKeys(type: Type, context: RepetitionContext): string {
  const keys = type.kind === "set" ? "elements of this set" : "keys of this value";
  return `The ${keys} are not known until apply, but for_each needs them now to name the instances. Use a map with fixed keys and put the unknown parts in its values, or ${applyInTwoSteps(context)}.`;
}
