// Traces an expression back to where its value is written, and finds the edits there that would produce a wanted change
// (a `ValuePatch`). Every result is only a guess, which a plan has to verify.

import { isConstant, jsonToExpression } from "@landform/analysis";
import { convert, dynamicNull, isConversionError, isSecret, type Value, withoutMarksDeep } from "@landform/cty";
import { type Expression, GeneratedRange, type TraversalStep } from "@landform/hcl";
import {
  isAbsent,
  isEquivalent,
  listOf,
  primitiveText,
  resolveSteps,
  type Step,
  valueAtPath,
} from "../values/parts.js";
import { patchesBetween, patchSettingValue, prependPath, type ValuePatch } from "../values/patch.js";
import { findEditsBySearchingOldValue, findEditsInFunctionCall } from "./follow-call.js";
import { findEditsInObject, findEditsInTuple } from "./follow-collection.js";
import { findEditsInForExpression } from "./follow-loop.js";
import {
  findEditsInBinaryOperation,
  findEditsInConditional,
  findEditsInUnaryOperation,
  withConditionOverride,
} from "./follow-operator.js";
import { findEditsBehindConstant, findEditsInProgram } from "./follow-program.js";
import { findEditsInHeredocJson, findEditsInTemplate } from "./follow-text.js";
import { editsOverridingConstant, editsOverridingTemplate } from "./narrow-edits.js";
import {
  combineResults,
  deadEnd,
  editOrDeadEndAt,
  evaluateIn,
  noEditNeeded,
  syntaxOfFile,
  type TraceContext,
  type TraceResults,
} from "./trace-context.js";

export function follow(expression: Expression, given: ValuePatch, context: TraceContext): TraceResults {
  const { range } = expression;
  if (context.budget.steps-- <= 0) return deadEnd("computed", range);
  const marked = context.frame.evaluate(expression, context.names);
  const current = marked && withoutMarksDeep(marked).value;
  const patch = { ...given, path: resolveSteps(current, given.path) };
  if (marked && pathCrossesSecret(marked, patch.path)) return deadEnd("secret", range);
  const part = valueAtPath(current, patch.path);
  if (patch.kind === "set" && part?.kind === "known") {
    const smaller = patchesBetween(part, patch.value);
    const isWhole = smaller.some(({ kind, path }) => kind === "set" && path.length === 0);
    if (!isWhole)
      return combineResults(
        smaller.map((each) => findEditsByExpressionKind(expression, prependPath(patch.path, each), current, context)),
      );
  }
  return patch.kind === "remove" && isAbsent(part) && current
    ? noEditNeeded
    : findEditsByExpressionKind(expression, patch, current, context);
}

function pathCrossesSecret(value: Value, [step, ...rest]: readonly Step[]): boolean {
  if (isSecret(value.marks) || value.marks.has("ephemeral")) return true;
  if (step === undefined || value.marks.size > 0) return false;
  const part = valueAtPath(value, [typeof step === "string" ? step : { index: step.index }]);
  return part !== undefined && part !== value && pathCrossesSecret(part, rest);
}

function findEditsByExpressionKind(
  expression: Expression,
  patch: ValuePatch,
  current: Value | undefined,
  context: TraceContext,
): TraceResults {
  const { range } = expression;
  switch (expression.kind) {
    case "literal":
      return [
        ...findEditsBehindConstant(range, patch, current, context),
        ...replaceConstant(expression, patch, current, context),
      ];
    case "json": {
      if (range instanceof GeneratedRange) return findEditsInProgram(expression.json, patch, context);
      const syntax = context.syntax ?? syntaxOfFile(range.filename);
      return follow(jsonToExpression(expression.json, syntax === "jsonTemplate"), patch, context);
    }
    case "parentheses":
    case "templateWrap":
      return follow(expression.inner, patch, context);
    case "object":
      return findEditsInObject(expression, patch, context);
    case "tuple":
      return findEditsInTuple(expression, patch, context);
    case "traversal": {
      const { root, steps } = expression.traversal;
      const outer = prependPath(steps.map(toPathStep), patch);
      const results = context.bound.get(root)?.(outer) ?? context.frame.reference(root, outer, context, range);
      return root === "local" ? withConditionOverride(expression, patch, context, results) : results;
    }
    case "relativeTraversal":
      return follow(expression.source, prependPath(expression.steps.map(toPathStep), patch), context);
    case "index":
      return findEditsInIndexedCollection(expression.collection, evaluateIn(expression.key, context), patch, context);
    case "conditional":
      return findEditsInConditional(expression, patch, context);
    case "for":
      return findEditsInForExpression(expression, patch, context);
    case "call":
      return (
        context.frame.call?.(expression, patch, context) ??
        findEditsInFunctionCall(expression, patch, current, context, findEditsInIndexedCollection)
      );
    case "splat":
      return findEditsBySearchingOldValue(expression, [expression.source], patch, current, context);
    case "template": {
      const asText = isConstant(expression)
        ? replaceConstant(expression, patch, current, context)
        : findEditsInTemplate(expression, patch, context);
      const isOpaque = asText.every((result) => result.kind === "deadEnd" && result.reason === "computed");
      return [
        ...(findEditsInHeredocJson(expression, patch, current, context) ?? []),
        ...asText,
        ...(isOpaque && current?.kind === "known" ? editsOverridingTemplate(expression, patch, context) : []),
      ];
    }
    case "unary":
      if (isConstant(expression)) return replaceConstant(expression, patch, current, context);
      return withConditionOverride(expression, patch, context, findEditsInUnaryOperation(expression, patch, context));
    case "binary": {
      const results = findEditsInBinaryOperation(expression, patch, context);
      if (isConstant(expression)) return [...results, ...replaceConstant(expression, patch, current, context)];
      return withConditionOverride(expression, patch, context, results);
    }
    default:
      return deadEnd("computed", range);
  }
}

function findEditsInIndexedCollection(
  collection: Expression,
  key: Value | undefined,
  patch: ValuePatch,
  context: TraceContext,
): TraceResults {
  const text = primitiveText(key);
  if (text === undefined) return deadEnd("computed", collection.range);
  return follow(
    collection,
    prependPath([listOf(evaluateIn(collection, context)) ? { index: Number(text) } : text], patch),
    context,
  );
}

function toPathStep(step: TraversalStep): Step {
  if (step.kind !== "index") return step.kind === "attribute" ? step.name : {};
  const text = primitiveText(step.key) ?? "";
  return step.key.type.kind === "number" ? { index: Number(text) } : text;
}

function replaceConstant(
  expression: Expression,
  patch: ValuePatch,
  current: Value | undefined,
  context: TraceContext,
): TraceResults {
  const { range } = expression;
  const hasParts = patch.path.length > 0 || patch.kind === "add";
  if (hasParts && !isAbsent(current)) return deadEnd("computed", range);
  const location = { kind: "value", start: range.start.byte, end: range.end.byte } as const;
  const newValue = patch.kind === "set" ? convertToTypeOfOld(current, patch.value) : dynamicNull;
  const own = hasParts ? patch : patchSettingValue(newValue);
  // For `threshold = "5"` the new variable is a number, because the provider's argument is one.
  const isNumber = patch.kind === "set" && patch.value.type.kind === "number" && current?.kind === "known";
  const narrowed = isNumber
    ? editsOverridingConstant(expression, convertToTypeOfOld(patch.value, current), patch, context)
    : editsOverridingConstant(expression, current ?? dynamicNull, own, context);
  return [...editOrDeadEndAt(range, location, own, context), ...narrowed];
}

/** Convert `value` to the type of the literal that it replaces, so that `5` becomes `6` and `"5"` becomes `"6"`. */
function convertToTypeOfOld(old: Value | undefined, value: Value): Value {
  const converted = old && primitiveText(old) !== undefined ? convert(value, old.type) : value;
  return !isConversionError(converted) && isEquivalent(converted, value) ? converted : value;
}
