import { dynamicUnknown, type Value } from "@landform/cty";
import { memoize } from "@landform/diagnostics";
import { type Expression, type ForExpression, traversalsIn } from "@landform/hcl";
import { anyKey, keyOf, matches, type SelectorStep, stepOf } from "../evaluate/selector.js";
import { type Evaluation, guessed, nestedEvaluation } from "./evaluation.js";
import {
  type Element,
  type Evaluations,
  type Iteration,
  type Loop,
  listElements,
  maxIterations,
  outcomeOf,
  sizeOf,
  truthOf,
} from "./evaluations.js";
import { indexOf } from "./rearranged-parts.js";

/** The iterations of a `for` expression in which each of its parts bears on an element of the result. */
export interface RelevantIterations {
  readonly value: Evaluations;
  readonly key: Evaluations;
  readonly condition: Evaluations;
  /** One iteration gives the element, whichever others there are. */
  readonly isIndependent: boolean;
}

/** `isSelected`: `iterations` has only those that give the element at `step`. */
export function relevantIterations(
  { key, condition, grouping }: ForExpression,
  step: SelectorStep,
  iterations: readonly Iteration[],
  isSelected: boolean,
): RelevantIterations {
  const verdicts = iterations.map((scope) => condition === undefined || truthOf(outcomeOf(condition, scope)));
  const kept = iterations.flatMap((scope, at) =>
    verdicts[at] === undefined ? guessed(scope) : verdicts[at] ? scope : [],
  );
  const all = { value: kept, key: kept, condition: iterations, isIndependent: false };
  if (step === anyKey) return all;
  const isOneLoop = iterations.every(({ parent }) => parent === iterations[0]?.parent);
  if (key === undefined) {
    if (isSelected) return all;
    const isCounted = isOneLoop && !verdicts.includes(undefined) && iterations.every((each) => each.step !== anyKey);
    const giving = isCounted ? kept[indexOf(step, kept.length) ?? -1] : undefined;
    if (giving === undefined)
      return { ...all, value: kept.map(guessed), condition: isCounted ? iterations : iterations.map(guessed) };
    // Later elements do not shift an index, but they do change where a position wraps around.
    const scopes: Evaluations = iterations;
    const end = typeof step === "number" ? scopes.indexOf(giving) + 1 : undefined;
    return { ...all, value: [giving], condition: iterations.slice(0, end) };
  }
  const value = isSelected ? kept : givingKey(key, kept, step);
  // Two iterations cannot give the same key. If none does, any key or condition may be why.
  const only = iterations.filter(
    (scope, at) => verdicts[at] === true && keyOf(step) !== undefined && givesKey(key, scope, step),
  );
  if (grouping || only.length === 0) return { ...all, value };
  return isOneLoop
    ? { value: only, key: only, condition: only, isIndependent: true }
    : { ...all, value, key: [...only, ...kept.map(guessed)], condition: [...only, ...iterations.map(guessed)] };
}

/** The one element that gives the key `step`, in a loop that is too long to trace each iteration, as over a large table. */
export function elementGiving(
  loop: ForExpression,
  step: SelectorStep,
  [parent, other]: Evaluations,
): SelectorStep | undefined {
  const { key, keyName = "", valueName } = loop;
  if (key === undefined || parent === undefined || other !== undefined || keyOf(step) === undefined) return undefined;
  // The keys are cached by the collection, so they must depend on nothing else.
  if (!traversalsIn(key).every(({ root }) => root === keyName || root === valueName)) return undefined;
  const collection = outcomeOf(loop.collection, parent);
  if (typeof collection === "string") return undefined;
  const known = elementsByKey(collection);
  if (!known.has(loop)) {
    const elements = (sizeOf(collection) ?? 0) > maxIterations ? listElements(collection) : [];
    const keyFor = (element: Element) => stepIn(key, nestedEvaluation(parent, loopOf(loop).bind(element)));
    known.set(loop, Map.groupBy(elements, keyFor));
  }
  const [only, rival] = known.get(loop)?.get(step) ?? [];
  return only && rival === undefined ? keyOf(stepOf(only[0])) : undefined;
}

export const loopOf = memoize(
  ({ collection, keyName, valueName }: ForExpression): Loop => ({
    collection,
    bind: ([key, value] = [dynamicUnknown, dynamicUnknown]) =>
      new Map([[valueName, value], ...(keyName === undefined ? [] : [[keyName, key] as const])]),
  }),
);

const elementsByKey = memoize((_: Value) => new Map<ForExpression, ReadonlyMap<SelectorStep, readonly Element[]>>());

/** The elements that `evaluations` are in the iterations of, with `anyKey` for those of a set. Undefined for all. */
export function elementsIn(
  evaluations: Evaluations,
  iterations: readonly Iteration[],
): readonly SelectorStep[] | undefined {
  const elements = new Map<Evaluation, Iteration>(iterations.map((each) => [each, each]));
  const iterationOf = (scope: Evaluation | undefined): Iteration | undefined =>
    scope && (elements.get(scope) ?? iterationOf(scope.outer));
  const used = new Set(evaluations.map(iterationOf));
  const steps = new Set(Array.from(used, (each) => each?.step ?? anyKey));
  const isUsed = (each: Iteration) => (each.step === anyKey ? used.has(each) : steps.has(each.step));
  return iterations.every(isUsed) ? undefined : [...steps];
}

/** The evaluations in which `expression` may give the key that `step` selects. */
export function givingKey(expression: Expression, evaluations: Evaluations, step: SelectorStep): Evaluations {
  if (keyOf(step) === undefined) return step === anyKey ? evaluations : evaluations.map(guessed);
  return evaluations.flatMap((scope) => {
    const given = stepIn(expression, scope);
    return given === anyKey ? guessed(scope) : matches(given, step) ? scope : [];
  });
}

function givesKey(expression: Expression, scope: Evaluation, step: SelectorStep): boolean {
  const given = stepIn(expression, scope);
  return given !== anyKey && matches(given, step);
}

/** What `expression` selects as a key. */
export function stepIn(expression: Expression, scope: Evaluation): SelectorStep {
  const outcome = outcomeOf(expression, scope);
  return typeof outcome === "string" ? anyKey : stepOf(outcome);
}
