// Parses JSON and YAML into HCL expressions with source ranges, for `drift`.
// It is an entry of its own, so that the rest of the package needs no YAML library.

import { boolValue, dynamicNull, numberValue, parseNumber, stringValue, type Value } from "@landform/cty";
import { hasErrors, type SourcePosition, type SourceRange } from "@landform/diagnostics";
import { type Expression, parseJsonExpression } from "@landform/hcl";
import { isAlias, isMap, isNode, isScalar, isSeq, LineCounter, parseDocument } from "yaml";
import { jsonToExpression, objectItem } from "./json-expression.js";

/** Parse JSON that starts at `start` in its file. Undefined after syntax errors. */
export function jsonDocument(text: Uint8Array, filename: string, hasTemplates: boolean, start?: SourcePosition) {
  const { value, diagnostics } = parseJsonExpression(text, filename, start);
  return value.kind === "json" && !hasErrors(diagnostics) ? jsonToExpression(value.json, hasTemplates) : undefined;
}

/**
 * Parse YAML. An alias becomes the expression of its anchor, so an edit goes to the anchor. Undefined after syntax
 * errors.
 */
export function yamlDocument(source: Uint8Array, filename: string): Expression | undefined {
  const text = new TextDecoder("utf-8", { ignoreBOM: true }).decode(source);
  const lineCounter = new LineCounter();
  const document = parseDocument(text, { lineCounter, schema: "failsafe", uniqueKeys: false });
  if (document.errors.length > 0) return undefined;
  const byteOffset = byteOffsetsIn(text);
  const position = (offset: number): SourcePosition => {
    const { line, col: column } = lineCounter.linePos(offset);
    return { line, column, byte: byteOffset(offset) };
  };
  const rangeOf = (node: unknown): SourceRange => {
    const [start = 0, end = 0] = (isNode(node) && node.range) || [];
    return { filename, start: position(start), end: position(end) };
  };
  // The library's `Alias.resolve` would walk the whole document for each alias.
  const anchors = new Map<string, Expression>();
  const convert = (node: unknown): Expression => {
    const expression = nodeOf(node, rangeOf(node));
    if (isNode(node) && node.anchor) anchors.set(node.anchor, expression);
    return expression;
  };
  const nodeOf = (node: unknown, range: SourceRange): Expression => {
    if (isAlias(node)) return { kind: "parentheses", range, inner: anchors.get(node.source) ?? convert(undefined) };
    if (isSeq(node)) return { kind: "tuple", range, openRange: range, elements: node.items.map(convert) };
    if (!isMap(node)) return { kind: "literal", range, value: scalarValue(node) };
    const items = node.items.map(({ key, value }) => objectItem(String(key), rangeOf(key), convert(value)));
    return { kind: "object", range, openRange: range, items };
  };
  return convert(document.contents);
}

/** Returns a function from an index in `text` to its offset in UTF-8. */
function byteOffsetsIn(text: string): (index: number) => number {
  const offsets = new Uint32Array(text.length + 1);
  let index = 0;
  let byte = 0;
  for (const character of text) {
    index += character.length;
    byte += character < "\x80" ? 1 : new TextEncoder().encode(character).length;
    offsets[index] = byte;
  }
  return (at) => offsets[at] ?? byte;
}

/** A scalar's value, as `yamldecode` reads the common forms. It need not be exact, because callers check it against a plan. */
function scalarValue(node: unknown): Value {
  const text = isScalar(node) ? String(node.value ?? "") : "";
  if (isScalar(node) && node.type !== "PLAIN") return stringValue(text);
  if (/^(?:|~|null)$/i.test(text)) return dynamicNull;
  if (/^(?:y|n|yes|no|on|off|true|false)$/i.test(text)) return boolValue(/^(?:y|yes|on|true)$/i.test(text));
  const number = /^-?\d+(?:\.\d+)?$/.test(text) ? parseNumber(text) : undefined;
  return number === undefined ? stringValue(text) : numberValue(number);
}
