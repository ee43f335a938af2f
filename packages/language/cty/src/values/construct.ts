import { invariant } from "@landform/diagnostics";
import { type CtyNumber, numberFromInt } from "../number/number.js";
import {
  bool,
  type CapsuleType,
  compareStrings,
  dynamic,
  hasDynamic,
  listOf,
  mapOf,
  number,
  type ObjectType,
  objectOfSorted,
  sortEntries,
  string,
  type Type,
  tupleOf,
  typesEqual,
} from "../types/type.js";
import { unionMarks } from "./marks.js";
import {
  containsDamage,
  containsMarks,
  containsUnknown,
  innerFlags,
  type KnownValue,
  type Marks,
  type NullValue,
  noMarks,
  noRefinement,
  type Raw,
  sizeShift,
  type UnknownValue,
  type Value,
} from "./value.js";

/** Text, normalised to NFC. It is damaged if it has a lone surrogate. */
export function stringValue(text: string): KnownValue {
  if (ascii.test(text)) return primitive(string, text);
  const value = primitive(string, text.normalize("NFC"));
  return text.isWellFormed() ? value : { ...value, inner: containsDamage };
}

const ascii = /^[\x00-\x7f]*$/;

/** NFC, the form that all strings and attribute names of the language are in. */
export function normalizeString(text: string): string {
  return ascii.test(text) ? text : text.normalize("NFC");
}

export function numberValue(value: CtyNumber): KnownValue {
  return primitive(number, value);
}

/** A machine integer: an index, a length, a count. Literals of the source are `numberValue(parseNumber(text))`. */
export function intValue(value: number): KnownValue {
  return primitive(number, numberFromInt(value));
}

export function boolValue(value: boolean): KnownValue {
  return value ? trueValue : falseValue;
}

function primitive(type: Type, raw: string | boolean | CtyNumber): KnownValue {
  return { kind: "known", type, raw, marks: noMarks, inner: 0 };
}

export const trueValue: KnownValue = primitive(bool, true);
export const falseValue: KnownValue = primitive(bool, false);

export function nullValue(type: Type): NullValue {
  return type.kind === "dynamic" ? dynamicNull : { kind: "null", type, marks: noMarks };
}

export const dynamicUnknown: UnknownValue = {
  kind: "unknown",
  type: dynamic,
  refinement: noRefinement,
  marks: noMarks,
};
export const dynamicNull: NullValue = { kind: "null", type: dynamic, marks: noMarks };

/** A known value of any type. `raw` must already satisfy the invariants of `Raw`. */
export function knownValue(type: Type, raw: Raw, marks: Marks = noMarks): KnownValue {
  return { kind: "known", type, raw, marks, inner: innerBits(raw) };
}

/** Sizes are capped so that `inner` stays a small integer. */
const largestSize = 2 ** 27;

function innerBits(raw: Raw): number {
  let bits = 0;
  let size = 0;
  // By index: an iterator allocates for each element until the loop is optimized.
  if (Array.isArray(raw)) {
    for (let index = 0; index < raw.length; index++) {
      const own = bitsOf(raw[index]);
      bits |= own;
      size += (own >> sizeShift) + 1;
    }
  } else if (raw instanceof Map) {
    raw.forEach((element, key) => {
      const own = bitsOf(element);
      bits |= key.isWellFormed() ? own : own | containsDamage;
      size += (own >> sizeShift) + 1;
    });
  }
  return (bits & innerFlags) | (Math.min(size, largestSize) << sizeShift);
}

/** What `value` contributes to its container's `inner`: flags, and its own size above them. */
function bitsOf(value: Value): number {
  const marked = value.marks !== noMarks && value.marks.size > 0 ? containsMarks : 0;
  if (value.kind === "known") return value.inner | marked;
  return value.kind === "unknown" ? marked | containsUnknown : marked;
}

/**
 * Elements must be of `elementType`. One of dynamic type, which can only be null or unknown, becomes a null or unknown
 * of `elementType`.
 */
export function listValue(elementType: Type, values: readonly Value[]): KnownValue {
  return knownValue(listOf(elementType), alignElements(elementType, values));
}

/** As `listValue`. Keys are normalised to NFC; they must differ after that. */
export function mapValue(
  elementType: Type,
  entries: ReadonlyMap<string, Value> | Readonly<Record<string, Value>>,
): KnownValue {
  const raw = sortedMap(entries, (value) => alignElement(elementType, value));
  return knownValue(mapOf(elementType), raw);
}

export function tupleValue(values: readonly Value[]): KnownValue {
  return knownValue(tupleOf(values.map((value) => value.type)), values);
}

/** Attribute names are normalised to NFC; they must differ after that. */
export function objectValue(entries: ReadonlyMap<string, Value> | Readonly<Record<string, Value>>): KnownValue {
  const raw = sortedMap(entries, (value) => value);
  return knownValue(typeOfAttributes(raw), raw);
}

/** An object of an existing type. `values` must have every attribute, in the type's order. */
export function objectOfType(type: ObjectType, values: ReadonlyMap<string, Value>): KnownValue {
  invariant(values.size === type.attributes.size, "an object has every attribute of its type");
  return knownValue(type, values);
}

/**
 * For each type with `dynamic` in it, the types of the last objects made for it, latest first. The next object mostly has
 * one of them: the configurations, plans and states of a resource take turns.
 */
const recentConcreteTypes = new WeakMap<ObjectType, readonly ObjectType[]>();
const recentTypesKept = 3;

/** As `objectOfType`, for a type that may have `dynamic` in it: the object then has the types of its values. */
export function conformingObject(type: ObjectType, values: ReadonlyMap<string, Value>): KnownValue {
  if (!hasDynamic(type)) return objectOfType(type, values);
  const recent = recentConcreteTypes.get(type) ?? [];
  for (const known of recent) if (haveTypes(values, known)) return objectOfType(known, values);
  const concrete = typeOfAttributes(values);
  recentConcreteTypes.set(type, [concrete, ...recent.slice(0, recentTypesKept - 1)]);
  return objectOfType(concrete, values);
}

function haveTypes(values: ReadonlyMap<string, Value>, { attributes }: ObjectType): boolean {
  for (const name of attributes.keys()) if (values.get(name)?.type !== attributes.get(name)) return false;
  return true;
}

function typeOfAttributes(values: ReadonlyMap<string, Value>): ObjectType {
  const attributes = new Map<string, Type>();
  values.forEach((value, name) => {
    attributes.set(name, value.type);
  });
  return objectOfSorted(attributes);
}

export function capsuleValue(type: CapsuleType, capsule: unknown): KnownValue {
  return { kind: "known", type, raw: { capsule }, marks: noMarks, inner: 0 };
}

export const emptyTupleValue: KnownValue = tupleValue([]);
export const emptyObjectValue: KnownValue = objectValue({});

function sortedMap(
  entries: ReadonlyMap<string, Value> | Readonly<Record<string, Value>>,
  each: (value: Value) => Value,
): ReadonlyMap<string, Value> {
  const result = new Map<string, Value>();
  let count = 0;
  let previous: string | undefined;
  let isSorted = true;
  for (const [key, value] of isMap(entries) ? entries : Object.entries(entries)) {
    const name = normalizeString(key);
    if (previous !== undefined && isSorted) isSorted = compareStrings(previous, name) < 0;
    previous = name;
    count++;
    result.set(name, each(value));
  }
  invariant(result.size === count, "keys differ after normalisation");
  return isSorted ? result : new Map(sortEntries([...result]));
}

function isMap(
  entries: ReadonlyMap<string, Value> | Readonly<Record<string, Value>>,
): entries is ReadonlyMap<string, Value> {
  return entries instanceof Map;
}

/** `values` as elements of `elementType` (see `listValue`); the same array where nothing changes. */
export function alignElements(elementType: Type, values: readonly Value[]): readonly Value[] {
  for (let index = 0; index < values.length; index++) {
    const value = values[index];
    if (value === undefined || value.type === elementType) continue;
    const aligned = alignElement(elementType, value);
    if (aligned !== value) return values.map((each) => alignElement(elementType, each));
  }
  return values;
}

function alignElement(elementType: Type, value: Value): Value {
  if (value.type === elementType || typesEqual(value.type, elementType)) return value;
  invariant(value.type.kind === "dynamic" && value.kind !== "known", "elements have the element type");
  return { ...value, type: elementType };
}

/** The union of the marks on the values themselves. */
export function marksOf(...values: readonly Value[]): Marks {
  let marks: Marks = noMarks;
  for (const value of values) marks = unionMarks(marks, value.marks);
  return marks;
}
