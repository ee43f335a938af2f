import type { InstanceKey } from "@landform/addrs";
import type { ResourceConfig } from "@landform/config";
import {
  asList,
  asMap,
  asNumber,
  asString,
  convert,
  dynamicNull,
  dynamicUnknown,
  hasMark,
  intValue,
  isConversionError,
  number,
  objectValue,
  stringValue,
  toSafeInteger,
  tupleValue,
  type Value,
  withMarks,
  withoutMarks,
  withoutMarksDeep,
} from "@landform/cty";

/** The names that a block or a loop gives to the expressions in it, such as `each` and `count`. */
export type Names = ReadonlyMap<string, Value>;

export const noNames: Names = new Map();

/** One instance of a resource or a module call. */
export interface Instance {
  /** Its key, or its index as text. Absent without a known `count` or `for_each`. */
  readonly key?: string;
  readonly names: Names;
}

/** More instances or elements than this are treated like an unknown number of them. */
export const mostInstances = 1000;

/** Undefined unless `count` is a known number. */
export function countedInstances(count: Value): readonly Instance[] | undefined {
  const converted = convert(withoutMarksDeep(count).value, number);
  const length =
    isConversionError(converted) || converted.kind !== "known" ? undefined : toSafeInteger(asNumber(converted));
  if (length === undefined || length > mostInstances) return undefined;
  return Array.from({ length }, (_, index) => ({ key: String(index), names: namesOfKey(index) }));
}

/** Undefined unless `forEach` is a known map or set whose keys may be shown. */
export function keyedInstances(forEach: Value): readonly Instance[] | undefined {
  if (forEach.type.kind === "list" || forEach.type.kind === "tuple") return undefined;
  if (hasMark(forEach, "sensitive") || hasMark(forEach, "ephemeral")) return undefined;
  return elementsOf(forEach)?.map(([key, value]) => ({
    ...(key.kind === "known" && key.type.kind === "string" && { key: asString(withoutMarks(key).value) }),
    names: new Map([["each", objectValue({ key, value })]]),
  }));
}

/** What its key alone says about an instance. In a set, `each.value` is the key too. */
export function namesOfKey(key: InstanceKey, forEach?: Value): Names {
  if (key === undefined) return noNames;
  if (typeof key === "number") return new Map([["count", objectValue({ index: intValue(key) })]]);
  const value = forEach?.type.kind === "set" ? stringValue(key) : dynamicUnknown;
  return new Map([["each", objectValue({ key: stringValue(key), value })]]);
}

/** The key of an `Instance` as an address has it. */
export function instanceKeyFor({ count }: Pick<ResourceConfig, "count">, key: string | undefined): InstanceKey {
  return count && key !== undefined ? Number(key) : key;
}

/** The keys and elements that a `for` expression would visit, with its marks. Undefined unless it is a known collection. */
export function elementsOf(collection: Value): readonly (readonly [key: Value, element: Value])[] | undefined {
  const { value, marks } = withoutMarks(collection);
  const { kind } = value.type;
  const marked = (key: Value, element: Value) => [withMarks(key, marks), withMarks(element, marks)] as const;
  if (value.kind !== "known") return undefined;
  if (kind === "map" || kind === "object")
    return Array.from(asMap(value), ([key, element]) => marked(stringValue(key), element));
  if (kind !== "list" && kind !== "tuple" && kind !== "set") return undefined;
  return asList(value).map((element, index) => marked(kind === "set" ? element : intValue(index), element));
}

/** What a reference to a whole block gives: its one instance, or a collection of them. Undefined if a key is unknown. */
export function collectInstances<T extends Instance>(
  { count, forEach }: Pick<ResourceConfig, "count" | "forEach">,
  instances: readonly T[],
  valueFor: (instance: T) => Value,
): Value | undefined {
  // A single instance is missing only if `enabled` is false.
  if (!count && !forEach) return instances[0] ? valueFor(instances[0]) : dynamicNull;
  const keyed = new Map<string, Value>();
  for (const instance of instances) {
    if (instance.key === undefined) return undefined;
    keyed.set(instance.key, valueFor(instance));
  }
  return count ? tupleValue([...keyed.values()]) : objectValue(keyed);
}
