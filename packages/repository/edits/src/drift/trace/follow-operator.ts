import { isConstant } from "@landform/analysis";
import {
  add,
  asNumber,
  convert,
  divide,
  isConversionError,
  isInteger,
  multiply,
  not,
  number,
  subtract,
  type Value,
} from "@landform/cty";
import {
  type BinaryExpression,
  type ConditionalExpression,
  type Expression,
  formatTraversal,
  traversalsIn,
  type UnaryExpression,
} from "@landform/hcl";
import { isEquivalent, isZero, primitiveText } from "../values/parts.js";
import { applyPatch, patchSettingValue, type ValuePatch } from "../values/patch.js";
import { firstReferenceUsedElsewhere } from "./conditions.js";
import { markEnvironmentBranch } from "./environment-name.js";
import { editsOverridingExpression } from "./narrow-edits.js";
import { deadEnd, disallowNewVariable, evaluateIn, type TraceContext, type TraceResults } from "./trace-context.js";

/** Find edits in the branch that a conditional expression takes. Its condition is never edited. */
export function findEditsInConditional(
  conditional: ConditionalExpression,
  patch: ValuePatch,
  context: TraceContext,
): TraceResults {
  const { condition, whenTrue, whenFalse, range } = conditional;
  const truth = primitiveText(evaluateIn(condition, context));
  if (truth === undefined) return deadEnd("computed", range);
  const taken = truth === "true" ? whenTrue : whenFalse;
  const other = truth === "true" ? whenFalse : whenTrue;
  // In `var.a != null ? var.a : "b"`, the condition only asks whether the other branch has a value.
  const isFallback = sharesReference(condition, other) && isZero(evaluateIn(other, context));
  const inOther = isFallback ? context.follow(other, patch, context) : [];
  // Do not make both branches equal, as in `var.big ? "small" : "small"`.
  const wanted = applyPatch(evaluateIn(taken, context), patch);
  if (isConstant(taken) && isConstant(other) && isEquivalent(wanted, evaluateIn(other, context)))
    return deadEnd("condition", range, traversalsIn(condition).map(formatTraversal)[0]);
  return [...inOther, ...markEnvironmentBranch(conditional, context.follow(taken, patch, context), context)];
}

function sharesReference(a: Expression, b: Expression): boolean {
  const others = traversalsIn(b).map(formatTraversal);
  return traversalsIn(a).some((each) => others.includes(formatTraversal(each)));
}

/**
 * Add edits that override a boolean argument such as `!local.is_sandbox` in place. This is done only if tracing it
 * (`results`) found nothing but values that conditions or other expressions use too, which are never edited.
 */
export function withConditionOverride(
  argument: Expression,
  patch: ValuePatch,
  context: TraceContext,
  results: TraceResults,
): TraceResults {
  const isSwitch = patch.kind === "set" && patch.path.length === 0 && patch.value.type.kind === "bool";
  const ends = results.filter((result) => result.kind === "deadEnd");
  const isBlocked =
    ends.length === results.length && ends.some(({ reason }) => ["condition", "operand"].includes(reason));
  if (!isSwitch || !isBlocked || context.isInLocal || context.naming === undefined) return results;
  // An expression inside a JSON string has no source range.
  if (argument.range.filename === "") return results;
  return [
    ...editsOverridingExpression(argument, patch, context),
    ...ends.map((end) => ({ ...end, range: argument.range })),
  ];
}

export function findEditsInUnaryOperation(
  { operator, operand, range }: UnaryExpression,
  patch: ValuePatch,
  context: TraceContext,
): TraceResults {
  const isNegation = operator === "!" && patch.kind === "set" && patch.value.type.kind === "bool";
  return isNegation ? findEditsInOperand(operand, not(patch.value), context) : deadEnd("computed", range);
}

export function findEditsInBinaryOperation(
  binary: BinaryExpression,
  patch: ValuePatch,
  context: TraceContext,
): TraceResults {
  const { operator, left, right, range } = binary;
  if (!["+", "-", "*", "/", "%"].includes(operator))
    return deadEnd("condition", range, traversalsIn(binary).map(formatTraversal)[0]);
  if (patch.kind !== "set" || patch.path.length > 0) return deadEnd("computed", range);
  const [isLeftUnit, isRightUnit] = [left, right].map((each) => operator === "*" && isUnit(each, context));
  const countsUnits = isLeftUnit !== isRightUnit;
  // Nothing says which number of `730 * 12 * 3` to change, so the caller writes the plain value.
  if (isConstant(binary) && !countsUnits) return deadEnd("computed", range);
  const isLeft = countsUnits ? !isLeftUnit : !isConstant(left);
  const result = asNonNullNumber(patch.value);
  const other = asNonNullNumber(evaluateIn(isLeft ? right : left, context));
  const operand = result && other && solveForOperand(operator, result, other, isLeft);
  const isUsable = operand && result && (isInteger(asNumber(operand)) || !isInteger(asNumber(result)));
  if (!isUsable) return deadEnd("computed", range);
  return findEditsInOperand(isLeft ? left : right, operand, context);
}

/** The factors between units of time, and between units of size. */
const unitFactors = ["24", "60", "365", "1000", "1024", "3600", "86400", "604800", "1048576"];
const unitName = /^local\.(?:\w+_)?(?:minute|hour|day|week|month|year)(?:_in)?(?:_sec\w*)?$/;

/** Whether `factor` only converts a unit, as `24 * 3600` and `local.seconds_per_day` do. */
function isUnit(factor: Expression, context: TraceContext): boolean {
  if (factor.kind === "parentheses") return isUnit(factor.inner, context);
  if (factor.kind === "traversal") return unitName.test(formatTraversal(factor.traversal));
  if (factor.kind === "binary")
    return factor.operator === "*" && isUnit(factor.left, context) && isUnit(factor.right, context);
  return isConstant(factor) && unitFactors.includes(primitiveText(evaluateIn(factor, context)) ?? "");
}

/**
 * Find the edits that give an operand a new value, unless other code reads it too: a doubled threshold does not mean
 * that the disk size from which it is computed has doubled.
 */
function findEditsInOperand(operand: Expression, value: Value, context: TraceContext): TraceResults {
  const module = context.frame.values?.node.module;
  const shared = module && firstReferenceUsedElsewhere(operand, module);
  return shared
    ? deadEnd("operand", operand.range, shared)
    : context.follow(operand, patchSettingValue(value), disallowNewVariable(context));
}

function asNonNullNumber(value: Value | undefined): Value | undefined {
  const converted = value && convert(value, number);
  return converted === undefined || isConversionError(converted) || converted.kind !== "known" ? undefined : converted;
}

function solveForOperand(operator: string, result: Value, other: Value, isLeft: boolean): Value | undefined {
  if (operator === "+") return subtract(result, other);
  if (operator === "-") return isLeft ? add(result, other) : subtract(other, result);
  if (operator === "*") return isZero(other) ? undefined : divide(result, other);
  return operator === "/" && isLeft ? multiply(result, other) : undefined;
}
