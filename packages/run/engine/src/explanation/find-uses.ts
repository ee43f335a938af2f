import { DiagnosticList, memoize } from "@landform/diagnostics";
import {
  type BinaryExpression,
  type ConditionalExpression,
  type Expression,
  type ForExpression,
  type JsonExpression,
  type ObjectItem,
  parseTemplate,
  type SplatExpression,
  staticList,
  staticMap,
  type TraversalExpression,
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
} from "../evaluate/selector.js";
import { guards, testsForFile } from "./chosen-arguments.js";
import { type Evaluation, guessed } from "./evaluation.js";
import { type Evaluations, iterate, outcomeOf, sizeOf, split, truthOf } from "./evaluations.js";
import { exactUses } from "./exact-uses.js";
import { elementGiving, elementsIn, givingKey, loopOf, relevantIterations, stepIn } from "./relevant-iterations.js";
import { after, choosing, isPartial, itsKey, type Use, uncertainIf, useOf, withPrecedence } from "./use.js";
import { forEachOf, staticKey, type UseContext } from "./use-context.js";
import { usesInCall } from "./uses-in-calls.js";

/**
 * The references that contribute to a part of a value, on the path that the plan has evaluated. Where that is not known,
 * every path counts, and its uses are uncertain.
 */
export function usesIn(expression: Expression, selector: Selector, context: UseContext): readonly Use[] {
  const [scope, other] = context.evaluations;
  if (selector[0] === existence || scope === undefined) return [];
  scope.budget.step();
  // Instances ask the same of their collection. But the variables of an enclosing loop record what is asked of them.
  const isShared = other === undefined && context.bindings.size === 0 && expression.kind !== "traversal";
  if (!isShared) return findUses(expression, selector, context);
  const known = knownUses(expression)(scope);
  const question = `${context.repeats} ${context.exact} ${selectorId(selector)}`;
  const uses = known.get(question) ?? findUses(expression, selector, context);
  known.set(question, uses);
  return uses;
}

const knownUses = memoize((_: Expression) => memoize((_: Evaluation) => new Map<string, readonly Use[]>()));

function findUses(expression: Expression, selector: Selector, context: UseContext): readonly Use[] {
  return (context.exact && exactUses(expression, selector, context)) ?? usesInside(expression, selector, context);
}

function usesInside(expression: Expression, selector: Selector, context: UseContext): readonly Use[] {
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
      return usesInConditional(expression, selector, context);
    case "object":
      return expression.items.flatMap((item) => usesInItem(item, selector, context));
    case "tuple":
      return usesInElements(expression.elements, selector, context);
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

export function usesInAll(
  all: readonly (Expression | undefined)[],
  selector: Selector,
  context: UseContext,
): readonly Use[] {
  return all.flatMap((expression) => (expression === undefined ? [] : usesIn(expression, selector, context)));
}

function choicesIn(expression: Expression, context: UseContext): readonly Use[] {
  return context.exact ? [] : choosing(usesIn(expression, [], context));
}

function usesInConditional(
  { condition, whenTrue, whenFalse }: ConditionalExpression,
  selector: Selector,
  context: UseContext,
): readonly Use[] {
  const [ifTrue, ifFalse] = split(context.evaluations, condition, truthOf);
  const inBranch = (branch: Expression, evaluations: Evaluations, isFallback: boolean): readonly Use[] =>
    withPrecedence({ isFallback }, usesIn(branch, selector, { ...context, evaluations }));
  const prefersTrue = guards(condition, whenTrue) || testsForFile(condition);
  const prefersFalse = guards(condition, whenFalse);
  return [
    ...withPrecedence({ isOverride: prefersTrue !== prefersFalse }, choicesIn(condition, context)),
    ...inBranch(whenTrue, ifTrue, prefersFalse && !prefersTrue),
    ...inBranch(whenFalse, ifFalse, prefersTrue && !prefersFalse),
  ];
}

/** Where some operands settle `&&` or `||`, a change of another would leave the result as it is. */
function usesInOperation(expression: BinaryExpression, context: UseContext): readonly Use[] {
  const operands = operandsOf(expression);
  if (!isLogical(expression)) return usesInAll(operands, [], context);
  const settling = expression.operator === "||";
  const verdicts = context.evaluations.map((scope) => operands.map((operand) => truthOf(outcomeOf(operand, scope))));
  return operands.flatMap((operand, index) => {
    const evaluations = context.evaluations.flatMap((scope, at) => {
      const all = verdicts[at] ?? [];
      if (all[index] === settling) return scope;
      if (all.includes(settling)) return all[index] === undefined ? guessed(scope) : [];
      return all.some((verdict, other) => verdict === undefined && other !== index) ? guessed(scope) : scope;
    });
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

function usesInElements(
  elements: readonly Expression[],
  [step, ...rest]: Selector,
  context: UseContext,
): readonly Use[] {
  const index = typeof step === "object" ? step.position % elements.length : step;
  if (typeof index === "number") return usesInAll(elements.slice(index, index + 1), rest, context);
  return uncertainIf(typeof index === "string", usesInAll(elements, rest, context));
}

function usesInJson(expression: JsonExpression, selector: Selector, context: UseContext): readonly Use[] {
  const { template, items, elements } = partsOfJson(expression);
  if (template !== undefined) return usesIn(template, selector, context);
  return [
    ...items.flatMap((item) => usesInItem(item, selector, context)),
    ...usesInElements(elements, selector, context),
  ];
}

/** Parsed once, since what is known about an expression goes by its identity. */
export const partsOfJson = memoize((expression: JsonExpression) => {
  const { json, range } = expression;
  return {
    template: json.kind === "string" ? parseTemplate(json.value, range.filename, range.start).value : undefined,
    items: (staticMap(expression) ?? []).map(
      ({ key, value }): ObjectItem => ({ key: { expression: key, range: key.range }, value }),
    ),
    elements: staticList(expression) ?? [],
  };
});

function usesInTraversal(
  expression: TraversalExpression,
  selector: Selector,
  { bindings, evaluations }: UseContext,
): readonly Use[] {
  const { root, steps } = expression.traversal;
  const binding = bindings.get(root);
  if (binding !== undefined)
    return uncertainIf(
      evaluations.some(({ isGuess }) => isGuess),
      binding.uses(after(steps, selector), evaluations),
    );
  const uses = referencesIn(expression, new DiagnosticList()).map((reference) => useOf(reference, selector));
  return uncertainIf(
    evaluations.every(({ isGuess }) => isGuess),
    uses,
  );
}

export function usesInIndex(
  collection: Expression,
  key: Expression,
  selector: Selector,
  context: UseContext,
): readonly Use[] {
  // The name or the line of an element would give away the secret key that has chosen it.
  if (context.exact && context.evaluations.some((scope) => outcomeOf(key, scope) === "unknown"))
    return [{ written: key, selector: [], isHidden: true }];
  const elements = keysIn(collection, key, context).flatMap(([step, inner]) =>
    usesIn(collection, [step, ...selector], inner),
  );
  return [...elements, ...choicesIn(key, context)];
}

/** Each key that a loop looks up, with the evaluations in which it does. One wildcard if that may be every key. */
function keysIn(collection: Expression, key: Expression, context: UseContext): readonly [SelectorStep, UseContext][] {
  const step = staticKey(key, context);
  const [scope] = context.evaluations;
  if (step !== anyKey || scope === undefined) return [[step, context]];
  const groups = Map.groupBy(context.evaluations, (each) => stepIn(key, each));
  const inner = groups.has(anyKey) ? undefined : forEachOf(groups.size, context);
  if (!groups.has(anyKey) && groups.size === sizeOf(outcomeOf(collection, scope))) return [[anyKey, context]];
  if (inner === undefined) return [[anyKey, { ...context, evaluations: context.evaluations.map(guessed) }]];
  return Array.from(groups, ([each, evaluations]) => [each, { ...inner, evaluations }]);
}

function usesInSplat(splat: SplatExpression, [index = anyKey, ...rest]: Selector, context: UseContext): readonly Use[] {
  const steps = splat.each.steps.flatMap((step) => (step.kind === "literal" ? [step.step] : []));
  if (steps.length === splat.each.steps.length) return usesIn(splat.source, [index, ...after(steps, rest)], context);
  const uses = traversalsIn(splat).flatMap((traversal) =>
    usesInTraversal({ kind: "traversal", traversal, range: traversal.range }, [], context),
  );
  return uncertainIf(true, uses);
}

function usesInItem(
  { key, value }: ObjectItem,
  [step = anyKey, ...rest]: Selector,
  context: UseContext,
): readonly Use[] {
  const name = key.literalName ?? staticKey(key.expression, context);
  if (name !== anyKey)
    return matches(step, name) ? uncertainIf(typeof step === "object", usesIn(value, rest, context)) : [];
  const evaluations = givingKey(key.expression, context.evaluations, step);
  if (context.exact)
    return rest[0] === itsKey
      ? usesIn(key.expression, [], { ...context, evaluations })
      : usesIn(value, rest, { ...context, evaluations });
  return [...usesIn(key.expression, [], context), ...usesIn(value, rest, { ...context, evaluations })];
}

function usesInFor(expression: ForExpression, [step = anyKey, ...rest]: Selector, outer: UseContext): readonly Use[] {
  const { keyName, valueName, collection, key, value, condition, grouping } = expression;
  const keepsKeys = key?.kind === "traversal" && key.traversal.root === keyName && key.traversal.steps.length === 0;
  const elementKey = keepsKeys ? (keyOf(step) ?? anyKey) : anyKey;
  const element =
    key === undefined && condition === undefined
      ? positionOf(step)
      : (elementGiving(expression, step, outer.evaluations) ?? elementKey);
  const iterations = iterate(outer.evaluations, loopOf(expression), element);
  // Following each part only once keeps nested `for` expressions from taking exponential time.
  const followed = new Map<string, Selector>();
  const follow = (selector: Selector, context: UseContext) => {
    if (!outer.exact && followed.has(selectorId(selector))) return [];
    followed.set(selectorId(selector), selector);
    return usesIn(collection, selector, context);
  };
  const narrow = forEachOf(2, outer);
  const uses = (selector: Selector, evaluations: Evaluations) => {
    const some = narrow && elementsIn(evaluations, iterations);
    const inner = some && forEachOf(some.length, narrow);
    if (some && inner && !some.includes(anyKey)) return some.flatMap((each) => follow([each, ...selector], inner));
    const isWider = (narrow ? some : elementsIn(evaluations, iterations)) !== undefined;
    return uncertainIf(isWider, follow([element, ...selector], narrow ?? outer));
  };
  const bindings = new Map(outer.bindings).set(valueName, { step: anyKey, uses });
  const keyUses = (_: Selector, evaluations: Evaluations) => (outer.exact ? uses([itsKey], evaluations) : []);
  if (keyName !== undefined) bindings.set(keyName, { step: elementKey, uses: keyUses });
  const relevant = relevantIterations(expression, step, iterations, element !== anyKey);
  if (outer.exact) {
    // Without an iteration, the collection is empty or lacks the element.
    if (iterations.length === 0) return usesIn(collection, step === anyKey ? [] : [element], outer);
    if (relevant.value.length === 0) return uncertainIf(true, usesIn(collection, [], outer));
    const inner = { ...outer, bindings, evaluations: relevant.value };
    if (rest[0] === itsKey) return usesInAll([key], [], inner);
    return uncertainIf(grouping, usesIn(value, grouping ? [] : rest, inner));
  }
  const inValue = usesIn(value, grouping ? [] : rest, { ...outer, bindings, evaluations: relevant.value });
  // An element that is asked for by its key has had that key before, and has passed the condition.
  const found = [
    ...uncertainIf(grouping && isPartial(rest), inValue),
    ...choosing(usesInAll([key], [], { ...outer, bindings, evaluations: relevant.key }), !relevant.isIndependent),
    ...choosing(
      usesInAll([condition], [], { ...outer, bindings, evaluations: relevant.condition }),
      !relevant.isIndependent,
    ),
  ];
  // Which elements there are also counts, unless a use has covered that.
  const isCovered = [...followed.values()].some(([first]) => relevant.isIndependent || first === element);
  return isCovered ? found : [...follow([element, existence], narrow ?? outer), ...found];
}
