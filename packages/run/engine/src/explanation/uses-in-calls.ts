import { isWhollyKnown, type Value } from "@landform/cty";
import type { Expression, FunctionCallExpression } from "@landform/hcl";
import { anyKey, existence, keyOf, positionOf, type Selector } from "../evaluate/selector.js";
import { hasKey, isEmpty, mayOverride } from "./chosen-arguments.js";
import { decodesFile, fileReadOf, readsFile } from "./data-files/file-reads.js";
import { type Outcome, outcomeOf, split } from "./evaluations.js";
import { usesIn, usesInAll, usesInIndex } from "./find-uses.js";
import { listIn, rearrangedParts } from "./rearranged-parts.js";
import { choosing, isPartial, type Use, uncertainIf, withPrecedence } from "./use.js";
import { forEachOf, staticKey, type UseContext } from "./use-context.js";

/** The references that contribute to a part of a function's result. Each function has its own rule for which arguments count. */
export function usesInCall(call: FunctionCallExpression, selector: Selector, context: UseContext): readonly Use[] {
  const { name, args, expandLast } = call;
  const [first, second, third] = args;
  if (name === "merge") return usesInMerge(call, selector, context);
  if (expandLast || first === undefined) return usesInOpaque(call, selector, context);
  if (readsFile(call)) return usesInRead(call, selector, context);
  if (decodesFile(call) && readsFile(first)) return usesInRead(first, selector, context, name);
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
  // An argument that is used as a whole only says where the elements go.
  const counts = (part: Selector) => !context.exact || part.length > 0;
  return args.flatMap((argument, at) =>
    (parts[at] ?? [])
      .filter(counts)
      .flatMap((part) => uncertainIf(isWider(part), usesIn(argument, part, inner ?? context))),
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
