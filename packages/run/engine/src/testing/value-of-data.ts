import { dynamicNull, objectValue, stringValue, tupleValue, type Value } from "@landform/cty";

type Data = string | null | Value | readonly Data[] | { readonly [name: string]: Data };

/** Strings, arrays and objects as a value. A value among them, such as an unknown one, stays as it is. */
export function valueOfData(data: Data): Value {
  if (data === null) return dynamicNull;
  if (typeof data === "string") return stringValue(data);
  if (isValue(data)) return data;
  if (Array.isArray(data)) return tupleValue(data.map(valueOfData));
  return objectValue(new Map(Object.entries(data).map(([name, member]) => [name, valueOfData(member)])));
}

function isValue(data: object): data is Value {
  return "marks" in data;
}
