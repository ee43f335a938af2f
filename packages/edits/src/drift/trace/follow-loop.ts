// `for` expressions, and what they share with `dynamic` blocks.

import { elementsOf } from "@landform/analysis";
import { dynamicNull, emptyObjectValue, stringValue, type Value, withoutMarksDeep } from "@landform/cty";
import { type Expression, type ForExpression, keywordOf } from "@landform/hcl";
import { exactIndex, membersOf, primitiveText, type Step } from "../values/parts.js";
import { granted, setTo, under, type Wish, within } from "../values/wish.js";
import { binding, editsIn, evaluated, type Site, stop, together, type Ways } from "./site.js";

type Follow = (wish: Wish) => Ways;

/** One element of the collection of a loop. */
export interface Iteration {
  readonly key: Value;
  readonly value: Value;
  /** Follows a wish for the element. */
  readonly follow: Follow;
}

export function iterationsOf(collection: Expression, site: Site): readonly Iteration[] {
  const whole = site.frame.evaluate(collection, site.names);
  const isKeyed = membersOf(evaluated(collection, site)) !== undefined;
  return ((whole && elementsOf(whole)) ?? []).map(([key, value], index): Iteration => {
    const plain = (marked: Value): Value => withoutMarksDeep(marked).value;
    const step = (): Step => (isKeyed ? (primitiveText(plain(key)) ?? "") : { index, value: plain(value) });
    return { key, value, follow: (wish) => site.follow(collection, under([step()], wish), site) };
  });
}

/**
 * The ways to give a loop one more element. `fill` follows the wishes for the result into the loop's body, and what that
 * asks of the iterator makes up the element.
 */
export function addIteration(collection: Expression, site: Site, fill: (fresh: Iteration, key: Follow) => Ways): Ways {
  const owner = {};
  const collect =
    (name: string): Follow =>
    (wish) => [{ kind: "edits", edits: [], pending: [{ owner, wish: under([name], wish) }] }];
  const filled = fill({ key: stringValue(""), value: emptyObjectValue, follow: collect("value") }, collect("key"));
  const ways = editsIn(filled).flatMap((way): Ways => {
    const { pending = [] } = way;
    const rest: Ways = [{ ...way, pending: pending.filter((each) => each.owner !== owner) }];
    const own = pending.filter((each) => each.owner === owner);
    const asked = membersOf(own.reduce<Value>((sum, { wish }) => granted(sum, wish), dynamicNull));
    const [key, value] = [primitiveText(asked?.get("key")), asked?.get("value")];
    // As in `for_each = var.enabled ? [1] : []`, where the element does not matter.
    if (key === undefined && value === undefined) return [...rest, ...together([rest, switchedOn(collection, site)])];
    const wish: Wish =
      key === undefined
        ? { kind: "add", path: [], value: value ?? dynamicNull }
        : setTo(value ?? emptyObjectValue, [key]);
    return together([rest, site.follow(collection, wish, site)]);
  });
  return [...ways, ...stop("computed", collection.range)];
}

function switchedOn(collection: Expression, site: Site): Ways {
  if (collection.kind !== "conditional") return stop("computed", collection.range);
  const isTrue = primitiveText(evaluated(collection.condition, site)) === "true";
  const other = evaluated(isTrue ? collection.whenFalse : collection.whenTrue, site);
  return site.follow(collection, setTo(other ?? dynamicNull), site);
}

export function followFor(loop: ForExpression, wish: Wish, site: Site): Ways {
  const { collection, keyName, valueName, condition, range } = loop;
  const enter = ({ key, value, follow }: Iteration, followKey: Follow = () => stop("computed", range)): Site => {
    const inner = binding(site, valueName, value, follow);
    return keyName === undefined ? inner : binding(inner, keyName, key, followKey);
  };
  const [step] = wish.path;
  if (step === undefined && wish.kind === "add" && loop.key === undefined)
    return addIteration(collection, site, (fresh, key) =>
      site.follow(loop.value, setTo(wish.value), enter(fresh, key)),
    );
  if (step === undefined || loop.grouping) return stop("computed", range);
  const iterations = iterationsOf(collection, site);
  const keyOf = (each: Iteration) => loop.key && primitiveText(evaluated(loop.key, enter(each)));
  const isKept = (each: Iteration) => !condition || primitiveText(evaluated(condition, enter(each))) !== "false";
  const byValue = (wanted: Exclude<Step, string>): Iteration | undefined => {
    const kept = iterations.filter(isKept);
    return kept[
      exactIndex(
        kept.map((each) => evaluated(loop.value, enter(each)) ?? dynamicNull),
        wanted,
      ) ?? -1
    ];
  };
  const found = typeof step === "string" ? iterations.find((each) => keyOf(each) === step) : byValue(step);
  if (found !== undefined) {
    const isRemoved = wish.kind === "remove" && wish.path.length === 1;
    return isRemoved ? found.follow(within(wish)) : site.follow(loop.value, within(wish), enter(found));
  }
  const { key } = loop;
  if (typeof step !== "string" || key === undefined) return stop("computed", range);
  const keepsKeys = keyName !== undefined && keywordOf(key) === keyName;
  return addIteration(collection, site, (fresh, followKey) => {
    const inner = enter(fresh, followKey);
    const name = setTo(stringValue(step));
    return together([
      keepsKeys ? followKey(name) : site.follow(key, name, inner),
      site.follow(loop.value, within(wish), inner),
    ]);
  });
}
