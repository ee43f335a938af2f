import { elementsOf } from "@landform/analysis";
import { asBool, asNumber, asString, formatNumber, isSecret, type Value, withoutMarks } from "@landform/cty";
import { isValidIdentifier, quoteText } from "@landform/hcl";

export const unknownText = "?";
export const secretText = "(sensitive)";

/** A value in the syntax of the language, cut off after `limit` characters. With `width`, a longer collection takes several lines. */
export function showValue(value: Value, limit: number, width = Number.POSITIVE_INFINITY): string {
  let text = "";
  for (const piece of pieces(value, width, "")) {
    text += piece;
    if (text.length > limit) return `${text.slice(0, limit).replace(/[\ud800-\udbff]$/, "")}…`;
  }
  return text;
}

/** Whether a value has any part that can be shown. */
export function isTelling(value: Value): boolean {
  if (isHidden(value) || value.kind === "unknown") return false;
  const elements = elementsOf(value) ?? [];
  return elements.length === 0 || elements.some(([, element]) => isTelling(element));
}

export function isHidden({ marks }: Value): boolean {
  return isSecret(marks) || marks.has("ephemeral");
}

function* pieces(marked: Value, width: number, indent: string): Generator<string> {
  if (isHidden(marked)) return yield isSecret(marked.marks) ? secretText : "(ephemeral)";
  const { value } = withoutMarks(marked);
  if (value.kind === "unknown" || value.type.kind === "capsule") return yield unknownText;
  const elements = elementsOf(value);
  if (elements === undefined) return yield primitive(value);
  const isKeyed = value.type.kind === "map" || value.type.kind === "object";
  if (elements.length === 0) return yield isKeyed ? "{}" : "[]";
  const breaks = Number.isFinite(width) && showValue(value, width).length + indent.length > width;
  const space = breaks ? `\n${indent}  ` : " ";
  yield isKeyed ? "{" : "[";
  for (const [index, [key, element]] of elements.entries()) {
    if (index > 0 && !(isKeyed && breaks)) yield ",";
    if (index > 0 || isKeyed || breaks) yield space;
    if (isKeyed) yield `${isValidIdentifier(asString(key)) ? asString(key) : primitive(key)} = `;
    yield* pieces(element, breaks ? width : Number.POSITIVE_INFINITY, `${indent}  `);
  }
  yield breaks ? `\n${indent}${isKeyed ? "}" : "]"}` : isKeyed ? " }" : "]";
}

function primitive(value: Value): string {
  if (value.kind === "null") return "null";
  if (value.type.kind === "string") return `"${quoteText(asString(value))}"`;
  return value.type.kind === "number" ? formatNumber(asNumber(value)) : String(asBool(value));
}
