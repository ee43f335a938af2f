import {
  asMap,
  asString,
  containsMarked,
  elementsOf,
  impliedValueFromJson,
  isMarked,
  stringValue,
  type Value,
} from "@landform/cty";
import { formatValue, isValidIdentifier } from "@landform/hcl";
import type { AttributeSchema, BlockSchema, NestedAttributeType, NestedBlockSchema } from "@landform/schema";

type Attributes = ReadonlyMap<string, AttributeSchema>;

export interface BodyStyle {
  /** What the object is. In a `config`, what is not to be written is null already. */
  readonly from: "state" | "config";
  /** A comment tells which arguments are write-only. */
  readonly marksWriteOnly: boolean;
}

/** The arguments and blocks that make `object` what it is, as far as they can be written; not in canonical style. */
export function writeBody(schema: BlockSchema, object: Value, style: BodyStyle): string {
  const blocks = Array.from(schema.blockTypes, ([name, nested]) => {
    const isWritten = style.from === "config" || nested.block.deprecated !== true;
    return isWritten ? writeBlocks(name, nested, asMap(object).get(name), style) : "";
  });
  return writeAttributes(schema.attributes, object, style) + blocks.join("");
}

function writeAttributes(attributes: Attributes, object: Value, style: BodyStyle): string {
  const members = asMap(object);
  return Array.from(attributes, ([name, schema]) => {
    const value = members.get(name);
    if (value === undefined || !isWritten(schema, value, style)) return "";
    return `${name} = ${writeAttribute(schema, value, style)}\n`;
  }).join("");
}

/** What providers alone set can't be written. */
function isWritten(
  { required, optional, computed, deprecated }: AttributeSchema,
  value: Value,
  { from }: BodyStyle,
): boolean {
  if (deprecated === true) return false;
  return from === "config" ? computed !== true || value.kind !== "null" : required === true || optional === true;
}

function writeAttribute(schema: AttributeSchema, value: Value, style: BodyStyle): string {
  const { nestedType } = schema;
  const isSensitive = schema.sensitive || (nestedType === undefined ? containsMarked(value) : isMarked(value));
  const remarks = [
    ...(isSensitive ? ["sensitive"] : []),
    ...(style.marksWriteOnly && schema.writeOnly ? ["write-only"] : []),
  ];
  const text = isSensitive
    ? emptyOf(nestedType)
    : nestedType === undefined
      ? writePlain(schema, value, style)
      : writeNested(nestedType, value, style);
  return remarks.length === 0 ? text : `${text} # ${remarks.join(" ")}`;
}

function emptyOf(nested: NestedAttributeType | undefined): string {
  if (nested === undefined) return "null";
  return nested.nesting === "list" || nested.nesting === "set" ? "[]" : "{}";
}

/** The old SDK says `""` where it means that there is no value. */
function writePlain({ optional }: AttributeSchema, value: Value, { from }: BodyStyle): string {
  if (value.kind === "null" || value.type.kind !== "string") return formatValue(value);
  const text = asString(value);
  if (text === "" && optional && from === "state") return "null";
  const json = /^\s*[[{]/.test(text) ? impliedValueFromJson(text, "takeLast") : undefined;
  return json === undefined || json.kind === "jsonError" ? formatValue(value) : `jsonencode(${formatValue(json)})`;
}

function writeNested({ nesting, attributes }: NestedAttributeType, value: Value, style: BodyStyle): string {
  if (value.kind === "null") return "null";
  const written = (element: Value) => (isMarked(element) ? "{}" : `{\n${writeAttributes(attributes, element, style)}}`);
  switch (nesting) {
    case "single":
      return written(value);
    case "list":
    case "set":
      return `[\n${Array.from(elementsOf(value), ([, element]) => `${written(element)},${remark(element)}\n`).join("")}]`;
    case "map":
      return `{\n${Array.from(asMap(value), ([key, element]) => `${keyText(key)} = ${written(element)}${remark(element)}\n`).join("")}}`;
  }
}

function remark(value: Value): string {
  return isMarked(value) ? " # sensitive" : "";
}

/** A bare `for` would start a `for` expression. */
function keyText(key: string): string {
  return isValidIdentifier(key) && key !== "for" ? key : quoted(key);
}

function quoted(text: string): string {
  return formatValue(stringValue(text));
}

function writeBlocks(
  name: string,
  { nesting, block }: NestedBlockSchema,
  value: Value | undefined,
  style: BodyStyle,
): string {
  if (value === undefined || value.kind === "null") return "";
  const written = (header: string, element: Value) =>
    isMarked(element) ? `${header} {} # sensitive\n` : `${header} {\n${writeBody(block, element, style)}}\n`;
  if (isMarked(value) || nesting === "single" || nesting === "group") return written(name, value);
  if (nesting === "map") {
    return Array.from(asMap(value), ([key, element]) => written(`${name} ${quoted(key)}`, element)).join("");
  }
  return Array.from(elementsOf(value), ([, element]) => written(name, element)).join("");
}
