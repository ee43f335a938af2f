import { checkSize, dynamicUnknown, sizeOf, tupleValue, type Value, valueLimits } from "@landform/cty";
import { type DiagnosticSink, engineLimitOf, unreachable } from "@landform/diagnostics";
import type { Expression, TupleExpression } from "../syntax/expression.js";
import { forOneUse } from "../syntax/relocate.js";
import { evaluateCall } from "./evaluate-call.js";
import { evaluateConditional } from "./evaluate-conditional.js";
import { evaluateFor } from "./evaluate-for.js";
import { evaluateJson } from "./evaluate-json.js";
import { evaluateObject } from "./evaluate-object.js";
import { evaluateBinary, evaluateUnary } from "./evaluate-operator.js";
import { evaluateReference } from "./evaluate-reference.js";
import { evaluateScoped } from "./evaluate-scoped.js";
import { evaluateSplat } from "./evaluate-splat.js";
import { evaluateTemplate, evaluateTemplateFor } from "./evaluate-template.js";
import { type EvaluationSink, evaluationSink } from "./evaluation-sink.js";
import type { Scope } from "./scope.js";
import { asRefinedAsRelease } from "./unrefined.js";

/** The summary of the error reported when evaluation overflows the stack. */
const nestedTooDeeply = "Expression nested too deeply";

/**
 * Evaluate `expression`. On failure, `diags` receives an error and the result is a best effort, at worst a dynamic
 * unknown. Without a scope, only constants are allowed and JSON strings are not treated as templates.
 */
export function evaluate(expression: Expression, scope: Scope | undefined, diags: DiagnosticSink): Value {
  const sink = evaluationSink(diags);
  try {
    return evaluateNode(forOneUse(expression), scope, sink);
  } catch (error) {
    const limit = engineLimitOf(error);
    if (limit === undefined) throw error;
    diags.add({ severity: "error", ...limitWords[limit], subject: expression.range });
    return dynamicUnknown;
  }
}

const limitWords = {
  stack: {
    summary: nestedTooDeeply,
    extra: { kind: "nestedTooDeeply" } as const,
    detail: "This expression has more levels inside each other than can be evaluated. Split it into several values.",
  },
  size: {
    summary: "Value too large",
    detail: `This expression builds too large a value: ${valueLimits}. Compute fewer elements, or split it into several values.`,
  },
};

/** `evaluate`, for expressions inside another. */
export function evaluateNode(expression: Expression, scope: Scope | undefined, diags: EvaluationSink): Value {
  switch (expression.kind) {
    case "literal":
      return expression.value;
    case "parentheses":
    case "templateWrap":
      return evaluateNode(expression.inner, scope, diags);
    case "traversal":
    case "relativeTraversal":
    case "index":
      return asRefinedAsRelease(evaluateReference(expression, scope, diags), scope);
    case "splat":
      return evaluateSplat(expression, scope, diags);
    case "call":
      return asRefinedAsRelease(evaluateCall(expression, scope, diags), scope);
    case "conditional":
      return asRefinedAsRelease(evaluateConditional(expression, scope, diags), scope);
    case "binary":
      return asRefinedAsRelease(evaluateBinary(expression, scope, diags), scope);
    case "unary":
      return asRefinedAsRelease(evaluateUnary(expression, scope, diags), scope);
    case "template":
      return asRefinedAsRelease(evaluateTemplate(expression, scope, diags), scope);
    case "templateFor":
      return evaluateTemplateFor(expression, scope, diags);
    case "tuple":
      return withinLimit(evaluateTuple(expression, scope, diags));
    case "object":
      return withinLimit(evaluateObject(expression, scope, diags));
    case "for":
      return evaluateFor(expression, scope, diags);
    case "scoped":
      return evaluateScoped(expression, scope, diags);
    case "json":
      return evaluateJson(expression.json, scope, diags);
    case "invalid":
      return expression.placeholder;
    default:
      return unreachable(expression);
  }
}

function withinLimit(value: Value): Value {
  checkSize(sizeOf(value));
  return value;
}

function evaluateTuple(expression: TupleExpression, scope: Scope | undefined, diags: EvaluationSink): Value {
  return tupleValue(expression.elements.map((element) => evaluateNode(element, scope, diags)));
}
