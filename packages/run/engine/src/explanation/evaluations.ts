import { asBool, elementsOf, isWhollyKnown, lengthOf, type Value } from "@landform/cty";
import { DiagnosticList, memoize } from "@landform/diagnostics";
import { type Expression, evaluate } from "@landform/hcl";
import { anyKey, type SelectorStep, stepOf } from "../evaluate/selector.js";
import { type Evaluation, guessed, nestedEvaluation, oncePerValue } from "./evaluation.js";

/** The scopes in which the plan evaluated an expression: one, several inside a loop, or none in a branch not taken. */
export type Evaluations = readonly Evaluation[];

/** A secret counts as unknown, because the path that it selects would give it away. */
export type Outcome = Value | "unknown" | "error";

export const outcomeOf = oncePerValue((expression: Expression, scope): Outcome => {
  const diags = new DiagnosticList();
  const value = evaluate(expression, scope, diags);
  const isLoop = expression.kind === "for" || expression.kind === "splat";
  scope.budget.spend(1 + ((isLoop && sizeOf(value)) || 0));
  if (diags.hasErrors) return "error";
  return value.kind === "unknown" || value.marks.size > 0 ? "unknown" : value;
});

export function truthOf(outcome: Outcome): boolean | undefined {
  const isBool = typeof outcome !== "string" && outcome.kind === "known" && outcome.type.kind === "bool";
  return isBool ? asBool(outcome) : undefined;
}

/** The evaluations in which `expression` may pass `test`, and those in which it may not. Without a verdict, both, as guesses. */
export function split(
  evaluations: Evaluations,
  expression: Expression,
  test: (outcome: Value | "error") => boolean | undefined,
): readonly [passing: Evaluations, failing: Evaluations] {
  const verdicts = evaluations.map((scope) => {
    const outcome = outcomeOf(expression, scope);
    return outcome === "unknown" ? undefined : test(outcome);
  });
  const having = (wanted: boolean) =>
    evaluations.flatMap((scope, at) =>
      verdicts[at] === undefined ? guessed(scope) : verdicts[at] === wanted ? scope : [],
    );
  return [having(true), having(false)];
}

export interface Iteration extends Evaluation {
  /** Selects this iteration's element in the collection. `anyKey` in a set, and if the elements are not known. */
  readonly step: SelectorStep;
}

/** More iterations are traced as one guess, in which the element is unknown. */
export const maxIterations = 200;

export type Element = readonly [key: Value, value: Value];

/** A `for` expression or a `dynamic` block. */
export interface Loop {
  readonly collection: Expression;
  /** The variables of an iteration. It gets nothing if the elements are not known. */
  readonly bind: (element?: Element) => ReadonlyMap<string, Value>;
}

/** An evaluation for each element of the loop's collection that `wanted` selects. */
export function iterate(evaluations: Evaluations, loop: Loop, wanted: SelectorStep = anyKey): readonly Iteration[] {
  return evaluations.flatMap((outer): readonly Iteration[] => {
    const outcome = outcomeOf(loop.collection, outer);
    if (typeof outcome === "string" || !isIterable(outcome)) return [iterationOf(loop, outer)];
    const elements = elementsAt(outcome, wanted);
    if (elements.length * evaluations.length > maxIterations) return [iterationOf(loop, guessed(outer))];
    outer.budget.spend(elements.length);
    return elements.map((each) => iterationOf(loop, outer, each, outcome.type.kind === "set"));
  });
}

/** All instances of a block share the iterations of its `for_each`, and so what was evaluated in them. */
const knownIterations = memoize((_: Loop) => memoize((_: Evaluation) => new Map<Element | undefined, Iteration>()));

function iterationOf(loop: Loop, outer: Evaluation, element?: Element, isInSet = false): Iteration {
  const known = knownIterations(loop)(outer);
  const iteration = known.get(element) ?? {
    step: element === undefined || isInSet ? anyKey : stepOf(element[0]),
    ...nestedEvaluation(outer, loop.bind(element)),
  };
  known.set(element, iteration);
  return iteration;
}

export function elementsAt(collection: Value, step: SelectorStep): readonly Element[] {
  const all = listElements(collection);
  if (step === anyKey) return all;
  if (typeof step !== "object") return elementsByKey(collection).get(String(step)) ?? [];
  const element = all[step.position % all.length];
  return element ? [element] : [];
}

/** The elements of a known collection. */
export const listElements = memoize((collection: Value): readonly Element[] => [...elementsOf(collection)]);

const elementsByKey = memoize((collection: Value) =>
  Map.groupBy(listElements(collection), ([key]) => String(stepOf(key))),
);

/** The number of elements, if they are known. */
export function sizeOf(outcome: Outcome): number | undefined {
  return typeof outcome !== "string" && isIterable(outcome) ? lengthOf(outcome) : undefined;
}

function isIterable(value: Value): boolean {
  if (value.kind !== "known") return false;
  return value.type.kind === "set"
    ? isWhollyKnown(value)
    : ["list", "tuple", "map", "object"].includes(value.type.kind);
}
