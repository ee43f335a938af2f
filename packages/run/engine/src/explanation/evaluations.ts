import { asBool, elementsOf, isWhollyKnown, type Value } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import { type Expression, evaluate, type Scope } from "@landform/hcl";
import { anyKey, type SelectorStep, stepOf } from "../evaluate/selector.js";

/** The scopes in which the plan evaluated an expression: one, several inside a loop, or none in a branch not taken. */
export type Evaluations = readonly Scope[];

const guesses = new WeakSet<Scope>();

/** The same evaluation, on a path that the plan may not have taken. */
export function guessed(parent: Scope): Scope {
  if (isGuess(parent)) return parent;
  const scope = { parent, variables: new Map<string, Value>() };
  guesses.add(scope);
  return scope;
}

export function isGuess(scope: Scope | undefined): boolean {
  return scope !== undefined && (guesses.has(scope) || isGuess(scope.parent));
}

/** A secret counts as unknown, because the path that it selects would give it away. */
export type Outcome = Value | "unknown" | "error";

export function outcomeOf(expression: Expression, scope: Scope): Outcome {
  const diags = new DiagnosticList();
  const value = evaluate(expression, scope, diags);
  if (diags.hasErrors) return "error";
  return value.kind === "unknown" || value.marks.size > 0 ? "unknown" : value;
}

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

export interface Iteration extends Scope {
  /** Selects this iteration's element in the collection. `anyKey` in a set, and if the elements are not known. */
  readonly step: SelectorStep;
}

/** More iterations are traced as one guess, in which the element is unknown. */
export const maxIterations = 200;

/** An evaluation for each element of `collection` that `isWanted`. `bind` gets nothing if the elements are not known. */
export function iterate(
  evaluations: Evaluations,
  collection: Expression,
  bind: (element?: readonly [key: Value, value: Value]) => ReadonlyMap<string, Value>,
  isWanted: (key: Value, position: number, count: number) => boolean = () => true,
): readonly Iteration[] {
  return evaluations.flatMap((parent): readonly Iteration[] => {
    const outcome = outcomeOf(collection, parent);
    const all = typeof outcome !== "string" && isIterable(outcome) ? [...elementsOf(outcome)] : undefined;
    const elements = all?.filter(([key], position) => isWanted(key, position, all.length));
    if (elements === undefined) return [{ parent, variables: bind(), step: anyKey }];
    if (elements.length * evaluations.length > maxIterations)
      return [{ parent: guessed(parent), variables: bind(), step: anyKey }];
    const isSet = typeof outcome !== "string" && outcome.type.kind === "set";
    return elements.map((each) => ({ parent, variables: bind(each), step: isSet ? anyKey : stepOf(each[0]) }));
  });
}

/** The number of elements, if they are known. */
export function sizeOf(outcome: Outcome): number | undefined {
  return typeof outcome !== "string" && isIterable(outcome) ? [...elementsOf(outcome)].length : undefined;
}

function isIterable(value: Value): boolean {
  if (value.kind !== "known") return false;
  return value.type.kind === "set"
    ? isWhollyKnown(value)
    : ["list", "tuple", "map", "object"].includes(value.type.kind);
}
