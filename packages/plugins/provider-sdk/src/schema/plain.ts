import {
  asBool,
  asList,
  asMap,
  asNumber,
  asString,
  boolValue,
  dynamicNull,
  dynamicUnknown,
  isWhollyKnown,
  numberFromBigInt,
  numberFromFloat64,
  numberToFloat64,
  numberValue,
  objectValue,
  stringValue,
  tupleValue,
  type Value,
} from "@landform/cty";
import { invariant, isRecord } from "@landform/diagnostics";
import { define } from "./collection-types.js";
import { isUnknown, unknown } from "./unknown.js";

/** The value that a user would have written for `input`: objects, tuples and primitives, to be converted by a schema. */
export function toValue(input: unknown): Value {
  if (input === null || input === undefined) return dynamicNull;
  if (isUnknown(input)) return dynamicUnknown;
  if (typeof input === "string") return stringValue(input);
  if (typeof input === "boolean") return boolValue(input);
  if (typeof input === "number") return numberValue(numberFromFloat64(input));
  if (typeof input === "bigint") return numberValue(numberFromBigInt(input));
  if (Array.isArray(input)) return tupleValue(input.map(toValue));
  invariant(isRecord(input), "a value is made of strings, numbers, booleans, arrays and objects");
  return objectValue(Object.fromEntries(Object.entries(input).map(([name, part]) => [name, toValue(part)])));
}

/** A value as plain data, with `unknown` where it is not known. Numbers become doubles, sets arrays in their order. */
export function toPlain(value: Value): unknown {
  if (value.kind === "null") return null;
  if (value.kind === "unknown") return unknown;
  switch (value.type.kind) {
    case "string":
      return asString(value);
    case "number":
      return numberToFloat64(asNumber(value));
    case "bool":
      return asBool(value);
    case "list":
    case "set":
    case "tuple":
      return asList(value).map(toPlain);
    case "map":
    case "object": {
      const plain: Record<string, unknown> = {};
      for (const [name, part] of asMap(value)) define(plain, name, toPlain(part));
      return plain;
    }
    default:
      return undefined;
  }
}

/** Whether any part of a view, as a hook receives it, is unknown. */
export function holdsUnknown(view: unknown): boolean {
  if (isUnknown(view)) return true;
  if (isDynamicValue(view)) return !isWhollyKnown(view);
  return typeof view === "object" && view !== null && Object.values(view).some(holdsUnknown);
}

/** In a view, only the results of `forHooks` have this method. */
function isDynamicValue(view: unknown): view is Value {
  return isRecord(view) && "type" in view && typeof view.toJSON === "function";
}

/** `value` for code that may take it for plain data. Its text and JSON are those of the data, and reading a member of that throws. */
export function forHooks(value: Value): Value {
  const copy = Object.defineProperties(
    { ...value },
    {
      toJSON: { value: () => (value.kind === "unknown" ? undefined : toPlain(value)) },
      toString: { value: () => String(toPlain(value)) },
    },
  );
  const isKeyed = value.kind === "known" && (value.type.kind === "map" || value.type.kind === "object");
  for (const name of isKeyed ? asMap(value).keys() : []) {
    const get = (): never => {
      throw new TypeError(`A dynamic value is not plain data. Read "${name}" of toPlain(value).`);
    };
    if (!(name in copy) && name !== "then") Object.defineProperty(copy, name, { get });
  }
  return copy;
}
