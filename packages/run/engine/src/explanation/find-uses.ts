import { isWhollyKnown, type Value } from "@landform/cty";
import { DiagnosticList, memoize } from "@landform/diagnostics";
import {
  type BinaryExpression,
  type ConditionalExpression,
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
import { guards, hasKey, isEmpty, mayOverride, testsForFile } from "./chosen-arguments.js";
import { fileReadOf, readsFile } from "./data-files/file-reads.js";
import { type Evaluation, guessed } from "./evaluation.js";
import { type Evaluations, iterate, type Outcome, outcomeOf, sizeOf, split, truthOf } from "./evaluations.js";
import { listIn, rearrangedParts } from "./rearranged-parts.js";
import { elementGiving, elementsIn, givingKey, loopOf, relevantIterations, stepIn } from "./relevant-iterations.js";
import { after, choosing, isPartial, type Use, uncertainIf, useOf, withPrecedence } from "./use.js";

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
  const question = `${context.repeats} ${selectorId(selector)}`;
  const uses = known.get(question) ?? findUses(expression, selector, context);
  known.set(question, uses);
  return uses;
}

const knownUses = memoize((_: Expression) => memoize((_: Evaluation) => new Map<string, readonly Use[]>()));

function findUses(expression: Expression, selector: Selector, context: UseContext): readonly Use[] {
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

function usesInAll(all: readonly (Expression | undefined)[], selector: Selector, context: UseContext): readonly Use[] {
  return all.flatMap((expression) => (expression === undefined ? [] : usesIn(expression, selector, context)));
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
    ...withPrecedence({ isOverride: prefersTrue !== prefersFalse }, choosing(usesIn(condition, [], context))),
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
const partsOfJson = memoize((expression: JsonExpression) => {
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

function usesInIndex(collection: Expression, key: Expression, selector: Selector, context: UseContext): readonly Use[] {
  const elements = keysIn(collection, key, context).flatMap(([step, inner]) =>
    usesIn(collection, [step, ...selector], inner),
  );
  return [...elements, ...choosing(usesIn(key, [], context))];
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
    if (followed.has(selectorId(selector))) return [];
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
  if (keyName !== undefined) bindings.set(keyName, { step: elementKey, uses: () => [] });
  const relevant = relevantIterations(expression, step, iterations, element !== anyKey);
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

function usesInCall(call: FunctionCallExpression, selector: Selector, context: UseContext): readonly Use[] {
  const { name, args, expandLast } = call;
  const [first, second, third] = args;
  if (name === "merge") return usesInMerge(call, selector, context);
  if (expandLast || first === undefined) return usesInOpaque(call, selector, context);
  if (readsFile(call)) return usesInRead(call, selector, context);
  if (/^(?:yaml|json|csv)decode$/.test(name) && readsFile(first)) return usesInRead(first, selector, context, name);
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
    case "tomap":
      return usesInAll(args, selector, context);
    case "concat":
      return usesInConcat(args, selector, context);
    case "element": {
      const position = second ? positionOf(staticKey(second, context)) : anyKey;
      const inList = uncertainIf(position === anyKey, usesIn(first, [position, ...selector], context));
      return [...inList, ...choosing(usesInAll([second], [], context))];
    }
    case "one":
      return usesIn(first, [anyKey, ...selector], context);
    case "lookup": {
      if (second === undefined) return [];
      const [, evaluations] = split(context.evaluations, first, hasKey(staticKey(second, context)));
      return [
        ...withPrecedence({ isOverride: evaluations.length > 0 }, usesInIndex(first, second, selector, context)),
        ...withPrecedence({ isFallback: true }, usesInAll([third], selector, { ...context, evaluations })),
      ];
    }
    case "keys":
    case "length":
      return usesIn(first, [anyKey, existence], context);
    default:
      return usesInArguments(call, selector, context);
  }
}

function usesInRead(
  call: FunctionCallExpression,
  selector: Selector,
  context: UseContext,
  decoder?: string,
): readonly Use[] {
  const reads = context.evaluations.map((scope) => ({ scope, read: fileReadOf(call, scope) }));
  const files = reads.flatMap(({ scope, read }) =>
    read ? uncertainIf(scope.isGuess, [{ read, selector, ...(decoder && { decoder }) }]) : [],
  );
  if (files.length < reads.length) return [...files, ...uncertainIf(true, usesInAll(call.args, [], context))];
  const [path, ...others] = call.args;
  return [
    ...files,
    ...uncertainIf(true, choosing(usesInAll([path], [], context))),
    ...uncertainIf(isPartial(selector), usesInAll(others, [], context)),
  ];
}

function usesInMerge(call: FunctionCallExpression, selector: Selector, context: UseContext): readonly Use[] {
  const { args, expandLast } = call;
  const [step = anyKey] = selector;
  if (!expandLast && keyOf(step) !== undefined)
    return usesUpToFirst(args.toReversed(), selector, context, hasKey(step)).toReversed().flat();
  const isList = (at: number): boolean => expandLast && at === args.length - 1;
  const hasOverrides = context.evaluations.some((scope) => mayOverride(call, scope, step));
  return args.flatMap((argument, at) => {
    const uses = usesIn(argument, isList(at) && selector.length > 0 ? [anyKey, ...selector] : selector, context);
    const isFallback = expandLast || at < args.length - 1;
    return withPrecedence(
      { isFallback, isOverride: expandLast || at > 0 },
      uncertainIf(hasOverrides && isFallback, uses),
    );
  });
}

/** Which arguments give a part of the result is not known, unless there is only one, as in `toset(var.names)`. */
function usesInOpaque(call: FunctionCallExpression, selector: Selector, context: UseContext): readonly Use[] {
  const uses = usesInAll(call.args, [], context);
  if (!isPartial(selector) && call.name !== "slice") return uses;
  const [only, other] = call.args;
  const isSole = other === undefined && only?.kind === "traversal" && ["var", "local"].includes(only.traversal.root);
  return isSole ? uses.map((use) => ({ doubt: "part", ...use })) : uncertainIf(true, uses);
}

function usesInArguments(call: FunctionCallExpression, selector: Selector, context: UseContext): readonly Use[] {
  const { name, args } = call;
  const [scope, other] = context.evaluations;
  const inner = forEachOf(1, context);
  const argumentAt = (index: number): Outcome => {
    const argument = args[index];
    return argument && scope && other === undefined && inner ? outcomeOf(argument, scope) : "unknown";
  };
  const parts = rearrangedParts(name, argumentAt, selector);
  if (parts === undefined) return usesInOpaque(call, selector, context);
  const isShape = (part: Selector) => part.at(-1) === existence && selector.at(-1) !== existence;
  const isWider = (part: Selector) =>
    part[0] === anyKey && !isShape(part) && (selector[0] !== anyKey || name === "slice");
  return args.flatMap((argument, at) =>
    (parts[at] ?? []).flatMap((part) => uncertainIf(isWider(part), usesIn(argument, part, inner ?? context))),
  );
}

/** The uses of each candidate up to the first that `isTaken`. An earlier one may have been the result before. */
function usesUpToFirst(
  candidates: readonly Expression[],
  selector: Selector,
  context: UseContext,
  isTaken: (outcome: Value | "error") => boolean | undefined,
): readonly (readonly Use[])[] {
  let { evaluations } = context;
  return candidates.map((candidate, at) => {
    const uses = usesIn(candidate, selector, { ...context, evaluations });
    [, evaluations] = split(evaluations, candidate, isTaken);
    return withPrecedence({ isFallback: at > 0, isOverride: evaluations.length > 0 }, uses);
  });
}

/** An element comes from one list, and the lists before it count only by their lengths. */
function usesInConcat(
  lists: readonly Expression[],
  [step = anyKey, ...rest]: Selector,
  context: UseContext,
): readonly Use[] {
  const [scope, other] = context.evaluations;
  let index = typeof step === "number" && other === undefined ? step : undefined;
  return lists.flatMap((list) => {
    if (index !== undefined && index < 0) return [];
    const length = index === undefined || scope === undefined ? undefined : listIn(outcomeOf(list, scope))?.length;
    const position = index;
    index = index === undefined || length === undefined ? undefined : index - length;
    if (index === undefined || position === undefined)
      return uncertainIf(step !== anyKey, usesIn(list, [anyKey, ...rest], context));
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
