import { type Expression, keywordOf } from "@landform/hcl";
import { anyKey, type Selector, type SelectorStep } from "../evaluate/selector.js";
import type { Evaluations } from "./evaluations.js";
import { stepIn } from "./relevant-iterations.js";
import type { Use } from "./use.js";

export interface UseContext {
  readonly evaluations: Evaluations;
  readonly bindings: ReadonlyMap<string, Binding>;
  /** How many times this expression may be traced, since those around it follow elements one by one. */
  readonly repeats?: number;
  /**
   * Follow only what gave the value, and nothing that chose it or could have given it. In the user's `own` code, values
   * that are written out are uses too.
   */
  readonly exact?: "own" | "foreign";
}

/** Beyond this, elements are followed together, so that nested expressions cannot take exponential time. */
const maxRepeats = 1000;

/** The context in which to follow `count` parts one by one, besides the whole. Undefined if that would cost too much. */
export function forEachOf(count: number, context: UseContext): UseContext | undefined {
  const repeats = (context.repeats ?? 1) * (count + 1);
  return repeats > maxRepeats ? undefined : { ...context, repeats };
}

/** A variable of a `for` expression. */
interface Binding {
  /** What it selects when it is used as a key. */
  readonly step: SelectorStep;
  readonly uses: (selector: Selector, evaluations: Evaluations) => readonly Use[];
}

/** The key that `expression` gives in every evaluation. */
export function staticKey(expression: Expression, { evaluations, bindings }: UseContext): SelectorStep {
  const bound = bindings.get(keywordOf(expression) ?? "")?.step;
  if (bound !== undefined && bound !== anyKey) return bound;
  const steps = evaluations.map((scope) => stepIn(expression, scope));
  const [first = anyKey] = steps;
  return steps.every((step) => step === first) ? first : anyKey;
}
