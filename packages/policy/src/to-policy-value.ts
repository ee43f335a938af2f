import { asBool, asList, asMap, asNumber, asString, formatNumber, type Value } from "@landform/cty";
import { type PolicyObject, type PolicyValue, unknown } from "./policy-value.js";

/** A frozen copy, so that no policy can change what the next one sees. */
export function toPolicyValue(value: Value): PolicyValue {
  if (value.kind === "null") return null;
  if (value.kind === "unknown") return unknown;
  switch (value.type.kind) {
    case "string":
      return asString(value);
    case "bool":
      return asBool(value);
    case "number": {
      const text = formatNumber(asNumber(value));
      return /^-?\d+$/.test(text) && !Number.isSafeInteger(Number(text)) ? BigInt(text) : Number(text);
    }
    case "list":
    case "set":
    case "tuple":
      return Object.freeze(asList(value).map(toPolicyValue));
    case "map":
    case "object":
      return toPolicyObject(asMap(value));
    default:
      return null;
  }
}

export function toPolicyObject(members: ReadonlyMap<string, Value>): PolicyObject {
  return Object.freeze(Object.fromEntries(Array.from(members, ([name, member]) => [name, toPolicyValue(member)])));
}
