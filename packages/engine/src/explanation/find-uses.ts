import type { InstanceKey, Reference } from "@landform/addrs";
import { numberValue, objectValue, stringValue, type Value } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import {
  type Expression,
  evaluate,
  type ForExpression,
  type FunctionCallExpression,
  type JsonExpression,
  keywordOf,
  type ObjectItem,
  parseTemplate,
  type SplatExpression,
  staticList,
  staticMap,
  type TraversalExpression,
  type TraversalStep,
  traversalsIn,
} from "@landform/hcl";
import { referencesIn } from "@landform/lang";
import type { Part } from "../evaluate/part-at.js";
import {
  anyKey,
  existence,
  keyOf,
  matches,
  positionOf,
  type Selector,
  type SelectorStep,
  selectorId,
  selectorOf,
  stepOf,
} from "../evaluate/selector.js";
import { pathOf } from "../walk/relevance/relevant-attributes.js";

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
  return usesIn(expression, selector, { key, bindings: new Map() });
}

export function useOf(reference: Reference, selector: Selector = []): Use {
  return { reference, selector: after(reference.remaining, selector) };
}

interface Context {
  readonly key: InstanceKey;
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
      return usesInAll(elementsAt(expression.elements, step), rest, context);
    case "json":
      return usesInJson(expression, selector, context);
    case "for":
      return usesInFor(expression, selector, context);
    case "call":
      return usesInCall(expression, selector, context);
    case "template":
      return usesInAll(expression.parts, [], context);
    case "templateFor":
      return usesIn(expression.body, [], context);
    case "binary":
      return usesInAll(operandsOf(expression), [], context);
    case "unary":
      return usesIn(expression.operand, [], context);
    default:
      return referencesIn(expression, new DiagnosticList()).map((reference) => useOf(reference));
  }
}

function usesInAll(all: readonly (Expression | undefined)[], selector: Selector, context: Context): readonly Use[] {
  return all.flatMap((expression) => (expression === undefined ? [] : usesIn(expression, selector, context)));
}

/** A chain of operators nests to the left without a limit, so it is flattened in a loop. */
function operandsOf(expression: Expression): readonly Expression[] {
  const operands: Expression[] = [];
  let left = expression;
  for (; left.kind === "binary"; left = left.left) operands.push(left.right);
  return [left, ...operands.reverse()];
}

function elementsAt(elements: readonly Expression[], step: SelectorStep | undefined): readonly Expression[] {
  const index = typeof step === "object" ? step.position % elements.length : step;
  return typeof index === "number" ? elements.slice(index, index + 1) : elements;
}

function usesInJson(expression: JsonExpression, selector: Selector, context: Context): readonly Use[] {
  const { json, range } = expression;
  if (json.kind === "string") {
    return usesIn(parseTemplate(json.value, range.filename, range.start).value, selector, context);
  }
  const [step, ...rest] = selector;
  const items = (staticMap(expression) ?? []).flatMap(({ key, value }) =>
    usesInItem({ key: { expression: key, range: key.range }, value }, selector, context),
  );
  return [...items, ...usesInAll(elementsAt(staticList(expression) ?? [], step), rest, context)];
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
  return matches(step, name) ? usesIn(value, rest, context) : [];
}

function usesInFor(expression: ForExpression, [step = anyKey, ...rest]: Selector, outer: Context): readonly Use[] {
  const { keyName, valueName, collection, key, value, condition, grouping } = expression;
  const keepsKeys = key?.kind === "traversal" && key.traversal.root === keyName && key.traversal.steps.length === 0;
  const elementKey = keepsKeys ? (keyOf(step) ?? anyKey) : anyKey;
  const element = key === undefined && condition === undefined ? positionOf(step) : elementKey;
  // Following each part only once keeps nested `for` expressions from taking exponential time.
  const followed = new Set<string>();
  const uses = (selector: Selector) => {
    if (followed.has(selectorId(selector))) return [];
    followed.add(selectorId(selector));
    return usesIn(collection, [element, ...selector], outer);
  };
  const bindings = new Map(outer.bindings).set(valueName, { step: anyKey, uses });
  if (keyName !== undefined) bindings.set(keyName, { step: elementKey, uses: () => [] });
  const inner = { ...outer, bindings };
  const found = [...usesIn(value, grouping ? [] : rest, inner), ...usesInAll([key, condition], [], inner)];
  return followed.size > 0 ? found : [...uses([existence]), ...found];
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
    case "element": {
      const position = second ? positionOf(staticKey(second, context)) : anyKey;
      return [...usesIn(first, [position, ...selector], context), ...usesInAll([second], [], context)];
    }
    case "one":
      return usesIn(first, [anyKey, ...selector], context);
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
  const binding = bindings.get(keywordOf(expression) ?? "");
  if (binding !== undefined) return binding.step;
  const variables = new Map<string, Value>();
  if (typeof key === "number") variables.set("count", objectValue({ index: numberValue(key) }));
  if (typeof key === "string") variables.set("each", objectValue({ key: stringValue(key) }));
  for (const name of bindings.keys()) variables.delete(name);
  const diags = new DiagnosticList();
  const value = evaluate(expression, { variables }, diags);
  return diags.hasErrors ? anyKey : stepOf(value);
}

function after(steps: readonly TraversalStep[], selector: Selector): Selector {
  return [...selectorOf(pathOf(steps)), ...selector];
}
