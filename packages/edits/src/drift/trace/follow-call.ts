import { intValue, stringValue, tupleValue, type Value } from "@landform/cty";
import type { Expression, FunctionCallExpression } from "@landform/hcl";
import {
  exactIndex,
  isAbsent,
  isAlike,
  isEmpty,
  listOf,
  membersOf,
  partAt,
  pathsWhere,
  primitiveText,
} from "../values/parts.js";
import { granted, setTo, under, type Wish, within } from "../values/wish.js";
import { between, followFile, jsonWishes, wantedText } from "./follow-text.js";
import { editsIn, evaluated, type Site, stop, together, type Ways } from "./site.js";

type FollowKey = (collection: Expression, key: Value | undefined, wish: Wish, site: Site) => Ways;

/** Most functions pass on their arguments or parts of them, so only those that convert or select are known by name. */
export function followCall(
  call: FunctionCallExpression,
  wish: Wish,
  current: Value | undefined,
  site: Site,
  followKey: FollowKey,
): Ways {
  const { name, args, range } = call;
  const [first, second, third] = args;
  if (first === undefined) return stop("computed", range);
  const wishes = jsonWishes(wish, current);
  if (name === "jsonencode" && wishes) return together(wishes.map((each) => site.follow(first, each, site)));
  if (name === "file" && wishes) return followFile(call, "json", wishes, site);
  if (name === "jsondecode" || name === "yamldecode") {
    const inValues = followOccurrences(call, insertedValues(first), wish, current, site);
    return [...inValues, ...followFile(first, name === "jsondecode" ? "json" : "yaml", [wish], site)];
  }
  if (name === "lookup" && second) {
    const key = evaluated(second, site);
    const isMissing = partAt(evaluated(first, site), [primitiveText(key) ?? ""]) === undefined;
    return [...followKey(first, key, wish, site), ...(third && isMissing ? site.follow(third, wish, site) : [])];
  }
  if (name === "element" && second) {
    const index = Number(primitiveText(evaluated(second, site))) % (listOf(evaluated(first, site))?.length ?? 0);
    return index >= 0 ? followKey(first, intValue(index), wish, site) : stop("computed", range);
  }
  if ((name === "split" || name === "join") && second)
    return followSeparated(call, primitiveText(evaluated(first, site)) ?? "", second, wish, current, site);
  const passed = passingArguments(call, wish, current, site).flatMap((arg) => site.follow(arg, wish, site));
  return editsIn(passed).length > 0 ? passed : [...passed, ...followOccurrences(call, args, wish, current, site)];
}

/** The values that a template puts into its text. */
function insertedValues(text: Expression): readonly Expression[] {
  if (text.kind === "call") return text.name === "templatefile" ? text.args.slice(1) : [];
  return text.kind === "template" ? text.parts.filter(({ kind }) => kind !== "literal") : [];
}

function followSeparated(
  { name, range }: FunctionCallExpression,
  separator: string,
  argument: Expression,
  wish: Wish,
  current: Value | undefined,
  site: Site,
): Ways {
  const wanted = granted(current, wish);
  const value =
    name === "split"
      ? stringValue((listOf(wanted) ?? []).flatMap((each) => primitiveText(each) || []).join(separator))
      : tupleValue((primitiveText(wanted) ?? "").split(separator).map((each) => stringValue(each)));
  return separator === "" ? stop("computed", range) : site.follow(argument, setTo(value), site);
}

/** In these functions an earlier argument wins. In others, such as `merge`, the last is the most specific. */
const fallbacks: ReadonlySet<string> = new Set(["try", "coalesce", "coalescelist"]);

/** The arguments that have the value at the same path, and then those that could get it there. */
function passingArguments(
  { name, args }: FunctionCallExpression,
  wish: Wish,
  current: Value | undefined,
  site: Site,
): readonly Expression[] {
  const { path } = wish;
  const old = partAt(current, path);
  const toElement = path.slice(0, path.findLastIndex((step) => typeof step !== "string") + 1);
  const roles = args.map((arg) => {
    const value = evaluated(arg, site);
    const part = partAt(value, path);
    if (wish.kind === "add" && listOf(part))
      return exactIndex(listOf(part) ?? [], { value: wish.next }) === undefined ? "open" : "holder";
    if (!isEmpty(part) && isAlike(part, old)) return "holder";
    const canHold = path.length === 0 || isAbsent(value) || (membersOf(value) ?? listOf(value)) !== undefined;
    const hasElement = toElement.length === 0 || partAt(value, toElement) !== undefined;
    return wish.kind !== "remove" && isEmpty(part) && canHold && hasElement ? "open" : "other";
  });
  const having = (...wanted: readonly string[]) => args.filter((_, index) => wanted.includes(roles[index] ?? ""));
  if (fallbacks.has(name)) {
    const chosen = roles.indexOf("holder");
    return having("holder", "open").filter((arg) => chosen < 0 || args.indexOf(arg) <= chosen);
  }
  const overrides = (arg: Expression): boolean => name !== "merge" || args.indexOf(arg) > roles.lastIndexOf("holder");
  const holders = having("holder").toReversed();
  return [...(name === "merge" ? holders.slice(0, 1) : holders), ...having("open").filter(overrides).toReversed()];
}

/** The last guess: the operands have the old value somewhere else, or a piece of the old string. */
export function followOccurrences(
  { range }: Expression,
  operands: readonly Expression[],
  wish: Wish,
  current: Value | undefined,
  site: Site,
): Ways {
  const values = operands.map((operand) => evaluated(operand, site));
  const inOperands = (find: (value: Value | undefined) => readonly Wish[]): Ways =>
    operands.flatMap((operand, at) =>
      find(values[at])
        .slice(0, mostOccurrences)
        .flatMap((each) => site.follow(operand, each, site)),
    );
  for (let depth = 0; depth <= wish.path.length; depth++) {
    const part = partAt(current, wish.path.slice(0, depth));
    if (part?.kind !== "known") break;
    const ways = inOperands((value) =>
      pathsWhere(value, (each) => isAlike(each, part)).map((path) => under(path, within(wish, depth))),
    );
    if (ways.length > 0) return ways;
  }
  const [old, wanted] = [primitiveText(partAt(current, wish.path)), wantedText({ ...wish, path: [] })];
  if (old === undefined || wanted === undefined) return stop("computed", range);
  const newPiece = (piece: Value | undefined): string | undefined => {
    const text = primitiveText(piece);
    const at = text ? old.indexOf(text) : -1;
    return text && at >= 0 ? between(wanted, old.slice(0, at), old.slice(at + text.length)) : undefined;
  };
  const pieces = inOperands((value) =>
    pathsWhere(value, (each) => newPiece(each) !== undefined).map((path) =>
      setTo(stringValue(newPiece(partAt(value, path)) ?? ""), path),
    ),
  );
  return [...pieces, ...stop("computed", range)];
}

const mostOccurrences = 4;
