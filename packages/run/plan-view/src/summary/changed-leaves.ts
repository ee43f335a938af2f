import { memoize } from "@landform/diagnostics";
import { jsonEqual } from "@landform/json-output";
import { type DiffNode, formattingNote, hiddenValue, type TextDiff } from "../diff/diff-node.js";
import { indexElements } from "../diff/index-elements.js";
import { attributeName, quotedKey } from "../render/layout.js";
import type { ReviewItem } from "../review/review-items.js";
import { changedParts, isBlank, isBulky, nameOf, partsOf, primitiveOf } from "../smallest/sides.js";
import { breadthOf, brief, shown, transition } from "./brief-values.js";
import { importance } from "./importance.js";
import { lineChanges } from "./line-changes.js";

/** An innermost change of an object. It comes from the diff tree, so it has no sensitive value or key. */
export interface ChangedLeaf extends LeafPath {
  /** Such as `5 → 2` or `+ "a"`. Empty if the values are unknown. */
  readonly change: string;
  /** One of `importance`. */
  readonly rank: number;
}

interface LeafPath {
  /** `spec[0].replicas`. It ends at a list whose elements have shifted. */
  readonly path: string;
  /** The path for people: an element has its name, and an only element has no index. */
  readonly name: string;
}

export const leavesOfItem = memoize((item: ReviewItem) => changedLeaves(item.shortDiff()));

/** `diff` is a smallest diff. */
export function changedLeaves(diff: DiffNode): readonly ChangedLeaf[] {
  return leavesIn(diff, { path: "", name: "" });
}

/** Such as `replicas 5 → 2`. */
export function phraseOf({ name, change }: ChangedLeaf): string {
  return `${name} ${change}`.trimEnd();
}

function leavesIn(node: DiffNode, place: LeafPath): readonly ChangedLeaf[] {
  if (node.action === "no-op") return [];
  const leaf = (change: string, rank = rankOf(node)): readonly ChangedLeaf[] => [{ change, rank, ...place }];
  const whole = () => (node.action === "update" || node.copyOf !== undefined ? [] : [wholeLeaf(node, place)]);
  switch (node.kind) {
    case "primitive":
      if (node.text) return textLeaves(node.text, place);
      if (node.action !== "update" && isBulky(node)) return whole();
      return jsonEqual(node.before, node.after) ? whole() : leaf(transition(node.before, node.after));
    case "sensitive":
    case "sensitiveBlock":
      return leaf(hiddenValue, importance.hidden);
    case "writeOnly":
      return [];
    case "unknown":
      return leaf("", node.isComputed ? importance.computed : importance.unknown);
    case "typeChange":
      return leaf(`${brief(node.before)} → ${brief(node.after)}`);
    case "list":
    case "set":
      return node.elements.length === 0 ? whole() : elementLeaves(node.elements, node.kind === "set", place);
    case "map":
    case "object":
    case "block": {
      const step = node.kind === "map" ? entry : member;
      const changed = changedParts(node);
      return changed.length === 0 ? whole() : changed.flatMap(([key, part]) => leavesIn(part, step(place, key)));
    }
  }
}

function wholeLeaf(side: DiffNode, place: LeafPath): ChangedLeaf {
  return { change: `${side.action === "create" ? "+" : "-"} ${brief(side)}`, rank: rankOf(side), ...place };
}

function rankOf(node: DiffNode): number {
  if (node.action === "delete") return importance.removed;
  const breadth = breadthOf(node.kind === "typeChange" ? node.after : node);
  if (breadth > 0) return breadth > 1 ? importance.everything : importance.wildcard;
  return node.action === "create" ? importance.added : importance.changed;
}

function member(place: LeafPath, key: string): LeafPath {
  if (attributeName(key) !== key) return entry(place, key);
  return place.path === "" ? { path: key, name: key } : { path: `${place.path}.${key}`, name: `${place.name}.${key}` };
}

function entry({ path, name }: LeafPath, key: string): LeafPath {
  const step = `[${quotedKey(key)}]`;
  return { path: path + step, name: name + step };
}

function elementLeaves(elements: readonly DiffNode[], isSet: boolean, place: LeafPath): readonly ChangedLeaf[] {
  const having = (wanted: DiffNode["action"]) => elements.filter(({ action }) => action === wanted);
  const added = having("create").filter(({ kind }) => kind !== "unknown");
  const unknown = having("create").find(({ kind }) => kind === "unknown");
  // An unknown element may turn out to be one of those that seem to be removed.
  const removals = unknown ? leavesIn(unknown, place) : having("delete").map((each) => wholeLeaf(each, place));
  const whole = [...removals, ...added.map((each) => wholeLeaf(each, place))];
  const isReordered = elements.some(({ movedFrom }) => movedFrom !== undefined);
  const remaining = elements.filter(({ action }) => action !== "delete");
  const byName = Map.groupBy(remaining, nameOf);
  const stepTo = (element: DiffNode, index: number): string => {
    const name = nameOf(element);
    if (elements.length === 1) return "";
    if (name !== undefined && byName.get(name)?.length === 1) return `[${quotedKey(name)}]`;
    return isSet ? distinction(element, remaining) : `[${index}]`;
  };
  const updated = remaining.flatMap((element, index) =>
    element.action === "update"
      ? leavesIn(element, { path: `${place.path}[${index}]`, name: place.name + stepTo(element, index) })
      : [],
  );
  if (whole.length === 0 && !isReordered) return updated;
  // A provider computes the defaults of a block again when its index changes.
  const edited = updated.filter(({ rank }) => rank !== importance.computed || isSet);
  const order = edited.length + whole.length === 0 ? "(only the order differs)" : "(the order differs)";
  if (isReordered) whole.push({ ...place, change: order, rank: importance.added });
  return [...edited.map((leaf) => ({ ...leaf, path: place.path })), ...whole];
}

/** An unchanged value that only this element of a set has, such as `[from_port=80]`. Empty if there is none. */
function distinction(element: DiffNode, all: readonly DiffNode[]): string {
  for (const [key, part] of partsOf(element)) {
    if (part.kind !== "primitive" || part.action !== "no-op" || isBlank(part)) continue;
    if (valuesByKey(all).get(key)?.(part.after).length === 1) return `[${attributeName(key)}=${shown(part.after)}]`;
  }
  return "";
}

/** For each key that some of `elements` have, an index of its values. */
const valuesByKey = memoize((elements: readonly DiffNode[]) => {
  const parts = Map.groupBy(
    elements.flatMap((element) => [...partsOf(element)]),
    ([key]) => key,
  );
  return new Map(
    Array.from(parts, ([key, alike]) => [key, indexElements(alike.map(([, part]) => primitiveOf(part) ?? null))]),
  );
});

function textLeaves(text: TextDiff, place: LeafPath): readonly ChangedLeaf[] {
  if (text.kind === "data") return leavesIn(text.data, place);
  if (text.isFormatting) return [{ ...place, change: `(${formattingNote})`, rank: importance.formatting }];
  return lineChanges(text.lines).map(({ line, ...change }) => ({
    ...place,
    ...change,
    name: `${place.name} line ${line}`,
  }));
}
