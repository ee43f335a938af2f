import { numberValue, parseNumber } from "@landform/cty";
import { hasErrors, memoize } from "@landform/diagnostics";
import { type JsonNode, parseJsonExpression } from "@landform/hcl";
import { parseCsv, parseYamlCached, type YamlNode } from "@landform/lang";
import { byIndex, type DataTree, scalar, sizeOf, treeOfLines, treeOfValue } from "./data-tree.js";

/** Parsed files by their text. */
export type TreeCache = Map<string, DataTree>;

/** In characters. A longer text is compared by lines. */
const longestParsed = 1_000_000;

/** The data in a JSON or YAML text, or else its lines. */
export function treeOfText(text: string): DataTree {
  const source = text.replace(/^\ufeff/, "").replace(/\r\n?/g, "\n");
  const tree = text.length > longestParsed ? undefined : (treeOfJson(source) ?? treeOfYaml(source));
  // Aliases of aliases can multiply a small text.
  return tree && tree.kind !== "scalar" && sizeOf(tree) <= 2 * text.length ? { ...tree, text } : treeOfLines(text);
}

export function treeOfCsv(text: string): DataTree {
  const [header, ...records] = [...parseCsv(text)].filter((record) => record.kind === "csvRecord");
  const rows = records.map(({ line, fields }): DataTree => {
    const parts = new Map(fields.map((field, at) => [header?.fields[at] ?? "", scalar(field, line)]));
    return { kind: "map", line, headerLine: header?.line, parts };
  });
  return { kind: "list", line: 1, parts: byIndex(rows) };
}

function treeOfJson(source: string): DataTree | undefined {
  if (!/^\s*[[{]/.test(source)) return undefined;
  const { value, diagnostics } = parseJsonExpression(new TextEncoder().encode(source), "");
  return value.kind === "json" && !hasErrors(diagnostics) ? treeOfJsonNode(value.json) : undefined;
}

function treeOfJsonNode(node: JsonNode): DataTree {
  const { line } = node.range.start;
  switch (node.kind) {
    case "array":
      return { kind: "list", line, parts: byIndex(node.elements.map(treeOfJsonNode)) };
    case "object":
      return {
        kind: "map",
        line,
        parts: new Map(node.members.map(({ name, value }) => [name, treeOfJsonNode(value)])),
      };
    case "number":
      return scalar(numberText(node.text), line);
    case "string":
    case "bool":
      return scalar(String(node.value).normalize(), line);
    default:
      return scalar(undefined, line);
  }
}

function treeOfYaml(source: string): DataTree | undefined {
  const root = parseYamlCached(source);
  if (root.kind === "yamlProblem") return undefined;
  const lineAt = lineCounter(source);
  const anchors = new Map<string, DataTree>();
  const convert = (node: YamlNode, keyLine?: number): DataTree => {
    const tree = convertContent(node, keyLine ?? lineAt(node.offset));
    if (node.anchor !== "") anchors.set(node.anchor, tree);
    return tree;
  };
  const convertContent = (node: YamlNode, line: number): DataTree => {
    switch (node.kind) {
      case "alias": {
        const target = anchors.get(node.name) ?? scalar(undefined, line);
        return target.kind === "scalar" ? aliased(target) : { ...aliased(target), line };
      }
      case "scalar": {
        const text = node.style === "plain" ? plainText(node.text) : node.text;
        return scalar(text?.normalize(), text === undefined ? line : lineAt(node.offset));
      }
      case "sequence":
        return { kind: "list", line, parts: byIndex(node.items.map((item) => convert(item))) };
      case "mapping": {
        const parts = new Map<string, DataTree>();
        for (const [key, value] of node.pairs) {
          const name = key.kind === "scalar" ? key.text : "";
          const part = convert(value, lineAt(key.offset));
          if (name === "<<") mergeInto(parts, part);
          else parts.set(name, part);
        }
        return { kind: "map", line, parts };
      }
    }
  };
  return convert(root);
}

function mergeInto(parts: Map<string, DataTree>, merged: DataTree): void {
  merged.parts.forEach((part, key) => {
    if (merged.kind === "map") parts.set(key, part);
    else if (part.kind === "map") mergeInto(parts, part);
  });
}

const aliased = memoize((tree: DataTree): DataTree => {
  if (tree.isAliased) return tree;
  return { ...tree, isAliased: true, parts: new Map(Array.from(tree.parts, ([key, part]) => [key, aliased(part)])) };
});

/** Returns a function from an offset to its line. The offsets must be asked for in ascending order. */
function lineCounter(source: string): (offset: number) => number {
  let line = 1;
  let end = source.indexOf("\n");
  return (offset) => {
    for (; end !== -1 && end < offset; end = source.indexOf("\n", end + 1)) line++;
    return line;
  };
}

/** The common forms of an unquoted scalar, as `yamldecode` reads them. Undefined for null. */
function plainText(text: string): string | undefined {
  if (/^(?:|~|null)$/i.test(text)) return undefined;
  if (/^(?:y|yes|on|true)$/i.test(text)) return "true";
  if (/^(?:n|no|off|false)$/i.test(text)) return "false";
  return /^-?\d+(?:\.\d+)?$/.test(text) ? numberText(text) : text;
}

function numberText(text: string): string {
  const isCanonical = /^[1-9]\d{0,14}$/.test(text);
  const number = isCanonical ? undefined : parseNumber(text);
  return number === undefined ? text : (treeOfValue(numberValue(number)).text ?? text);
}
