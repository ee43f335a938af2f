import type { Reference } from "@landform/addrs";
import { asMap, dynamicUnknown, isWhollyKnown, type Value } from "@landform/cty";
import { DiagnosticList, groupBy } from "@landform/diagnostics";
import {
  type BinaryExpression,
  type Expression,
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
import { type Evaluations, iterate, type Outcome, outcomeOf, sizeOf, split, truthOf } from "./evaluations.js";
import { listIn, rearrangedParts } from "./rearranged-parts.js";
import { elementsIn, mayGiveKey, relevantIterations, stepIn } from "./relevant-iterations.js";

/** A reference, and the part of its subject that is used. */
export interface Use {
  readonly reference: Reference;
  readonly selector: Selector;
}

export function useOf(reference: Reference, selector: Selector = []): Use {
  return { reference, selector: after(reference.remaining, selector) };
}

export interface UseContext {
  readonly evaluations: Evaluations;
  readonly bindings: ReadonlyMap<string, Binding>;
  /** How many times this expression may be traced, since those around it follow elements one by one. */
  readonly repeats?: number;
}

/** Beyond this, elements are followed together, so that nested expressions cannot take exponential time. */
const maxRepeats = 1000;

/** The context in which to follow `count` parts one by one, besides the whole. Undefined if that would cost too much. */
function forEachOf(count: number, context: UseContext): UseContext | undefined {
  const repeats = (context.repeats ?? 1) * (count + 1);
  return repeats > maxRepeats ? undefined : { ...context, repeats };
}

/** A variable of a `for` expression. */
interface Binding {
  /** What it selects when it is used as a key. */
  readonly step: SelectorStep;
  readonly uses: (selector: Selector, evaluations: Evaluations) => readonly Use[];
}

/**
 * The references that contribute to a part of a value, on the path that the plan has evaluated. Where that is not known,
 * every path counts.
 */
export function usesIn(expression: Expression, selector: Selector, context: UseContext): readonly Use[] {
  const [step, ...rest] = selector;
  if (step === existence || context.evaluations.length === 0) return [];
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
    case "conditional": {
      const [ifTrue, ifFalse] = split(context.evaluations, expression.condition, truthOf);
      return [
        ...usesIn(expression.condition, [], context),
        ...usesIn(expression.whenTrue, selector, { ...context, evaluations: ifTrue }),
        ...usesIn(expression.whenFalse, selector, { ...context, evaluations: ifFalse }),
      ];
    }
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
      return usesInOperation(expression, context);
    case "unary":
      return usesIn(expression.operand, [], context);
    default:
      return referencesIn(expression, new DiagnosticList()).map((reference) => useOf(reference));
  }
}

function usesInAll(all: readonly (Expression | undefined)[], selector: Selector, context: UseContext): readonly Use[] {
  return all.flatMap((expression) => (expression === undefined ? [] : usesIn(expression, selector, context)));
}

/** Where some operands settle `&&` or `||`, a change of another would leave the result as it is. */
function usesInOperation(expression: BinaryExpression, context: UseContext): readonly Use[] {
  const operands = operandsOf(expression);
  if (!isLogical(expression)) return usesInAll(operands, [], context);
  const settling = expression.operator === "||";
  const verdicts = context.evaluations.map((scope) => operands.map((operand) => truthOf(outcomeOf(operand, scope))));
  return operands.flatMap((operand, index) => {
    const evaluations = context.evaluations.filter(
      (_, at) => verdicts[at]?.[index] !== !settling || !verdicts[at].includes(settling),
    );
    return usesIn(operand, [], { ...context, evaluations });
  });
}

function isLogical({ operator }: BinaryExpression): boolean {
  return operator === "&&" || operator === "||";
}

/** A chain of operators nests to the left without a limit, so it is flattened in a loop. */
function operandsOf(chain: BinaryExpression): readonly Expression[] {
  const continues = (link: BinaryExpression) =>
    isLogical(chain) ? link.operator === chain.operator : !isLogical(link);
  const operands: Expression[] = [];
  let left: Expression = chain;
  for (; left.kind === "binary" && continues(left); left = left.left) operands.push(left.right);
  return [left, ...operands.reverse()];
}

function elementsAt(elements: readonly Expression[], step: SelectorStep | undefined): readonly Expression[] {
  const index = typeof step === "object" ? step.position % elements.length : step;
  return typeof index === "number" ? elements.slice(index, index + 1) : elements;
}

function usesInJson(expression: JsonExpression, selector: Selector, context: UseContext): readonly Use[] {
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

function usesInTraversal(
  expression: TraversalExpression,
  selector: Selector,
  { bindings, evaluations }: UseContext,
): readonly Use[] {
  const { root, steps } = expression.traversal;
  const binding = bindings.get(root);
  if (binding !== undefined) return binding.uses(after(steps, selector), evaluations);
  return referencesIn(expression, new DiagnosticList()).map((reference) => useOf(reference, selector));
}

function usesInIndex(collection: Expression, key: Expression, selector: Selector, context: UseContext): readonly Use[] {
  const elements = keysIn(collection, key, context).flatMap(([step, inner]) =>
    usesIn(collection, [step, ...selector], inner),
  );
  return [...elements, ...usesIn(key, [], context)];
}

/** Each key that a loop looks up, with the evaluations in which it does. One wildcard if that may be every key. */
function keysIn(collection: Expression, key: Expression, context: UseContext): readonly [SelectorStep, UseContext][] {
  const step = staticKey(key, context);
  const [scope] = context.evaluations;
  if (step !== anyKey || scope === undefined) return [[step, context]];
  const groups = groupBy(context.evaluations, (each) => stepIn(key, each));
  const inner = groups.has(anyKey) ? undefined : forEachOf(groups.size, context);
  if (inner === undefined || groups.size === sizeOf(outcomeOf(collection, scope))) return [[anyKey, context]];
  return Array.from(groups, ([each, evaluations]) => [each, { ...inner, evaluations }]);
}

function usesInSplat(splat: SplatExpression, [index = anyKey, ...rest]: Selector, context: UseContext): readonly Use[] {
  const steps = splat.each.steps.flatMap((step) => (step.kind === "literal" ? [step.step] : []));
  if (steps.length === splat.each.steps.length) return usesIn(splat.source, [index, ...after(steps, rest)], context);
  return traversalsIn(splat).flatMap((traversal) =>
    usesInTraversal({ kind: "traversal", traversal, range: traversal.range }, [], context),
  );
}

function usesInItem(
  { key, value }: ObjectItem,
  [step = anyKey, ...rest]: Selector,
  context: UseContext,
): readonly Use[] {
  const name = key.literalName ?? staticKey(key.expression, context);
  if (name !== anyKey) return matches(step, name) ? usesIn(value, rest, context) : [];
  const evaluations = context.evaluations.filter((scope) => mayGiveKey(key.expression, scope, step));
  return [...usesIn(key.expression, [], context), ...usesIn(value, rest, { ...context, evaluations })];
}

function usesInFor(expression: ForExpression, [step = anyKey, ...rest]: Selector, outer: UseContext): readonly Use[] {
  const { keyName, valueName, collection, key, value, condition, grouping } = expression;
  const keepsKeys = key?.kind === "traversal" && key.traversal.root === keyName && key.traversal.steps.length === 0;
  const elementKey = keepsKeys ? (keyOf(step) ?? anyKey) : anyKey;
  const element = key === undefined && condition === undefined ? positionOf(step) : elementKey;
  const bind = ([at, held]: readonly [Value, Value] = [dynamicUnknown, dynamicUnknown]) =>
    new Map([[valueName, held], ...(keyName === undefined ? [] : [[keyName, at] as const])]);
  const iterations = iterate(outer.evaluations, collection, bind, (at, position, count) =>
    typeof element === "object" ? element.position % count === position : matches(element, stepOf(at)),
  );
  // Following each part only once keeps nested `for` expressions from taking exponential time.
  const followed = new Map<string, Selector>();
  const follow = (selector: Selector, context: UseContext) => {
    if (followed.has(selectorId(selector))) return [];
    followed.set(selectorId(selector), selector);
    return usesIn(collection, selector, context);
  };
  const narrow = forEachOf(2, outer);
  const uses = (selector: Selector, evaluations: Evaluations) => {
    const some = narrow && elementsIn(evaluations, iterations);
    const inner = some && forEachOf(some.length, narrow);
    if (some === undefined || inner === undefined) return follow([element, ...selector], narrow ?? outer);
    return some.flatMap((each) => follow([each, ...selector], inner));
  };
  const bindings = new Map(outer.bindings).set(valueName, { step: anyKey, uses });
  if (keyName !== undefined) bindings.set(keyName, { step: elementKey, uses: () => [] });
  const relevant = relevantIterations(expression, step, iterations);
  const found = [
    ...usesIn(value, grouping ? [] : rest, { ...outer, bindings, evaluations: relevant.value }),
    ...usesInAll([key], [], { ...outer, bindings, evaluations: relevant.key }),
    ...usesInAll([condition], [], { ...outer, bindings, evaluations: relevant.condition }),
  ];
  // Which elements there are also counts, unless a use has covered that.
  const isCovered = [...followed.values()].some(([first]) => relevant.isIndependent || first === element);
  return isCovered ? found : [...follow([element, existence], narrow ?? outer), ...found];
}

function usesInCall(call: FunctionCallExpression, selector: Selector, context: UseContext): readonly Use[] {
  const { name, args, expandLast } = call;
  const [first, second, third] = args;
  if (expandLast && name === "merge" && first !== undefined && second === undefined && selector.length > 0)
    return usesIn(first, [anyKey, ...selector], context);
  if (expandLast || first === undefined) return usesInAll(args, [], context);
  switch (name) {
    case "coalesce":
    case "coalescelist":
      return usesUpToFirst(args, selector, context, (outcome) =>
        outcome === "error" ? undefined : !isEmpty(outcome, name),
      ).flat();
    case "try":
      return usesUpToFirst(args, selector, context, (outcome) =>
        outcome === "error" ? false : isWhollyKnown(outcome) || undefined,
      ).flat();
    case "merge":
      return usesUpToFirst(args.toReversed(), selector, context, hasKey(selector[0])).toReversed().flat();
    case "tomap":
      return usesInAll(args, selector, context);
    case "concat":
      return usesInConcat(args, selector, context);
    case "element": {
      const position = second ? positionOf(staticKey(second, context)) : anyKey;
      return [...usesIn(first, [position, ...selector], context), ...usesInAll([second], [], context)];
    }
    case "one":
      return usesIn(first, [anyKey, ...selector], context);
    case "lookup": {
      if (second === undefined) return [];
      const [, evaluations] = split(context.evaluations, first, hasKey(staticKey(second, context)));
      return [
        ...usesInIndex(first, second, selector, context),
        ...usesInAll([third], selector, { ...context, evaluations }),
      ];
    }
    case "keys":
    case "length":
      return usesIn(first, [anyKey, existence], context);
    default:
      return usesInArguments(call, selector, context);
  }
}

function usesInArguments(
  { name, args }: FunctionCallExpression,
  selector: Selector,
  context: UseContext,
): readonly Use[] {
  const [scope, other] = context.evaluations;
  const inner = forEachOf(1, context);
  const argumentAt = (index: number): Outcome => {
    const argument = args[index];
    return argument && scope && other === undefined && inner ? outcomeOf(argument, scope) : "unknown";
  };
  const parts = rearrangedParts(name, argumentAt, selector);
  if (parts === undefined) return usesInAll(args, [], context);
  return args.flatMap((argument, at) => (parts[at] ?? []).flatMap((part) => usesIn(argument, part, inner ?? context)));
}

/** The uses of each candidate up to the first that `isTaken`. An earlier one may have been the result before. */
function usesUpToFirst(
  candidates: readonly Expression[],
  selector: Selector,
  context: UseContext,
  isTaken: (outcome: Value | "error") => boolean | undefined,
): readonly (readonly Use[])[] {
  let { evaluations } = context;
  return candidates.map((candidate) => {
    const uses = usesIn(candidate, selector, { ...context, evaluations });
    [, evaluations] = split(evaluations, candidate, isTaken);
    return uses;
  });
}

function isEmpty(value: Value, name: string): boolean {
  if (value.kind !== "known") return true;
  return name === "coalesce" ? stepOf(value) === "" : listIn(value)?.length === 0;
}

function hasKey(step: SelectorStep | undefined): (outcome: Value | "error") => boolean | undefined {
  return (outcome) => {
    if (outcome === "error" || keyOf(step) === undefined) return undefined;
    const isMap = outcome.kind === "known" && ["map", "object"].includes(outcome.type.kind);
    return isMap && asMap(outcome).has(String(step));
  };
}

/** An element comes from one list, and the lists before it count only by their lengths. */
function usesInConcat(lists: readonly Expression[], [step, ...rest]: Selector, context: UseContext): readonly Use[] {
  const [scope, other] = context.evaluations;
  let index = typeof step === "number" && other === undefined ? step : undefined;
  return lists.flatMap((list) => {
    if (index !== undefined && index < 0) return [];
    const length = index === undefined || scope === undefined ? undefined : listIn(outcomeOf(list, scope))?.length;
    const position = index;
    index = index === undefined || length === undefined ? undefined : index - length;
    if (index === undefined || position === undefined) return usesIn(list, [anyKey, ...rest], context);
    return usesIn(list, index < 0 ? [position, ...rest] : [anyKey, existence], context);
  });
}

/** The key that `expression` gives in every evaluation. */
function staticKey(expression: Expression, { evaluations, bindings }: UseContext): SelectorStep {
  const bound = bindings.get(keywordOf(expression) ?? "")?.step;
  if (bound !== undefined && bound !== anyKey) return bound;
  const steps = evaluations.map((scope) => stepIn(expression, scope));
  const [first = anyKey] = steps;
  return steps.every((step) => step === first) ? first : anyKey;
}

function after(steps: readonly TraversalStep[], selector: Selector): Selector {
  return [...selectorOf(pathOf(steps)), ...selector];
}
