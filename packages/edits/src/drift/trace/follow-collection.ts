import { isConstant } from "@landform/analysis";
import { dynamicUnknown, type Value } from "@landform/cty";
import type { SourceRange } from "@landform/diagnostics";
import type { Expression, ObjectExpression, TupleExpression } from "@landform/hcl";
import type { Container, Span } from "../text/edit.js";
import { exactIndex, isEmpty, listOf, primitiveText } from "../values/parts.js";
import { setTo, type Wish, within } from "../values/wish.js";
import { editAt, evaluated, type Site, stop, type Ways } from "./site.js";

export function spanOf(first: SourceRange, last = first): Span {
  return { start: first.start.byte, end: last.end.byte };
}

export function followObject(object: ObjectExpression, wish: Wish, site: Site): Ways {
  const { items, range } = object;
  const [name] = wish.path;
  if (typeof name !== "string") return wholeReplaced(object, wish, site);
  const spans = items.map(({ key, value }) => spanOf(key.range, value.range));
  const container: Container = { kind: "object", ...spanOf(range), items: spans };
  const index = items.findLastIndex(
    ({ key }) => (key.literalName ?? primitiveText(evaluated(key.expression, site))) === name,
  );
  const item = items[index];
  if (item === undefined)
    return editAt(range, { kind: "member", container, name, index: items.length }, within(wish), site);
  return followItem(item.value, within(wish), container, index, site);
}

export function followTuple(tuple: TupleExpression, wish: Wish, site: Site): Ways {
  const { elements, range } = tuple;
  const [step] = wish.path;
  const values = elements.map((element): Value => evaluated(element, site) ?? dynamicUnknown);
  const container: Container = {
    kind: "list",
    ...spanOf(range),
    items: elements.map((each) => elementSpan(each, site)),
  };
  if (step === undefined && wish.kind === "add") {
    const index = (wish.next && exactIndex(values, { value: wish.next })) ?? elements.length;
    // The lists inside are those of `flatten`. A single value stands for the one block of a `dynamic` block.
    const inner = elements.flatMap((element, at) => {
      if (isConstant(element)) return [];
      if (listOf(values[at])) return site.follow(element, wish, site);
      return elements.length === 1 && !hasValue(element, site) ? site.follow(element, setTo(wish.value), site) : [];
    });
    return [...inner, ...editAt(range, { kind: "element", container, index }, setTo(wish.value), site)];
  }
  if (step === undefined) return wholeReplaced(tuple, wish, site);
  const index = (typeof step === "string" ? undefined : exactIndex(values, step)) ?? -1;
  const element = elements[index];
  return element ? followItem(element, within(wish), container, index, site) : stop("computed", range);
}

function hasValue(expression: Expression, site: Site): boolean {
  return !isEmpty(evaluated(expression, site));
}

/** A wish for the value of an item. What is to go away is removed with its key, or else made null. */
export function followItem(value: Expression, wish: Wish, container: Container, index: number, site: Site): Ways {
  const inner = site.follow(value, wish, site);
  if (wish.kind !== "remove" || wish.path.length > 0) return inner;
  const removal = editAt(value.range, { kind: "removal", container, index }, wish, site);
  // An argument that takes a variable is there for other values too.
  return container.kind === "block" && !isConstant(value) ? [...inner, ...removal] : [...removal, ...inner];
}

function wholeReplaced(expression: Expression, wish: Wish, site: Site): Ways {
  const { range } = expression;
  const isPossible = wish.path.length === 0 && wish.kind !== "add" && isConstant(expression);
  return isPossible ? editAt(range, { kind: "value", ...spanOf(range) }, wish, site) : stop("computed", range);
}

/** In YAML's block style an element starts at its dash. */
function elementSpan({ range }: Expression, { syntax, code }: Site): Span {
  const span = spanOf(range);
  if (syntax !== "yaml") return span;
  const source = code.source(range.filename) ?? new Uint8Array();
  const dash = source.lastIndexOf("-".charCodeAt(0), span.start - 1);
  const gap = new TextDecoder().decode(source.subarray(dash + 1, span.start));
  return dash >= 0 && /^\s+(?:&\S+\s+)?$/.test(gap) ? { ...span, start: dash } : span;
}
