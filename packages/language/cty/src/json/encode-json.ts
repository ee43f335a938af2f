import { unreachable } from "@landform/diagnostics";
import { isConversionError } from "../convert/conversion-error.js";
import { convert } from "../convert/convert.js";
import { isInfinite } from "../number/number.js";
import { formatNumber } from "../number/number-text.js";
import { attributeStep, indexStep } from "../paths/path.js";
import { conforms } from "../types/conformance.js";
import type { Type } from "../types/type.js";
import { boolRaw, elementsRaw, entriesRaw, numberRaw, textRaw } from "../values/raw.js";
import type { KnownValue, Value } from "../values/value.js";
import { type JsonError, jsonError, jsonErrorWithin } from "./json-error.js";
import { exactJsonString, jsonString } from "./json-string.js";
import { typeToJsonText } from "./type-json.js";

/**
 * Write `value` as compact JSON of `type`: what is `dynamic` there gets its own type beside it. Unknown or marked
 * values and infinities have no JSON form. `value` is converted where it is not of `type`.
 */
export function valueToJson(value: Value, type: Type): string | JsonError {
  return encode(value, type, jsonString);
}

/** Like `valueToJson`, but `valueFromJson` reads damaged strings back as they were. The text itself is then not UTF-8. */
export function valueToExactJson(value: Value, type: Type): string | JsonError {
  return encode(value, type, exactJsonString);
}

function encode(value: Value, type: Type, quote: Output["quote"]): string | JsonError {
  const fitting = conforms(value.type, type) ? value : convert(value, type);
  if (isConversionError(fitting)) return { kind: "jsonError", path: fitting.path, message: fitting.message };
  const output = { text: "", quote };
  return write(output, fitting, type) ?? output.text;
}

interface Output {
  text: string;
  readonly quote: (text: string) => string;
}

function write(output: Output, value: Value, type: Type): JsonError | undefined {
  if (value.marks.size > 0) return jsonError("a sensitive or ephemeral value cannot be encoded");
  if (value.kind === "unknown") return jsonError("value is not known");
  if (type.kind === "dynamic" && value.type.kind !== "dynamic") return writeDynamic(output, value);
  if (value.kind === "null") {
    output.text += "null";
    return undefined;
  }
  switch (type.kind) {
    case "string":
      output.text += output.quote(textRaw(value));
      return undefined;
    case "number":
      return writeNumber(output, value);
    case "bool":
      output.text += boolRaw(value) ? "true" : "false";
      return undefined;
    case "list":
    case "set":
      return writeElements(output, value, () => type.element);
    case "tuple":
      return writeElements(output, value, (index) => type.elements[index]);
    case "map":
      return writeEntries(output, value, () => type.element);
    case "object":
      return writeEntries(output, value, (name) => type.attributes.get(name));
    case "capsule":
    case "dynamic":
      return jsonError(`cannot JSON-serialize ${type.kind === "capsule" ? type.name : type.kind}`);
    default:
      return unreachable(type);
  }
}

function writeDynamic(output: Output, value: Value): JsonError | undefined {
  if (value.type.kind === "capsule") return jsonError(`failed to serialize type: type not allowed: ${value.type.name}`);
  output.text += '{"value":';
  const error = write(output, value, value.type);
  if (error !== undefined) return { ...error, message: `failed to serialize value: ${error.message}` };
  output.text += `,"type":${typeToJsonText(value.type)}}`;
  return undefined;
}

function writeNumber(output: Output, value: KnownValue): JsonError | undefined {
  const number = numberRaw(value);
  if (isInfinite(number)) return jsonError("cannot serialize infinity as JSON");
  output.text += formatNumber(number);
  return undefined;
}

function writeElements(
  output: Output,
  value: KnownValue,
  typeAt: (index: number) => Type | undefined,
): JsonError | undefined {
  output.text += "[";
  for (const [index, element] of elementsRaw(value).entries()) {
    if (index > 0) output.text += ",";
    const error = write(output, element, typeAt(index) ?? element.type);
    if (error !== undefined) {
      return jsonErrorWithin(value.type.kind === "set" ? { kind: "index", key: element } : indexStep(index), error);
    }
  }
  output.text += "]";
  return undefined;
}

function writeEntries(
  output: Output,
  value: KnownValue,
  typeOf: (key: string) => Type | undefined,
): JsonError | undefined {
  let separator = "{";
  for (const [key, element] of entriesRaw(value)) {
    output.text += `${separator}${jsonString(key)}:`;
    separator = ",";
    const error = write(output, element, typeOf(key) ?? element.type);
    if (error !== undefined) {
      return jsonErrorWithin(value.type.kind === "object" ? attributeStep(key) : indexStep(key), error);
    }
  }
  output.text += separator === "{" ? "{}" : "}";
  return undefined;
}
