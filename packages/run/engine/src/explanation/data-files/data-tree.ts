// One form for the content of a data file and for the value of an attribute, so that each can be found in the other.
import { jsonDocument, yamlDocument } from "@landform/analysis/documents";
import { asList, asMap, type Value } from "@landform/cty";
import { memoize } from "@landform/diagnostics";
import type { Expression } from "@landform/hcl";
import { parseCsv } from "@landform/lang";
import { leavesOf } from "@landform/plan";

export interface DataTree {
  /** `lines` is a text that holds no data. */
  readonly kind: "scalar" | "map" | "list" | "set" | "lines";
  /** Of a scalar, and of a collection that a text encodes. */
  readonly text?: string;
  /** By key or index. */
  readonly parts: ReadonlyMap<string, DataTree>;
  /** In the file, from 1. */
  readonly line: number;
}

/** In characters. A longer text is compared by lines. */
const longestParsed = 1_000_000;

/** The data in a JSON or YAML text, or else its lines. */
export function treeOfText(text: string): DataTree {
  const bytes = new TextEncoder().encode(text.replace(/\r\n?/g, "\n"));
  const document =
    text.length > longestParsed ? undefined : (jsonDocument(bytes, "", false) ?? yamlDocument(bytes, ""));
  const tree = document && treeOfExpression(document);
  // Aliases of aliases can multiply a small text.
  return tree && tree.kind !== "scalar" && sizeOf(tree).nodes <= 2 * text.length
    ? { ...tree, text }
    : treeOfLines(text);
}

export function treeOfLines(text: string): DataTree {
  const lines = text.split("\n").map((line, at) => scalar(line, at + 1));
  return { kind: "lines", text, line: 1, parts: byIndex(lines) };
}

export function treeOfCsv(text: string): DataTree {
  const [header, ...records] = [...parseCsv(text)].filter((record) => record.kind === "csvRecord");
  const rows = records.map(({ line, fields }): DataTree => {
    const parts = new Map(fields.map((field, at) => [header?.fields[at] ?? "", scalar(field, line)]));
    return { kind: "map", line, parts };
  });
  return { kind: "list", line: 1, parts: byIndex(rows) };
}

/** Null, unknown and marked parts are empty. */
export function treeOfValue(value: Value | undefined, line = 0): DataTree {
  if (value?.kind !== "known" || value.marks.size > 0) return { kind: "scalar", line, parts: new Map() };
  const { kind } = value.type;
  if (kind === "map" || kind === "object")
    return { kind: "map", line, parts: new Map(Array.from(asMap(value), ([key, part]) => [key, treeOfValue(part)])) };
  if (kind === "list" || kind === "tuple" || kind === "set")
    return {
      kind: kind === "set" ? kind : "list",
      line,
      parts: byIndex(asList(value).map((part) => treeOfValue(part))),
    };
  const [leaf] = leavesOf(value).known.values();
  return scalar(leaf?.text ?? "", line);
}

/** The document or script that `text` is, or holds in base64. Undefined for a mere line. */
export function documentIn(text: string): string | undefined {
  const isDocument = (each: string): boolean => /^[[{]|\n/.test(each);
  if (isDocument(text)) return text;
  if (text.length % 4 !== 0 || !/^[A-Za-z\d+/]{8,}={0,2}$/.test(text)) return undefined;
  const decoded = new TextDecoder().decode(Uint8Array.from(atob(text), (character) => character.charCodeAt(0)));
  return isDocument(decoded) && !decoded.includes("\ufffd") ? decoded : undefined;
}

const treeOfExpression = memoize((expression: Expression): DataTree => {
  const { line } = expression.range.start;
  switch (expression.kind) {
    case "parentheses":
      return treeOfExpression(expression.inner);
    case "tuple":
      return { kind: "list", line, parts: byIndex(expression.elements.map(treeOfExpression)) };
    case "object": {
      const entries = expression.items.flatMap(({ key, value }): readonly (readonly [string, DataTree])[] => {
        const part = treeOfExpression(value);
        if (key.literalName === "<<" && part.kind === "map") return [...part.parts];
        return [[key.literalName ?? "", part.kind === "scalar" ? part : { ...part, line: key.range.start.line }]];
      });
      return { kind: "map", line, parts: new Map(entries) };
    }
    default:
      return treeOfValue(expression.kind === "literal" ? expression.value : undefined, line);
  }
});

const sizeOf = memoize(({ parts }: DataTree): { readonly nodes: number } => ({
  nodes: [...parts.values()].reduce((sum, part) => sum + sizeOf(part).nodes, 1),
}));

function scalar(text: string, line: number): DataTree {
  return { kind: "scalar", text, line, parts: new Map() };
}

function byIndex(parts: readonly DataTree[]): DataTree["parts"] {
  return new Map(parts.map((part, index) => [String(index), part]));
}
