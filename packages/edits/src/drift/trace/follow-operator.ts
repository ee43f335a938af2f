import { isConstant } from "@landform/analysis";
import {
  add,
  asNumber,
  boolValue,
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
import { isZero, primitiveText } from "../values/parts.js";
import { setTo, type Wish } from "../values/wish.js";
import { editsIn, evaluated, type Site, stop, together, type Ways } from "./site.js";

/** The branch that is taken can change, or the condition. */
export function followConditional(conditional: ConditionalExpression, wish: Wish, site: Site): Ways {
  const { condition, whenTrue, whenFalse, range } = conditional;
  const truth = primitiveText(evaluated(condition, site));
  if (truth === undefined) return stop("computed", range);
  const [taken, other] = truth === "true" ? [whenTrue, whenFalse] : [whenFalse, whenTrue];
  const inTaken = site.follow(taken, wish, site);
  const inOther = site.follow(other, wish, site);
  const flipped = (): Ways => site.follow(condition, setTo(boolValue(truth !== "true")), site);
  const fitsAlready = editsIn(inOther).some(({ edits, pending = [] }) => edits.length + pending.length === 0);
  if (fitsAlready) return [...flipped(), ...(taken.kind === "tuple" ? [] : inTaken)];
  if (isConstant(other) || editsIn(inOther).length === 0) return inTaken;
  // In `var.a != null ? var.a : "b"`, giving the other branch its value also selects it.
  const selecting = sharesReference(condition, other) ? inOther : together([flipped(), inOther]);
  return isConstant(taken) ? [...selecting, ...inTaken] : [...inTaken, ...selecting];
}

function sharesReference(a: Expression, b: Expression): boolean {
  const [first = [], second = []] = [a, b].map((each) => traversalsIn(each).map(formatTraversal));
  return first.some((one) => second.some((other) => one.startsWith(other) || other.startsWith(one)));
}

export function followUnary({ operator, operand, range }: UnaryExpression, wish: Wish, site: Site): Ways {
  const isNegation = operator === "!" && wish.kind === "set" && wish.value.type.kind === "bool";
  return isNegation ? site.follow(operand, setTo(not(wish.value)), site) : stop("computed", range);
}

export function followBinary(binary: BinaryExpression, wish: Wish, current: Value | undefined, site: Site): Ways {
  const { operator, left, right, range } = binary;
  if (wish.kind !== "set" || wish.path.length > 0) return stop("computed", range);
  const wanted = primitiveText(wish.value);
  if (operator === "&&" || operator === "||") {
    const sides = [right, left].map((side) => site.follow(side, wish, site));
    return wanted === String(operator === "&&") ? together(sides) : sides.flat();
  }
  if (current?.type.kind === "bool") {
    // Such as `var.a != null` and `length(var.a) > 0`.
    const [subject] = traversalsIn(left);
    const wantsNothing = wanted === String(operator === "==") && isConstant(right) && isZero(evaluated(right, site));
    return subject && wantsNothing
      ? site.follow({ kind: "traversal", traversal: subject, range: subject.range }, { kind: "remove", path: [] }, site)
      : stop("computed", range);
  }
  // In `var.days * 86400` and `7 * 86400` the second operand is a unit.
  const isLeft = !isConstant(left) || isConstant(right);
  const [result, other] = [wish.value, evaluated(isLeft ? right : left, site)].map(asNonNullNumber);
  const operand = result && other && operandFor(operator, result, other, isLeft);
  const isUsable = operand && result && (isInteger(asNumber(operand)) || !isInteger(asNumber(result)));
  return isUsable ? site.follow(isLeft ? left : right, setTo(operand), site) : stop("computed", range);
}

function asNonNullNumber(value: Value | undefined): Value | undefined {
  const converted = value && convert(value, number);
  return converted === undefined || isConversionError(converted) || converted.kind !== "known" ? undefined : converted;
}

function operandFor(operator: string, result: Value, other: Value, isLeft: boolean): Value | undefined {
  if (operator === "+") return subtract(result, other);
  if (operator === "-") return isLeft ? add(result, other) : subtract(other, result);
  if (operator === "*") return isZero(other) ? undefined : divide(result, other);
  return operator === "/" && isLeft ? multiply(result, other) : undefined;
}
