import { intValue, stringValue, tupleValue, type Value } from "@landform/cty";
import type { Expression, FunctionCallExpression } from "@landform/hcl";
import {
  decodedJson,
  indexOfEqualElement,
  isAbsent,
  isEmpty,
  isEquivalent,
  listOf,
  membersOf,
  pathsWhere,
  primitiveText,
  valueAtPath,
} from "../values/parts.js";
import { applyPatch, patchSettingValue, prependPath, stripPath, type ValuePatch } from "../values/patch.js";
import {
  findEditsInDataFile,
  findEditsInTemplateText,
  jsonPatches,
  newTextOfPatch,
  textBetween,
} from "./follow-text.js";
import {
  candidatesIn,
  combineResults,
  deadEnd,
  disallowNewVariable,
  evaluateIn,
  type TraceContext,
  type TraceResults,
} from "./trace-context.js";

type FollowKey = (
  collection: Expression,
  key: Value | undefined,
  patch: ValuePatch,
  context: TraceContext,
) => TraceResults;

/**
 * Find the edits to a function's arguments that would change its result as wanted. Functions that convert or select are
 * handled by name. For all others, the arguments are searched for the old value.
 */
export function findEditsInFunctionCall(
  call: FunctionCallExpression,
  patch: ValuePatch,
  current: Value | undefined,
  context: TraceContext,
  followKey: FollowKey,
): TraceResults {
  const { name, args, range } = call;
  const [first, second, third] = args;
  if (first === undefined) return deadEnd("computed", range);
  if (name === "landform::text") return context.follow(first, patch, context);
  const patches = jsonPatches(patch, current);
  if ((name === "jsonencode" || name === "landform::json") && patches)
    return combineResults(patches.map((each) => context.follow(first, each, context)));
  if (name === "file" && patches) return findEditsInDataFile(call, "json", patches, context);
  if (name === "templatefile") return findEditsInTemplateFileCall(call, patch, current, context);
  if (name === "jsondecode" || name === "yamldecode") {
    const inValues = findEditsBySearchingOldValue(call, interpolatedExpressions(first), patch, current, context);
    return [...inValues, ...findEditsInDataFile(first, name === "jsondecode" ? "json" : "yaml", [patch], context)];
  }
  if (name === "lookup" && second) {
    const key = evaluateIn(second, context);
    const isMissing = valueAtPath(evaluateIn(first, context), [primitiveText(key) ?? ""]) === undefined;
    return [
      ...followKey(first, key, patch, context),
      ...(third && isMissing ? context.follow(third, patch, context) : []),
    ];
  }
  if (name === "element" && second) {
    const index =
      Number(primitiveText(evaluateIn(second, context))) % (listOf(evaluateIn(first, context))?.length ?? 0);
    return index >= 0 ? followKey(first, intValue(index), patch, context) : deadEnd("computed", range);
  }
  if ((name === "split" || name === "join") && second)
    return findEditsThroughSeparator(
      call,
      primitiveText(evaluateIn(first, context)) ?? "",
      second,
      patch,
      current,
      context,
    );
  const passed = argumentsToTrace(call, patch, current, context).flatMap((arg) => context.follow(arg, patch, context));
  return candidatesIn(passed).length > 0
    ? passed
    : [...passed, ...findEditsBySearchingOldValue(call, args, patch, current, context)];
}

/** Find edits for a `templatefile` call: in the template's own text, or in the variables that the call passes to it. */
function findEditsInTemplateFileCall(
  call: FunctionCallExpression,
  patch: ValuePatch,
  current: Value | undefined,
  context: TraceContext,
): TraceResults {
  const inJson = (each: ValuePatch): TraceResults => [
    ...findEditsInDataFile(call, "json", [each], context),
    ...findEditsBySearchingOldValue(call, interpolatedExpressions(call), each, decodedJson(current), context),
  ];
  const patches = jsonPatches(patch, current);
  return [...(patches ? combineResults(patches.map(inJson)) : []), ...findEditsInTemplateText(call, patch, context)];
}

/** The expressions that a template interpolates into its text. */
function interpolatedExpressions(text: Expression): readonly Expression[] {
  if (text.kind === "call") return text.name === "templatefile" ? text.args.slice(1) : [];
  return text.kind === "template" ? text.parts.filter(({ kind }) => kind !== "literal") : [];
}

function findEditsThroughSeparator(
  { name, range }: FunctionCallExpression,
  separator: string,
  argument: Expression,
  patch: ValuePatch,
  current: Value | undefined,
  context: TraceContext,
): TraceResults {
  const wanted = applyPatch(current, patch);
  const value =
    name === "split"
      ? stringValue((listOf(wanted) ?? []).flatMap((each) => primitiveText(each) || []).join(separator))
      : tupleValue((primitiveText(wanted) ?? "").split(separator).map((each) => stringValue(each)));
  return separator === ""
    ? deadEnd("computed", range)
    : context.follow(argument, patchSettingValue(value), disallowNewVariable(context));
}

/** In these functions an earlier argument wins. In others, such as `merge`, the last is the most specific. */
const fallbacks: ReadonlySet<string> = new Set(["try", "coalesce", "coalescelist"]);

/**
 * The arguments to follow: first those that have the old value at the patch's path, then those to which it could be
 * added.
 */
function argumentsToTrace(
  { name, args }: FunctionCallExpression,
  patch: ValuePatch,
  current: Value | undefined,
  context: TraceContext,
): readonly Expression[] {
  const { path } = patch;
  const old = valueAtPath(current, path);
  const toElement = path.slice(0, path.findLastIndex((step) => typeof step !== "string") + 1);
  const roles = args.map((arg) => {
    const value = evaluateIn(arg, context);
    const part = valueAtPath(value, path);
    if (patch.kind === "add" && listOf(part))
      return indexOfEqualElement(listOf(part) ?? [], { value: patch.next }) === undefined ? "canTakeValue" : "hasValue";
    if (!isEmpty(part) && isEquivalent(part, old)) return "hasValue";
    const canHold = path.length === 0 || isAbsent(value) || (membersOf(value) ?? listOf(value)) !== undefined;
    const hasElement = toElement.length === 0 || valueAtPath(value, toElement) !== undefined;
    return patch.kind !== "remove" && isEmpty(part) && canHold && hasElement ? "canTakeValue" : "other";
  });
  const having = (...wanted: readonly string[]) => args.filter((_, index) => wanted.includes(roles[index] ?? ""));
  if (fallbacks.has(name)) {
    const chosen = roles.indexOf("hasValue");
    return having("hasValue", "canTakeValue").filter((arg) => chosen < 0 || args.indexOf(arg) <= chosen);
  }
  const overrides = (arg: Expression): boolean => name !== "merge" || args.indexOf(arg) > roles.lastIndexOf("hasValue");
  const holders = having("hasValue").toReversed();
  return [
    ...(name === "merge" ? holders.slice(0, 1) : holders),
    ...having("canTakeValue").filter(overrides).toReversed(),
  ];
}

/** The fallback for any expression: search its operands for the old value at any path, or for a substring of it. */
export function findEditsBySearchingOldValue(
  { range }: Expression,
  operands: readonly Expression[],
  patch: ValuePatch,
  current: Value | undefined,
  context: TraceContext,
): TraceResults {
  const values = operands.map((operand) => evaluateIn(operand, context));
  const inOperands = (find: (value: Value | undefined) => readonly ValuePatch[]): TraceResults =>
    operands.flatMap((operand, at) =>
      find(values[at])
        .slice(0, mostOccurrences)
        .flatMap((each) => context.follow(operand, each, disallowNewVariable(context))),
    );
  for (let depth = 0; depth <= patch.path.length; depth++) {
    const part = valueAtPath(current, patch.path.slice(0, depth));
    if (part?.kind !== "known") break;
    const results = inOperands((value) =>
      pathsWhere(value, (each) => isEquivalent(each, part)).map((path) => prependPath(path, stripPath(patch, depth))),
    );
    if (results.length > 0) return results;
  }
  const old = primitiveText(valueAtPath(current, patch.path));
  const wanted = newTextOfPatch({ ...patch, path: [] });
  if (old === undefined || wanted === undefined) return deadEnd("computed", range);
  const newPiece = (piece: Value | undefined): string | undefined => {
    const text = primitiveText(piece);
    const at = text ? old.indexOf(text) : -1;
    return text && at >= 0 ? textBetween(wanted, old.slice(0, at), old.slice(at + text.length)) : undefined;
  };
  const pieces = inOperands((value) =>
    pathsWhere(value, (each) => newPiece(each) !== undefined).map((path) =>
      patchSettingValue(stringValue(newPiece(valueAtPath(value, path)) ?? ""), path),
    ),
  );
  return [...pieces, ...deadEnd("computed", range)];
}

const mostOccurrences = 4;
