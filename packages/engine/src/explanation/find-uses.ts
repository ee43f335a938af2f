import type { InstanceKey, Reference } from "@landform/addrs";
import { DiagnosticList } from "@landform/diagnostics";
import {
  type Expression,
  evaluate,
  type ForExpression,
  type FunctionCallExpression,
  type ObjectItem,
  type SplatExpression,
  type TraversalExpression,
  type TraversalStep,
  traversalsIn,
} from "@landform/hcl";
import { referencesIn } from "@landform/lang";
import { pathOf } from "../relevance/relevant-attributes.js";
import type { Part } from "./part-at.js";
import { anyKey, existence, keyOf, type Selector, type SelectorStep, selectorOf, stepOf } from "./selector.js";

/** A reference, and the part of its subject that is used. */
export interface Use {
  readonly reference: Reference;
  readonly selector: Selector;
}

/**
 * The references that contribute to a part of a value. `key` is the value of `count.index` or `each.key`, if known.
 * Where the syntax does not tell which operand contributes, all are listed.
 */
export function findUses({ expression, selector }: Part, key: InstanceKey): readonly Use[] {
  return usesIn(expression, selector, { key: key ?? anyKey, bindings: new Map() });
}

export function useOf(reference: Reference, selector: Selector = []): Use {
  return { reference, selector: after(reference.remaining, selector) };
}

interface Context {
  readonly key: SelectorStep;
  readonly bindings: ReadonlyMap<string, Binding>;
}

/** A variable of a `for` expression. */
interface Binding {
  /** What it selects when it is used as a key. */
  readonly step: SelectorStep;
  readonly uses: (selector: Selector) => readonly Use[];
}

function usesIn(expression: Expression, selector: Selector, context: Context): readonly Use[] {
  const [step, ...rest] = selector;
  if (step === existence) return [];
  switch (expression.kind) {
    case "traversal":
      return usesInTraversal(expression, selector, context);
    case "relativeTraversal":
      return usesIn(expression.source, after(expression.steps, selector), context);
    case "index":
      return usesInIndex(expression.collection, expression.key, selector, context);
    case "splat":
      return usesInSplat(expression, selector, context);
    case "parentheses":
    case "templateWrap":
      return usesIn(expression.inner, selector, context);
    case "conditional":
      return [
        ...usesIn(expression.condition, [], context),
        ...usesInAll([expression.whenTrue, expression.whenFalse], selector, context),
      ];
    case "object":
      return expression.items.flatMap((item) => usesInItem(item, selector, context));
    case "tuple":
      if (typeof step === "number") return usesInAll(expression.elements.slice(step, step + 1), rest, context);
      return usesInAll(expression.elements, rest, context);
    case "for":
      return usesInFor(expression, selector, context);
    case "call":
      return usesInCall(expression, selector, context);
    case "template":
      return usesInAll(expression.parts, [], context);
    case "templateFor":
      return usesIn(expression.body, [], context);
    case "binary":
      return usesInAll([expression.left, expression.right], [], context);
    case "unary":
      return usesIn(expression.operand, [], context);
    default:
      return referencesIn(expression, new DiagnosticList()).map((reference) => useOf(reference));
  }
}

function usesInAll(all: readonly (Expression | undefined)[], selector: Selector, context: Context): readonly Use[] {
  return all.flatMap((expression) => (expression === undefined ? [] : usesIn(expression, selector, context)));
}

function usesInTraversal(expression: TraversalExpression, selector: Selector, { bindings }: Context): readonly Use[] {
  const { root, steps } = expression.traversal;
  const binding = bindings.get(root);
  if (binding !== undefined) return binding.uses(after(steps, selector));
  return referencesIn(expression, new DiagnosticList()).map((reference) => useOf(reference, selector));
}

function usesInIndex(collection: Expression, key: Expression, selector: Selector, context: Context): readonly Use[] {
  return [...usesIn(collection, [staticKey(key, context), ...selector], context), ...usesIn(key, [], context)];
}

function usesInSplat(splat: SplatExpression, [index = anyKey, ...rest]: Selector, context: Context): readonly Use[] {
  const steps = splat.each.steps.flatMap((step) => (step.kind === "literal" ? [step.step] : []));
  if (steps.length === splat.each.steps.length) return usesIn(splat.source, [index, ...after(steps, rest)], context);
  return traversalsIn(splat).flatMap((traversal) =>
    usesInTraversal({ kind: "traversal", traversal, range: traversal.range }, [], context),
  );
}

function usesInItem({ key, value }: ObjectItem, [step = anyKey, ...rest]: Selector, context: Context): readonly Use[] {
  const name = key.literalName ?? staticKey(key.expression, context);
  if (name === anyKey) return [...usesIn(key.expression, [], context), ...usesIn(value, rest, context)];
  return step === anyKey || String(step) === String(name) ? usesIn(value, rest, context) : [];
}

function usesInFor(expression: ForExpression, [step = anyKey, ...rest]: Selector, outer: Context): readonly Use[] {
  const { keyName, valueName, collection, key, value, condition, grouping } = expression;
  const keepsKeys = key?.kind === "traversal" && key.traversal.root === keyName && key.traversal.steps.length === 0;
  const element = keepsKeys ? step : anyKey;
  let readsElement = false;
  const uses = (selector: Selector) => {
    readsElement = true;
    return usesIn(collection, [element, ...selector], outer);
  };
  const bindings = new Map(outer.bindings).set(valueName, { step: anyKey, uses });
  if (keyName !== undefined) bindings.set(keyName, { step: element, uses: () => [] });
  const inner = { ...outer, bindings };
  const found = [...usesIn(value, grouping ? [] : rest, inner), ...usesInAll([key, condition], [], inner)];
  return readsElement ? found : [...uses([existence]), ...found];
}

function usesInCall(call: FunctionCallExpression, selector: Selector, context: Context): readonly Use[] {
  const { name, args, expandLast } = call;
  const [first, second, third] = args;
  if (expandLast || first === undefined) return usesInAll(args, [], context);
  switch (name) {
    case "coalesce":
    case "merge":
    case "tomap":
    case "try":
      return usesInAll(args, selector, context);
    case "concat":
    case "values":
      return usesInAll(args, [anyKey, ...selector.slice(1)], context);
    // The index of `element` wraps around, so it does not identify an element.
    case "element":
    case "one":
      return [...usesIn(first, [anyKey, ...selector], context), ...usesInAll([second], [], context)];
    case "lookup":
      return second ? [...usesInIndex(first, second, selector, context), ...usesInAll([third], selector, context)] : [];
    case "keys":
    case "length":
      return usesIn(first, [anyKey, existence], context);
    default:
      return usesInAll(args, [], context);
  }
}

function staticKey(expression: Expression, { key, bindings }: Context): SelectorStep {
  if (expression.kind !== "traversal") return stepOf(evaluate(expression, undefined, new DiagnosticList()));
  const { root, steps } = expression.traversal;
  const name = [root, ...after(steps, []).map(keyOf)].join(".");
  return bindings.get(name)?.step ?? (name === "count.index" || name === "each.key" ? key : anyKey);
}

function after(steps: readonly TraversalStep[], selector: Selector): Selector {
  return [...selectorOf(pathOf(steps)), ...selector];
}
