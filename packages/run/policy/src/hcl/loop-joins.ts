// Policies join objects with `[for rule in local.rules : rule if rule.group == attrs.id]`. Run for each object, that takes
// quadratic time. So such a loop gets its collection through a function that drops, by an index, the elements for which the
// comparison is false. The loop itself stays as it is, and gives the same result. Only if it is unknown anyway,
// an error in another element waits until the values are known.

import { type CtyFunction, dynamic, dynamicNull, dynamicUnknown, tupleValue, type Value } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import {
  type Expression,
  evaluate,
  expressionClosureOf,
  expressionClosureType,
  type ForExpression,
  type Scope,
  traversalsIn,
  walkExpressions,
} from "@landform/hcl";
import { KeyIndex, type Keys, plainElements, shortestIndexed } from "./key-index.js";

/** An operand of `==`, or an argument of `core::contains`. */
interface Side {
  readonly expression: Expression;
  readonly isList: boolean;
}

interface Join {
  readonly valueName: string;
  readonly condition: Expression;
  /** The side of the comparison that reads only the element. */
  readonly key: Side;
  /** The side that does not read it. */
  readonly wanted: Side;
  readonly indexes: WeakMap<Value, KeyIndex>;
}

/** No policy can write this name. */
export const narrowLoopName = "for loop";

/** By the function's second argument, a placeholder that brings the loop's scope along. */
const joins = new WeakMap<Expression, Join>();

/** Changes the loops of `expression` in place. */
export function indexLoops(expression: Expression): void {
  const loops: ForExpression[] = [];
  walkExpressions(expression, (inner) => {
    if (inner.kind === "for") loops.push(inner);
  });
  for (const loop of loops) {
    const join = joinOf(loop);
    if (join === undefined) continue;
    const { range } = loop.collection;
    const placeholder: Expression = { kind: "literal", value: dynamicNull, range };
    joins.set(placeholder, join);
    const ranges = { range, nameRange: range, openParenRange: range, closeParenRange: range };
    const args = [loop.collection, placeholder];
    const collection: Expression = { kind: "call", name: narrowLoopName, args, expandLast: false, ...ranges };
    Object.assign(loop, { collection });
  }
}

function joinOf({ keyName, valueName, condition }: ForExpression): Join | undefined {
  if (keyName !== undefined || condition === undefined) return undefined;
  const rootsIn = (side: Side): readonly string[] => traversalsIn(side.expression).map(({ root }) => root);
  const found = comparisonsIn(condition).filter(([key, wanted]) => {
    const roots = rootsIn(key);
    return roots.length > 0 && roots.every((root) => root === valueName) && !rootsIn(wanted).includes(valueName);
  });
  // A comparison with a constant is the same for every object, so it narrows least.
  const [key, wanted] = found.find(([, side]) => rootsIn(side).length > 0) ?? found[0] ?? [];
  return key === undefined || wanted === undefined
    ? undefined
    : { valueName, condition, key, wanted, indexes: new WeakMap() };
}

/** The sides, in both orders, of each comparison that makes `condition` false by being false. */
function comparisonsIn(condition: Expression): readonly (readonly [Side, Side])[] {
  const found: [Side, Side][] = [];
  const add = (left: Expression, right: Expression, isList: boolean): void => {
    const [a, b] = [
      { expression: left, isList },
      { expression: right, isList: false },
    ];
    found.push([a, b], [b, a]);
  };
  const parts = [condition];
  for (const part of parts) {
    if (part.kind === "parentheses") parts.push(part.inner);
    if (part.kind === "binary" && part.operator === "&&") parts.push(part.left, part.right);
    if (part.kind === "binary" && part.operator === "==") add(part.left, part.right, false);
    if (part.kind !== "call" || part.expandLast) continue;
    const [first, second] = part.args;
    if (part.name === "core::try" && first !== undefined) parts.push(first);
    if (part.name === "core::contains" && first !== undefined && second !== undefined) add(first, second, true);
  }
  return found;
}

export const narrowLoop: CtyFunction = {
  description: "The elements of a loop's collection for which its condition may be true.",
  parameters: [
    { name: "collection", type: dynamic, allowNull: true, allowUnknown: true, allowDynamic: true, allowMarked: true },
    { name: "loop", type: expressionClosureType },
  ],
  allowDamaged: true,
  returnType: () => dynamic,
  call([collection = dynamicNull, closure = dynamicNull]) {
    const { expression, scope } = expressionClosureOf(closure);
    const join = joins.get(expression);
    const elements = plainElements(collection) ?? [];
    if (join === undefined || scope === undefined || elements.length < shortestIndexed) return collection;
    return narrow(collection, elements, join, scope);
  },
};

function narrow(collection: Value, elements: readonly Value[], join: Join, scope: Scope): Value {
  const scopeOf = (value: Value): Scope => ({ parent: scope, variables: new Map([[join.valueName, value]]) });
  const index = join.indexes.getOrInsertComputed(
    collection,
    () => new KeyIndex(elements.map((element) => keysIn(join.key, scopeOf(element)))),
  );
  // One unknown condition makes the whole loop unknown. All other candidates are left to the loop.
  const found = index.select(keysIn(join.wanted, scope), (position) => {
    const condition = valueIn(join.condition, scopeOf(elements[position] ?? dynamicNull));
    return condition?.kind === "unknown" ? undefined : true;
  });
  return found === undefined ? dynamicUnknown : tupleValue(found.flatMap((position) => elements[position] ?? []));
}

function keysIn({ expression, isList }: Side, scope: Scope): Keys {
  const value = valueIn(expression, scope);
  return isList || value === undefined ? plainElements(value) : [value];
}

/** `undefined` after an error, which the loop reports. */
function valueIn(expression: Expression, scope: Scope): Value | undefined {
  const diags = new DiagnosticList();
  const value = evaluate(expression, scope, diags);
  return diags.hasErrors ? undefined : value;
}
