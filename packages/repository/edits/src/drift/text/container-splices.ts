import type { Value } from "@landform/cty";
import { membersOf } from "../values/parts.js";
import type { Container, NewItem, Span, Syntax } from "./edit.js";
import {
  blockLines,
  elementLines,
  fillPlaceholder,
  inlineLiteral,
  keyPrefix,
  memberLines,
  withSuffix,
} from "./literal.js";
import { countLineEnds, type SourceText, type Splice } from "./source-text.js";

/**
 * All items to add to or remove from one object, list or block. They are handled together, because commas depend on the
 * neighbours.
 */
export interface ItemChanges {
  readonly container: Container;
  readonly syntax: Syntax;
  readonly removed: ReadonlySet<number>;
  readonly added: readonly AddedItem[];
}

type AddedItem = NewItem & { readonly id: string; readonly value: Value };

export function containerSplices(changes: ItemChanges, source: SourceText): readonly Splice[] {
  const { container, syntax, added } = changes;
  const { kind, items, start, end } = container;
  const hasBrackets = kind !== "file" && (syntax !== "yaml" || /[[{]/.test(source.slice(start, start + 1)));
  const isEmptied = added.length === 0 && changes.removed.size === items.length;
  if (!hasBrackets && syntax === "yaml" && isEmptied) return emptyYamlCollectionSplices(container, source);
  if (!hasBrackets) return splicesForItemPerLine(changes, source, false);
  const isOnLines = source.startsLine(end - 1) && items.every((item) => source.startsLine(item.start));
  if (isOnLines && syntax !== "yaml") return splicesForItemPerLine(changes, source, true);
  const isEmptyObject = items.length === 0 && syntax !== "yaml" && (kind === "object" || added.some(isObject));
  return kind === "block" || isEmptyObject
    ? splicesExpandingToMultiline(changes, source)
    : splicesForSingleLine(changes, source);
}

/**
 * The text replacements that write `{}` or `[]` for a YAML collection that loses all items, which would otherwise
 * become null.
 */
function emptyYamlCollectionSplices({ kind, items }: Container, source: SourceText): readonly Splice[] {
  const first = items[0];
  const last = items.at(-1);
  if (first === undefined || last === undefined) return [];
  const above = source.slice(source.lineStart(Math.max(0, source.lineStart(first.start) - 1)), first.start);
  const gapAfterKey = /^[^#]*:(\s+)$/.exec(above)?.[1] ?? "";
  const text = `${gapAfterKey === "" ? "  " : " "}${kind === "list" ? "[]" : "{}"}\n`;
  return [{ start: first.start - gapAfterKey.length, end: source.nextLine(last.end), text }];
}

function isObject({ value }: AddedItem): boolean {
  return membersOf(value) !== undefined;
}

function renderItemLines(item: AddedItem, syntax: Syntax): readonly string[] {
  if (item.code !== undefined) {
    const code = fillPlaceholder(item.code, item.value);
    return item.kind === "member" ? (keyPrefix(item.name, syntax) + code).split("\n") : ["", ...code.split("\n")];
  }
  if (item.kind === "block") return ["", ...blockLines(item.name, item.value, item.schema)];
  if (item.kind === "element") return elementLines(item.value, syntax);
  return [...(item.followsEmptyLine ? [""] : []), ...memberLines(item.name, item.value, syntax)];
}

function joinLines(lines: readonly string[], indent: string): string {
  return lines.map((line) => `${line && indent}${line}\n`).join("");
}

/** A text replacement that also records the line of each `added` item. `text` must end with those items. */
function spliceWithItems(span: Span, text: string, added: readonly AddedItem[], syntax: Syntax): Splice {
  let linesAbove = countLineEnds(text);
  const items = added.toReversed().map((item) => {
    const lines = renderItemLines(item, syntax);
    linesAbove -= countLineEnds(joinLines(lines, ""));
    return { id: item.id, linesAbove: linesAbove + lines.findIndex((line) => line !== "") };
  });
  return { ...span, text, items };
}

/** The text replacements that add and remove items in an object, list or block with one item on each line. */
function splicesForItemPerLine(changes: ItemChanges, source: SourceText, hasBrackets: boolean): readonly Splice[] {
  const { container, syntax, removed, added } = changes;
  const { kind, items, end } = container;
  const first = items[0];
  const last = items.at(-1);
  const needsCommas = hasBrackets && (kind === "list" || syntax !== "hcl");
  const hasCommas = needsCommas || (hasBrackets && first !== undefined && source.commaAfter(first) !== undefined);
  const endsWithComma = last ? source.commaAfter(last) !== undefined : syntax === "hcl";
  const sequence = [...items, undefined].flatMap((item, index): readonly (Span | AddedItem)[] => [
    ...added.filter((each) => each.index === index),
    ...(item === undefined || removed.has(index) ? [] : [item]),
  ]);
  const column = (item: Span): string => source.slice(source.lineStart(item.start), item.start).replace(/[^\t]/g, " ");
  const indentInBrackets = first ? column(first) : `${source.indentAt(end - 1)}  `;
  const indent = kind === "file" ? "" : indentInBrackets;
  const splices = sequence.flatMap((item, position): readonly Splice[] => {
    const wantsComma = hasCommas && (endsWithComma || position < sequence.length - 1);
    if ("value" in item) {
      const lines = renderItemLines(item, syntax);
      const at = insertionPoint(item, source);
      const lacksLineEnd = at > 0 && source.slice(at - 1, at) !== "\n" && item === added[0];
      const text = (lacksLineEnd ? "\n" : "") + joinLines(wantsComma ? withSuffix(lines, ",") : lines, indent);
      return [spliceWithItems({ start: at, end: at }, text, [item], syntax)];
    }
    const comma = source.commaAfter(item);
    if (!needsCommas || wantsComma === (comma !== undefined)) return [];
    return [comma ? { ...comma, text: "" } : { start: item.end, end: item.end, text: "," }];
  });
  return [...splices, ...items.flatMap((item, index) => (removed.has(index) ? spliceRemovingItem(item, source) : []))];
}

/** A new item goes right after the previous one, so that a comment above the next item stays with that item. */
function insertionPoint({ container, index }: AddedItem, source: SourceText): number {
  const previous = container.items[index - 1];
  const next = container.items[index];
  if (previous) return source.nextLine(previous.end);
  if (next) return source.lineStart(next.start);
  return container.kind === "file" ? container.end : source.lineStart(container.end - 1);
}

/** Remove an item's lines. An empty line above it goes too, if another empty line or a closing brace follows. */
function spliceRemovingItem(item: Span, source: SourceText): Splice {
  const end = source.nextLine(item.end);
  // The item does not start its line if it is the first key of a YAML map after a dash.
  if (!source.startsLine(item.start))
    return { start: item.start, end: end + source.indentAt(end + 80).length, text: "" };
  const start = source.lineStart(item.start);
  const above = source.lineStart(Math.max(0, start - 1));
  const isAlone =
    source.slice(above, start).trim() === "" && /^\s*\}?\s*$/.test(source.slice(end, source.nextLine(end + 1)));
  return { start: isAlone ? above : start, end, text: "" };
}

/** The text replacements that expand an empty object or a one-line block to several lines, to take the new items. */
function splicesExpandingToMultiline(
  { container, syntax, removed, added }: ItemChanges,
  source: SourceText,
): readonly Splice[] {
  const { kind, start, end } = container;
  const outer = source.indentAt(start);
  const hasComma = (index: number): boolean => (syntax === "hcl" ? kind === "list" : index < added.length - 1);
  const lines = added.flatMap((item, index) => withSuffix(renderItemLines(item, syntax), hasComma(index) ? "," : ""));
  const closing = `\n${joinLines(lines, `${outer}  `)}${outer}`;
  const inside = source.slice(start + 1, end - 1);
  if (removed.size > 0 || inside.trim() === "") {
    const text = added.length === 0 ? "" : closing.replace(/^\n+/, "\n");
    return [spliceWithItems({ start: start + 1, end: end - 1 }, text, added, syntax)];
  }
  const from = end - 1 - inside.trimStart().length;
  const to = start + 1 + inside.trimEnd().length;
  return [
    { start: start + 1, end: from, text: `\n${outer}  ` },
    spliceWithItems({ start: to, end: end - 1 }, closing, added, syntax),
  ];
}

/** The text replacements that add and remove items in an object or list written on one line. */
function splicesForSingleLine(
  { container, syntax, removed, added }: ItemChanges,
  source: SourceText,
): readonly Splice[] {
  const { items, start, end } = container;
  const textOf = (item: AddedItem): string =>
    (item.kind === "element" ? "" : keyPrefix(item.name, syntax)) + inlineLiteral(item.value, syntax);
  const lastKept = items.findLastIndex((_, index) => !removed.has(index));
  const anchor = items[lastKept];
  if (anchor === undefined) {
    const padding = added.length > 0 && source.slice(start, start + 1) === "{" ? " " : "";
    return [{ start: start + 1, end: end - 1, text: padding + added.map(textOf).join(", ") + padding }];
  }
  const before = items.slice(0, lastKept + 1).map(({ start: at }, index): Splice => {
    const text = added.flatMap((item) => (item.index === index ? `${textOf(item)}, ` : [])).join("");
    return { start: at, end: removed.has(index) ? (items[index + 1]?.start ?? at) : at, text };
  });
  const tail = added.flatMap((item) => (item.index > lastKept ? `, ${textOf(item)}` : [])).join("");
  const all = [...before, { start: anchor.end, end: items.at(-1)?.end ?? anchor.end, text: tail }];
  return all.filter((splice) => splice.text !== "" || splice.start < splice.end);
}
