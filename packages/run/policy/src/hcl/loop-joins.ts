// Policies join objects with `[for rule in local.rules : rule if rule.group == attrs.id]`. Run for each object, that takes
// quadratic time. So such a loop gets its collection through a function that drops, by an index, the elements for which the
// comparison is false. The loop itself stays as it is, and gives the same result.

import {
  asList,
  type CtyFunction,
  dynamic,
  dynamicNull,
  dynamicUnknown,
  isMarked,
  tupleValue,
  type Value,
} from "@landform/cty";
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
import { KeyIndex, shortestIndexed } from "./key-index.js";

interface Join {
  readonly valueName: string;
  readonly condition: Expression;
  /** The side of the comparison that reads only the element. */
  readonly key: Expression;
  /** The side that does not read it. */
  readonly wanted: Expression;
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
  const rootsIn = (side: Expression): readonly string[] => traversalsIn(side).map(({ root }) => root);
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

/** The sides, in both orders, of each `==` that makes `condition` false by being false. */
function comparisonsIn(condition: Expression): readonly (readonly [Expression, Expression])[] {
  const found: [Expression, Expression][] = [];
  const parts = [condition];
  for (const part of parts) {
    if (part.kind === "parentheses") parts.push(part.inner);
    if (part.kind === "call" && part.name === "core::try" && !part.expandLast) parts.push(...part.args.slice(0, 1));
    if (part.kind === "binary" && part.operator === "&&") parts.push(part.left, part.right);
    if (part.kind === "binary" && part.operator === "==") found.push([part.left, part.right], [part.right, part.left]);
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
    const isLong =
      collection.kind === "known" && Array.isArray(collection.raw) && collection.raw.length >= shortestIndexed;
    return join === undefined || scope === undefined || !isLong || isMarked(collection)
      ? collection
      : narrow(collection, join, scope);
  },
};

function narrow(collection: Value, join: Join, scope: Scope): Value {
  const wanted = valueIn(join.wanted, scope);
  if (wanted === undefined) return collection;
  const elements = asList(collection);
  const scopeOf = (value: Value): Scope => ({ parent: scope, variables: new Map([[join.valueName, value]]) });
  const keys = (): KeyIndex => new KeyIndex(elements.map((element) => valueIn(join.key, scopeOf(element))));
  // One unknown condition makes the whole loop unknown. All other candidates are left to the loop.
  const found = join.indexes
    .getOrInsertComputed(collection, keys)
    .select(wanted, (position) =>
      valueIn(join.condition, scopeOf(elements[position] ?? dynamicNull))?.kind === "unknown" ? undefined : true,
    );
  return found === undefined ? dynamicUnknown : tupleValue(found.flatMap((position) => elements[position] ?? []));
}

/** `undefined` after an error, which the loop reports. */
function valueIn(expression: Expression, scope: Scope): Value | undefined {
  const diags = new DiagnosticList();
  const value = evaluate(expression, scope, diags);
  return diags.hasErrors ? undefined : value;
}
