// The contexts in which the parts of loops and `dynamic` blocks were evaluated.
import { asMap, dynamicUnknown, objectValue, rawEquals, type Value } from "@landform/cty";
import type { Block, Body, Expression, Scope } from "@landform/hcl";
import { anyKey, type Selector, stepOf } from "../../evaluate/selector.js";
import { nestedEvaluation } from "../evaluation.js";
import { type Element, listElements, outcomeOf, sizeOf } from "../evaluations.js";
import { usesIn } from "../find-uses.js";
import { itsKey, uncertainIf } from "../use.js";
import type { UseContext } from "../use-context.js";
import { dynamicOf } from "../uses-in-blocks.js";
import { holds } from "./source.js";

/** A `for` expression, or a `dynamic` block with its `iterator`. */
interface Loop {
  readonly collection: Expression;
  readonly keyName?: string;
  readonly valueName?: string;
  readonly iterator?: string;
}

/** Undefined if it fails, or is unknown or secret. */
export function valueIn(expression: Expression, { evaluations: [scope] }: UseContext): Value | undefined {
  const outcome = scope && outcomeOf(expression, scope);
  return typeof outcome === "object" ? outcome : undefined;
}

function elementsOfLoop({ collection }: Loop, context: UseContext): readonly Element[] | undefined {
  const value = valueIn(collection, context);
  return value && sizeOf(value) !== undefined ? listElements(value) : undefined;
}

/** The context of each iteration. If the elements are unknown or secret, one stands for all. */
export function iterationsOf(loop: Loop, outer: UseContext): readonly UseContext[] {
  return (elementsOfLoop(loop, outer) ?? [undefined]).map((element) => inIteration(loop, element, outer));
}

function inIteration(loop: Loop, element: Element | undefined, outer: UseContext): UseContext {
  const { collection, keyName, valueName, iterator } = loop;
  outer.evaluations[0]?.budget.step();
  const [key, value] = element ?? [dynamicUnknown, dynamicUnknown];
  const step = valueIn(collection, outer)?.type.kind === "set" ? anyKey : stepOf(key);
  const uses = (selector: Selector) => uncertainIf(step === anyKey, usesIn(collection, [step, ...selector], outer));
  const variables = new Map<string, Value>();
  const bindings = new Map(outer.bindings);
  if (iterator !== undefined) {
    variables.set(iterator, objectValue({ key, value }));
    bindings.set(iterator, { step: anyKey, uses: ([member, ...rest]) => uses(member === "key" ? [itsKey] : rest) });
  }
  if (keyName !== undefined) {
    variables.set(keyName, key);
    bindings.set(keyName, { step, uses: () => uses([itsKey]) });
  }
  if (valueName !== undefined) {
    variables.set(valueName, value);
    bindings.set(valueName, { step: anyKey, uses });
  }
  return { ...outer, bindings, evaluations: outer.evaluations.map((scope) => nestedEvaluation(scope, variables)) };
}

/**
 * The iteration that had `value`. It is looked up in the collection, because the elements of a secret have no marks inside
 * a loop. A loop that does not name its key has an unknown one.
 */
function inIterationWith(loop: Loop, [key, value]: Element, outer: UseContext): UseContext {
  const hasKey = ([each]: Element) => key.kind !== "known" || rawEquals(each, key);
  const elements = elementsOfLoop(loop, outer) ?? [];
  const element =
    elements.find((each) => each[1] === value && hasKey(each)) ??
    elements.find((each) => hasKey(each) && rawEquals(each[1], value));
  return inIteration(loop, element, outer);
}

/** Bind the names of the `dynamic` blocks and `for` expressions around `expression`, as `scopes` have them. */
export function inLoops(
  expression: Expression,
  body: Body | undefined,
  scopes: readonly Scope[],
  outer: UseContext,
): UseContext {
  // A name whose loop is not found must not fail, or `try` would seem to take another argument.
  const names = ["self", ...scopes.flatMap(({ variables }) => [...(variables?.keys() ?? [])])];
  const unknown = new Map(names.map((name) => [name, dynamicUnknown]));
  let context: UseContext = { ...outer, evaluations: outer.evaluations.map((each) => nestedEvaluation(each, unknown)) };
  for (const block of blocksAround(expression, body)) {
    const dynamic = dynamicOf(block);
    if (dynamic === undefined || !holds(dynamic.content.range, expression.range)) continue;
    const current = scopes.map(({ variables }) => variables?.get(dynamic.iterator)).find(Boolean);
    const [key = dynamicUnknown, value = dynamicUnknown] = current?.kind === "known" ? asMap(current).values() : [];
    context = inIterationWith(dynamic, [key, value], context);
  }
  for (const { element } of scopes.toReversed())
    if (element?.loop) context = inIterationWith(element.loop, [element.key, element.value], context);
  return context;
}

function blocksAround(expression: Expression, body: Body | undefined): readonly Block[] {
  const block = body?.kind === "native" && body.blocks.find((each) => holds(each.body.range, expression.range));
  return block ? [block, ...blocksAround(expression, block.body)] : [];
}
