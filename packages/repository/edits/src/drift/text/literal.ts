import type { Value } from "@landform/cty";
import { isValidIdentifier, quoteText } from "@landform/hcl";
import type { BlockSchema } from "@landform/schema";
import { blockSchemaOf } from "../values/arguments.js";
import { isEmpty, listOf, membersOf, primitiveText } from "../values/parts.js";
import { patchedValue, type Syntax } from "./edit.js";

/** Format `value` as a literal on one line. */
export function inlineLiteral(value: Value, syntax: Syntax): string {
  if (value.kind === "unknown") return "(known after apply)";
  const members = membersOf(value);
  const elements = listOf(value);
  const text = primitiveText(value);
  if (elements) return `[${elements.map((element) => inlineLiteral(element, syntax)).join(", ")}]`;
  if (!members)
    return value.type.kind === "string" && text !== undefined ? quoteString(text, syntax) : (text ?? "null");
  const items = Array.from(members, ([name, member]) => keyPrefix(name, syntax) + inlineLiteral(member, syntax));
  return items.length === 0 ? "{}" : `{ ${items.join(", ")} }`;
}

/** `code` with its placeholders replaced by `value`. */
export function fillPlaceholder(code: string, value: Value): string {
  return code.replaceAll(patchedValue, () => inlineLiteral(value, "hcl"));
}

const longestInlineTable = 40;

/** Like `fillPlaceholder`, but a long map gets a line for each entry. `indent` is that of the line where `code` starts. */
export function fillWithTable(code: string, table: Value, indent: string): string {
  if (inlineLiteral(table, "hcl").length <= longestInlineTable) return fillPlaceholder(code, table);
  const before = code.slice(0, code.indexOf(patchedValue));
  const margin = /\n([ \t]*).*$/.exec(before)?.[1] ?? indent;
  return code.replace(patchedValue, () => literalLines(table, "hcl").join(`\n${margin}`));
}

/** `value` as lines of code. A list of primitives stays on one line. */
export function literalLines(value: Value, syntax: Syntax): readonly string[] {
  const members = membersOf(value);
  const elements = listOf(value);
  if (fitsOneLine(value) || syntax === "yaml") return [inlineLiteral(value, syntax)];
  const items = members
    ? alignedMemberLines([...members], syntax)
    : (elements ?? []).map((element) => literalLines(element, syntax));
  const hasComma = (index: number): boolean => (syntax === "hcl" ? !members : index < items.length - 1);
  const inner = items.flatMap((lines, index) => (hasComma(index) ? withSuffix(lines, ",") : lines));
  return [members ? "{" : "[", ...indentLines(inner), members ? "}" : "]"];
}

export function memberLines(name: string, value: Value, syntax: Syntax, width = 0): readonly string[] {
  if (syntax === "yaml" && !fitsOneLine(value))
    return [`${keyPrefix(name, syntax).trimEnd()}`, ...indentLines(yamlBlockLines(value))];
  return withPrefix(keyPrefix(name, syntax, width), literalLines(value, syntax));
}

export function elementLines(value: Value, syntax: Syntax): readonly string[] {
  if (syntax !== "yaml") return literalLines(value, syntax);
  const [first = "", ...rest] = yamlBlockLines(value);
  return [`- ${first}`, ...indentLines(rest)];
}

export function blockLines(type: string, object: Value, schema: BlockSchema): readonly string[] {
  const members = [...(membersOf(object) ?? [])];
  const own = members.filter(([name]) => blockSchemaOf(schema, name) === undefined);
  const nested = members.flatMap(([name, value]) => {
    const inner = blockSchemaOf(schema, name);
    return inner ? (listOf(value) ?? [value]).flatMap((each) => ["", ...blockLines(name, each, inner)]) : [];
  });
  const lines = [...alignedMemberLines(own, "hcl").flat(), ...nested.slice(own.length === 0 ? 1 : 0)];
  return lines.length === 0 ? [`${type} {}`] : [`${type} {`, ...indentLines(lines), "}"];
}

export function keyPrefix(name: string, syntax: Syntax, width = 0): string {
  return syntax === "hcl" ? `${hclKey(name).padEnd(width)} = ` : `${quoteString(name, syntax)}: `;
}

function hclKey(name: string): string {
  // A bare `for` would begin a `for` expression.
  return isValidIdentifier(name) && name !== "for" ? name : quoteString(name, "hcl");
}

/** Escape `${` and `%{`, so that the text is literal inside a template. */
export function escapeTemplate(text: string): string {
  return text.replace(/[$%](?=\{)/g, "$&$&");
}

export function withSuffix(lines: readonly string[], suffix: string): readonly string[] {
  return lines.with(-1, `${lines.at(-1)}${suffix}`);
}

function withPrefix(prefix: string, lines: readonly string[]): readonly string[] {
  return lines.with(0, `${prefix}${lines[0]}`);
}

function indentLines(lines: readonly string[]): readonly string[] {
  return lines.map((line) => line && `  ${line}`);
}

function fitsOneLine(value: Value): boolean {
  return isEmpty(value) || (listOf(value) ?? [value]).every((each) => !membersOf(each) && !listOf(each));
}

function alignedMemberLines(members: readonly (readonly [string, Value])[], syntax: Syntax): (readonly string[])[] {
  const width = Math.max(0, ...members.map(([name, value]) => (fitsOneLine(value) ? hclKey(name).length : 0)));
  return members.map(([name, value]) => memberLines(name, value, syntax, fitsOneLine(value) ? width : 0));
}

/** The lines of `value` in YAML's block style. */
function yamlBlockLines(value: Value): readonly string[] {
  if (fitsOneLine(value)) return [inlineLiteral(value, "yaml")];
  const members = membersOf(value);
  return members
    ? [...members].flatMap(([name, member]) => memberLines(name, member, "yaml"))
    : (listOf(value) ?? []).flatMap((element) => elementLines(element, "yaml"));
}

const yamlWords = /^[A-Za-z][\w./@-]*(?: [\w./@-]+)*$/;
const yamlKeyword = /^(?:y|n|yes|no|on|off|true|false|null)$/i;

function quoteString(text: string, syntax: Syntax): string {
  if (syntax === "hcl") return `"${quoteText(text)}"`;
  if (syntax === "yaml" && yamlWords.test(text) && !yamlKeyword.test(text)) return text;
  return JSON.stringify(syntax === "jsonTemplate" ? escapeTemplate(text) : text);
}
