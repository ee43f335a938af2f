import { escapeLine, formatCount, groupBy, quoted } from "@landform/diagnostics";
import { formatJson, type Json, jsonEqual } from "@landform/json-output";
import { type DiffLine, type DiffNode, formattingNote, hiddenValue, type TextDiff } from "../diff/diff-node.js";
import { attributeName, quotedKey } from "../render/layout.js";
import { isBlank, isHidden, nameOf, partsOf, primitiveOf } from "../smallest/sides.js";
import { smallestDiff } from "../smallest/smallest-diff.js";

/** An innermost change of an object. It comes from the diff tree, so it has no sensitive value or key. */
export interface ChangedLeaf extends LeafPath {
  /** Such as `5 → 2` or `+ "a"`. Empty if the values are unknown. */
  readonly change: string;
}

interface LeafPath {
  /** `spec[0].replicas`. It ends at a list whose elements have shifted. */
  readonly path: string;
  /** The path for people: an element has its name, and an only element has no index. */
  readonly name: string;
}

export function changedLeaves(diff: DiffNode): readonly ChangedLeaf[] {
  return leavesIn(smallestDiff(diff), { path: "", name: "" });
}

function leavesIn(node: DiffNode, place: LeafPath): readonly ChangedLeaf[] {
  if (node.action === "no-op") return [];
  const leaf = (change: string): readonly ChangedLeaf[] => [{ path: place.path, name: place.name, change }];
  const whole = () => (node.action === "update" ? [] : leaf(`${node.action === "create" ? "+" : "-"} ${brief(node)}`));
  switch (node.kind) {
    case "primitive":
      if (node.text) return textLeaves(node.text, place);
      return jsonEqual(node.before, node.after) ? whole() : leaf(transition(node.before, node.after));
    case "sensitive":
    case "sensitiveBlock":
      return leaf(hiddenValue);
    case "writeOnly":
      return [];
    case "unknown":
      return leaf("");
    case "typeChange":
      return leaf(`${brief(node.before)} → ${brief(node.after)}`);
    case "list":
    case "set":
      return node.elements.length === 0 ? whole() : elementLeaves(node.elements, node.kind === "set", place);
    case "map":
    case "object":
    case "block": {
      const step = node.kind === "map" ? entry : member;
      const changed = [...partsOf(node)].filter(([, { action }]) => action !== "no-op");
      return changed.length === 0 ? whole() : changed.flatMap(([key, part]) => leavesIn(part, step(place, key)));
    }
  }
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
  // An unknown element may turn out to be one of those that seem to be removed.
  const removals = added.length < having("create").length ? [""] : wholeElements(having("delete"), "-");
  const whole = [...removals, ...wholeElements(added, "+")];
  const isReordered = elements.some(({ movedFrom }) => movedFrom !== undefined);
  const remaining = elements.filter(({ action }) => action !== "delete");
  const byName = groupBy(remaining, nameOf);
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
  if (isReordered) whole.push(updated.length + whole.length === 0 ? "(only the order differs)" : "(the order differs)");
  if (whole.length === 0) return updated;
  return [...updated.map((leaf) => ({ ...leaf, path: place.path })), ...whole.map((change) => ({ ...place, change }))];
}

/** An unchanged value that only this element of a set has, such as `[from_port=80]`. Empty if there is none. */
function distinction(element: DiffNode, all: readonly DiffNode[]): string {
  for (const [key, part] of partsOf(element)) {
    if (part.kind !== "primitive" || part.action !== "no-op" || isBlank(part)) continue;
    if (all.every((other) => other === element || !jsonEqual(primitiveOf(partsOf(other).get(key)), part.after)))
      return `[${attributeName(key)}=${shown(part.after)}]`;
  }
  return "";
}

const mostParts = 4;

/** Elements that are added or removed. Many objects are only counted. */
function wholeElements(elements: readonly DiffNode[], sign: "+" | "-"): readonly string[] {
  if (elements.length <= 2 || elements.every(({ kind }) => kind === "primitive"))
    return elements.map((element) => `${sign} ${brief(element)}`);
  return [`(${formatCount(elements.length)} ${sign === "+" ? "added" : "removed"})`];
}

/** The start of a value that is added or removed as a whole, with its name first. */
function brief(side: DiffNode, depth = 0): string {
  if (side.kind === "primitive") return shown(side.after ?? side.before);
  if (side.kind === "unknown") return "(known after apply)";
  if (isHidden(side) || side.kind === "writeOnly") return hiddenValue;
  const isSequence = side.kind === "list" || side.kind === "set";
  const isName = (part: DiffNode): number => Number(part.kind === "primitive" && primitiveOf(part) === nameOf(side));
  const parts = [...partsOf(side)].filter(([, part]) => isSequence || !isBlank(part));
  const texts = parts
    .sort(([, a], [, b]) => isName(b) - isName(a))
    .slice(0, Math.max(0, mostParts - 2 * depth))
    .map(([key, part]) => `${isSequence ? "" : `${attributeName(key)} = `}${brief(part, depth + 1)}`);
  const list = [...texts, ...(texts.length < parts.length ? ["…"] : [])].join(", ");
  return isSequence ? `[${list}]` : `{${list}}`;
}

function textLeaves(text: TextDiff, place: LeafPath): readonly ChangedLeaf[] {
  if (text.kind === "data") return leavesIn(text.data, place);
  if (text.isFormatting) return [{ ...place, change: `(${formattingNote})` }];
  return changedLines(text.lines).map(([line, change]) => ({ ...place, name: `${place.name} line ${line}`, change }));
}

/** Each change with its line in the new text. Removed lines are compared with those that take their place. */
function changedLines(lines: readonly DiffLine[]): readonly (readonly [number, string])[] {
  const changes: [number, string][] = [];
  const removed: string[] = [];
  let line = 1;
  for (const [action, text] of [...lines, ["no-op", ""] as const]) {
    if (action === "delete") removed.push(text);
    else if (action === "create") {
      const old = removed.shift();
      changes.push([line++, old === undefined ? `+ ${shown(text)}` : transition(old, text)]);
    } else {
      for (const old of removed.splice(0)) changes.push([line, `- ${shown(old)}`]);
      line++;
    }
  }
  return changes;
}

const longestValue = 40;
/** How much of the common start of two long strings is kept. */
const context = 12;

function transition(before: Json, after: Json): string {
  if (before === hiddenValue && after === hiddenValue) return hiddenValue;
  if (typeof before !== "string" || typeof after !== "string") {
    const [old, next] = [shown(before), shown(after)];
    return old === next ? `${formatJson(before)} → ${formatJson(after)}` : `${old} → ${next}`;
  }
  let common = 0;
  if (Math.max(before.length, after.length) > longestValue)
    while (common < before.length && before[common] === after[common]) common++;
  const start = Math.max(0, common - context);
  return `${shown(before, start)} → ${shown(after, start)}`;
}

/** Many providers keep numbers in strings, so those have no quotes. A long string is cut to a part from `start`. */
function shown(value: Json, start?: number): string {
  if (typeof value !== "string") return formatJson(value);
  if (value === hiddenValue || /^\d{1,15}$/.test(value)) return value;
  return escapeLine(quoted(start === undefined ? withoutMiddle(value) : partFrom(value, start)));
}

/** Names such as ARNs differ at their ends. */
function withoutMiddle(text: string): string {
  return text.length <= 2 * longestValue ? text : `${text.slice(0, longestValue)}…${text.slice(-longestValue)}`;
}

function partFrom(text: string, start: number): string {
  const end = start + longestValue;
  return `${start > 0 ? "…" : ""}${text.slice(start, end)}${end < text.length ? "…" : ""}`;
}
