// Where the exact trace of an error differs from that of a change: it wants what gave the value, and nothing else.
import type { Value } from "@landform/cty";
import { type Expression, type FunctionCallExpression, type JsonExpression, traversalsIn } from "@landform/hcl";
import { anyKey, keyOf, matches, type Selector } from "../evaluate/selector.js";
import { hasKey, isEmpty } from "./chosen-arguments.js";
import { type Evaluations, split } from "./evaluations.js";
import { partsOfJson, usesIn, usesInAll } from "./find-uses.js";
import { itsKey, type Use, uncertainIf } from "./use.js";
import { staticKey, type UseContext } from "./use-context.js";

/** Undefined where the usual rule holds. */
export function exactUses(expression: Expression, selector: Selector, context: UseContext): readonly Use[] | undefined {
  if (expression.kind === "call") return usesInExactCall(expression, selector, context);
  const isGuess = context.evaluations.every((scope) => scope.isGuess);
  const written = context.exact === "own" ? uncertainIf(isGuess, [{ written: expression, selector }]) : [];
  switch (expression.kind) {
    case "literal":
      return written;
    case "template": {
      const computed = expression.parts.filter(({ kind }) => kind !== "literal");
      return [...usesInAll(computed, [], context), ...written];
    }
    case "json":
      if (!["object", "array"].includes(expression.json.kind))
        return usesInJsonScalar(expression, selector, written, context);
      return endsAt(expression, selector, context) ? written : undefined;
    case "object":
    case "tuple":
      return endsAt(expression, selector, context) ? written : undefined;
    default:
      return undefined;
  }
}

/** The lines of a template in a JSON string are not those of the file, so the string stands for all that it writes out. */
function usesInJsonScalar(
  expression: JsonExpression,
  selector: Selector,
  written: readonly Use[],
  context: UseContext,
): readonly Use[] {
  const { template } = partsOfJson(expression);
  if (template === undefined || template.kind === "literal" || template.kind === "template")
    return [...(template ? usesIn(template, [], { ...context, exact: "foreign" }) : []), ...written];
  return usesIn(template, selector, context).map((use) =>
    "written" in use ? { ...use, written: expression, selector: [], doubt: "subject" } : use,
  );
}

/** Whether a written list or object is itself the place: it is meant as a whole, or for a key, or it lacks the element. */
function endsAt(expression: Expression, [step, next]: Selector, context: UseContext): boolean {
  if (step === undefined) return context.exact === "own";
  const json = expression.kind === "json" ? partsOfJson(expression) : undefined;
  const items = expression.kind === "object" ? expression.items : (json?.items ?? []);
  const elements = expression.kind === "tuple" ? expression.elements : (json?.elements ?? []);
  if (items.length + elements.length === 0) return true;
  if (keyOf(step) === undefined) return next === itsKey && traversalsIn(expression).length === 0;
  if (elements.length > 0) return next === itsKey || elements[Number(step)] === undefined;
  const names = items.map(({ key }) => key.literalName ?? staticKey(key.expression, context));
  return next === itsKey ? !names.includes(anyKey) : !names.some((name) => name === anyKey || matches(step, name));
}

function usesInExactCall(
  call: FunctionCallExpression,
  selector: Selector,
  context: UseContext,
): readonly Use[] | undefined {
  const { name, args, expandLast } = call;
  if (expandLast) return undefined;
  // If no argument is taken, each may be the cause.
  const orAll = ([uses, evaluations]: Taken) => [...uses, ...usesInAll(args, selector, { ...context, evaluations })];
  switch (name) {
    case "try":
      return firstTaken(args, selector, context, (outcome) => outcome !== "error")[0];
    case "coalesce":
    case "coalescelist":
      return orAll(
        firstTaken(args, selector, context, (each) => (each === "error" ? undefined : !isEmpty(each, name))),
      );
    case "merge":
      if (keyOf(selector[0]) === undefined) return undefined;
      return orAll(firstTaken(args.toReversed(), selector, context, hasKey(selector[0])));
    case "length":
      return usesInAll(args, [], context);
    case "keys":
      return uncertainIf(selector.length > 0, usesInAll(args, selector.length > 0 ? [anyKey, itsKey] : [], context));
    case "zipmap":
      return selector[1] === itsKey ? uncertainIf(true, usesInAll(args.slice(0, 1), [], context)) : undefined;
    default:
      return undefined;
  }
}

/** The uses of the arguments that are taken, and the evaluations in which none may be. */
type Taken = readonly [readonly Use[], Evaluations];

function firstTaken(
  candidates: readonly Expression[],
  selector: Selector,
  context: UseContext,
  isTaken: (outcome: Value | "error") => boolean | undefined,
): Taken {
  let open = context.evaluations;
  const uses = candidates.flatMap((candidate) => {
    const [evaluations, rest] = split(open, candidate, isTaken);
    open = rest;
    return usesIn(candidate, selector, { ...context, evaluations });
  });
  return [uses, open];
}
