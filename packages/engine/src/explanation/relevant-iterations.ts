import type { Expression, ForExpression, Scope } from "@landform/hcl";
import { anyKey, keyOf, matches, type SelectorStep, stepOf } from "../evaluate/selector.js";
import { type Evaluations, type Iteration, outcomeOf, truthOf } from "./evaluations.js";
import { indexOf } from "./rearranged-parts.js";

/** The iterations of a `for` expression in which each of its parts bears on an element of the result. */
export interface RelevantIterations {
  readonly value: Evaluations;
  readonly key: Evaluations;
  readonly condition: Evaluations;
  /** One iteration gives the element, whichever others there are. */
  readonly isIndependent: boolean;
}

export function relevantIterations(
  { key, condition, grouping }: ForExpression,
  step: SelectorStep,
  iterations: readonly Iteration[],
): RelevantIterations {
  const verdicts = iterations.map((scope) => condition === undefined || truthOf(outcomeOf(condition, scope)));
  const kept = iterations.filter((_, at) => verdicts[at] !== false);
  const all = { value: kept, key: kept, condition: iterations, isIndependent: false };
  if (iterations.some(({ parent }) => parent !== iterations[0]?.parent)) return all;
  if (key === undefined) {
    const isCounted = !verdicts.includes(undefined) && iterations.every((each) => each.step !== anyKey);
    const index = condition !== undefined && isCounted ? indexOf(step, kept.length) : undefined;
    return index === undefined ? all : { ...all, value: kept.slice(index, index + 1) };
  }
  if (keyOf(step) === undefined) return all;
  const value = kept.filter((scope) => mayGiveKey(key, scope, step));
  // Two iterations cannot give the same key. If none does, any key or condition may be why.
  const only = value.filter((scope) => stepIn(key, scope) !== anyKey && verdicts[iterations.indexOf(scope)] === true);
  return grouping || only.length === 0
    ? { ...all, value }
    : { value: only, key: only, condition: only, isIndependent: true };
}

/** The elements that `evaluations` are in the iterations of. Undefined if that may be all of them. */
export function elementsIn(
  evaluations: Evaluations,
  iterations: readonly Iteration[],
): readonly SelectorStep[] | undefined {
  const elements = new Map<Scope, SelectorStep>(iterations.map((each) => [each, each.step]));
  const elementOf = (scope: Scope | undefined): SelectorStep =>
    scope === undefined ? anyKey : (elements.get(scope) ?? elementOf(scope.parent));
  const used = new Set(evaluations.map(elementOf));
  return used.has(anyKey) || iterations.every(({ step }) => used.has(step)) ? undefined : [...used];
}

export function mayGiveKey(expression: Expression, scope: Scope, step: SelectorStep): boolean {
  return keyOf(step) === undefined || matches(stepIn(expression, scope), step);
}

/** What `expression` selects as a key. */
export function stepIn(expression: Expression, scope: Scope): SelectorStep {
  const outcome = outcomeOf(expression, scope);
  return typeof outcome === "string" ? anyKey : stepOf(outcome);
}
