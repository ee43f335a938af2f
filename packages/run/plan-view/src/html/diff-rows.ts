import { escapeControls, plain, quoted, unreachable } from "@landform/diagnostics";
import { type Json, jsonEqual } from "@landform/json-output";
import { diffLines, foldLines } from "../diff/diff-lines.js";
import { copyNote, type DiffNode, formattingNote, type TextDiff } from "../diff/diff-node.js";
import { diffJson } from "../diff/diff-value.js";
import { parseJsonText } from "../render/json-text.js";
import { attributeName, quotedKey, type RenderContext } from "../render/layout.js";
import { renderNode } from "../render/render-node.js";
import type { ReviewItem } from "../review/review-items.js";
import { nameOf } from "../smallest/sides.js";
import type { DiffRow, RowValue } from "./page-data.js";

interface RowContext {
  readonly path: string;
  /** Whether something around this place forces a replacement. */
  readonly forces: boolean;
  readonly isInSet?: boolean;
}

/** An item's diff tree as the rows of a table. It never descends into a sensitive value. */
export function diffRows(item: ReviewItem): readonly DiffRow[] {
  const root = item.shortDiff();
  if (root.kind !== "block") return rowsOf(root, { path: "value", forces: false });
  // The tree has no such flag for attributes of dynamic type, because the text has none there.
  const forcing = new Set(item.change?.change.replace_paths?.flatMap((path) => (path.length === 1 ? path : [])));
  const writtenFirst = partsOf(root).toSorted(([, a], [, b]) => Number(isDerived(a)) - Number(isDerived(b)));
  return writtenFirst.flatMap(([step, node, isInSet = false]) => {
    const path = step.slice(1);
    return rowsOf(node, { path, forces: forcing.has(path), isInSet });
  });
}

function isDerived({ kind, isComputed, copyOf }: DiffNode): boolean {
  return copyOf !== undefined || (kind === "unknown" && isComputed === true);
}

function copyRows(node: DiffNode, argument: string, outer: RowContext): readonly DiffRow[] {
  const own = partsOf(node).length === 0 ? [] : valueRows(node, outer).filter(({ action }) => action !== "no-op");
  return [
    ...own,
    { path: outer.path, forces: outer.forces, action: node.action, lines: [["folded", copyNote(argument)]] },
  ];
}

function rowsOf(node: DiffNode, outer: RowContext): readonly DiffRow[] {
  if (node.copyOf !== undefined) return copyRows(node, node.copyOf, outer);
  const rows = valueRows(node, outer);
  if (node.movedFrom === undefined) return rows;
  const onlyMoves = node.kind === "primitive" && jsonEqual(node.before, node.after);
  const value: Lines = onlyMoves ? [["no-op", primitiveValue(node, node.after).text]] : [];
  const lines: Lines = [...value, ["folded", `(moved from index ${node.movedFrom})`]];
  return [{ path: outer.path, forces: outer.forces, action: "update", lines }, ...(onlyMoves ? [] : rows)];
}

function valueRows(node: DiffNode, outer: RowContext): readonly DiffRow[] {
  const place = { path: outer.path, forces: node.action !== "no-op" && (outer.forces || node.forcesReplacement) };
  const row = (before: RowValue | undefined, after: RowValue): readonly DiffRow[] => [
    {
      ...place,
      action: node.action,
      ...(node.action !== "create" && before !== undefined && { before }),
      ...(node.action !== "delete" && { after }),
    },
  ];
  switch (node.kind) {
    case "primitive":
      if (node.text) return textRows(node.text, place);
      return structuredRows(node, place) ?? row(primitiveValue(node, node.before), primitiveValue(node, node.after));
    case "unknown":
      return row(node.before ? wholeValue(node.before) : node.isComputed ? hidden("(computed)") : undefined, unknown);
    case "sensitive":
    case "sensitiveBlock": {
      const becomes = node.isSensitive ? "(sensitive value)" : "(no longer sensitive)";
      return row(hidden(node.wasSensitive ? "(sensitive value)" : "(becomes sensitive)"), hidden(becomes));
    }
    case "writeOnly":
      return row(hidden("(write-only)"), hidden("(write-only)"));
    case "typeChange":
      return row(wholeValue(node.before), wholeValue(node.after));
    case "list":
    case "set":
    case "map":
    case "object":
    case "block": {
      // The elements of a set have no identity, so their attributes mean little apart from each other.
      if (outer.isInSet === true && node.action !== "update") {
        place.forces ||= node.action !== "no-op" && forcesInside(node);
        return row(wholeValue(node), wholeValue(node));
      }
      const parts = partsOf(node);
      const empty = known(node.kind === "list" || node.kind === "set" ? "[]" : "{}");
      if (parts.length === 0) return row(empty, empty);
      return parts.flatMap(([step, part, isInSet = false]) =>
        rowsOf(part, { ...place, path: `${place.path}${step}`, isInSet }),
      );
    }
    default:
      return unreachable(node);
  }
}

function forcesInside(node: DiffNode): boolean {
  return node.forcesReplacement || partsOf(node).some(([, part]) => forcesInside(part));
}

type Part = readonly [step: string, node: DiffNode, isInSet?: boolean];

function partsOf(node: DiffNode): readonly Part[] {
  switch (node.kind) {
    case "list":
    case "set":
      return numbered("", node.elements, node.kind === "set");
    case "map":
      return Array.from(node.elements, ([key, element]) => [`[${quotedKey(key)}]`, element]);
    case "object":
      return named(node.attributes);
    case "block": {
      const blocks = [...node.blocks].flatMap(([name, group]): readonly Part[] =>
        group.some(({ key }) => key !== undefined)
          ? group.map(({ key = "", diff }) => [`.${name}[${quotedKey(key)}]`, diff])
          : numbered(
              `.${name}`,
              group.map(({ diff }) => diff),
              group.some(({ isInSet }) => isInSet),
            ),
      );
      return [...named(node.attributes), ...blocks];
    }
    default:
      return [];
  }
}

function named(attributes: ReadonlyMap<string, DiffNode>): readonly Part[] {
  return Array.from(attributes, ([name, node]) => [`.${attributeName(name)}`, node]);
}

/** An updated element has its name, if there are several. A deleted one has its old index, and any other its new one. */
function numbered(prefix: string, elements: readonly DiffNode[], isSet: boolean): readonly Part[] {
  let [before, after] = [-1, -1];
  return elements.map((element) => {
    if (element.action !== "create") before++;
    if (element.action !== "delete") after++;
    const name = element.action === "update" && elements.length > 1 ? nameOf(element) : undefined;
    const index = element.action === "delete" ? before : after;
    return [
      `${prefix}[${name === undefined || element.movedFrom !== undefined ? index : quotedKey(name)}]`,
      element,
      isSet,
    ];
  });
}

type Primitive = Extract<DiffNode, { readonly kind: "primitive" }>;

/** The rows of a string that holds JSON or several lines. */
function structuredRows(node: Primitive, place: RowContext): readonly DiffRow[] | undefined {
  const [before, after] = [node.before, node.after].map((side) => (typeof side === "string" ? side : undefined));
  const [old, next] = [before, after].map((text) => (text && /^[[{]/.test(text) ? parseJsonText(text) : undefined));
  const isJson =
    (old === undefined) === (node.action === "create") && (next === undefined) === (node.action === "delete");
  if (isJson && !(node.action === "update" && jsonEqual(old, next))) {
    const flags = { unknown: false, beforeSensitive: false, afterSensitive: false, replacePaths: [] };
    const options = { sequences: node.sequences, writeOnlyFollow: "object", blanks: "asText" } as const;
    return rowsOf(diffJson({ before: old, after: next, ...flags }, options), { ...place, path: `${place.path}(JSON)` });
  }
  if (before?.includes("\n") !== true && after?.includes("\n") !== true) return undefined;
  return [
    { ...place, action: node.action, lines: escaped(diffLines(before?.split("\n") ?? [], after?.split("\n") ?? [])) },
  ];
}

function textRows(text: TextDiff, outer: RowContext): readonly DiffRow[] {
  const place = { ...outer, path: outer.path + text.encodings.map((encoding) => `(${encoding})`).join("") };
  if (text.kind === "data")
    return rowsOf(text.data, place).filter(({ action }) => action !== "no-op" || !text.encodings.includes("base64"));
  const note: Lines = text.isFormatting ? [["folded", `(${formattingNote})`]] : [];
  return [{ ...place, action: "update", lines: [...note, ...escaped(foldLines(text))] }];
}

type Lines = NonNullable<DiffRow["lines"]>;

function escaped(lines: Lines): Lines {
  return lines.map(([action, text]) => [action, escapeControls(text)]);
}

const known = (text: string): RowValue => ({ kind: "known", text });
const hidden = (text: string): RowValue => ({ kind: "hidden", text });
const unknown: RowValue = { kind: "unknown", text: "(known after apply)" };

function primitiveValue(node: Primitive, value: Json): RowValue {
  if (typeof value === "string") return known(quoted(value));
  return wholeValue({ ...node, action: "no-op", isString: false, before: value });
}

const valueContext: RenderContext = {
  style: plain,
  depth: 0,
  plain: true,
  showUnchanged: true,
  quietNull: true,
  quietReplace: true,
  showSensitive: false,
};

/** A node that has only one side, as `show` prints a value of the state. */
function wholeValue(node: DiffNode): RowValue {
  if (node.kind === "unknown") return unknown;
  const isHidden = node.kind === "sensitive" || node.kind === "sensitiveBlock" || node.kind === "writeOnly";
  return { kind: isHidden ? "hidden" : "known", text: renderNode(node, valueContext) };
}
