import {
  argumentError,
  asMap,
  asString,
  type CtyFunction,
  convert,
  dynamic,
  dynamicNull,
  dynamicUnknown,
  emptyObjectValue,
  isConversionError,
  string,
  tupleValue,
  type Value,
  valuesEqual,
  withoutMarksDeep,
} from "@landform/cty";
import { KeyIndex, keyText } from "./key-index.js";
import type { ResourceSubject } from "./subjects.js";

type Search = (filter: Value) => Value;

/** `core::getresources` over the objects that exist after the run. It is unknown while one of them may or may not match. */
export function getResources(resources: Iterable<ResourceSubject> | undefined): CtyFunction {
  const searches = new Map<string, Search>();
  const searchOf = (type: string): Search =>
    searches.getOrInsertComputed(type, () => {
      const objects: Value[] = [];
      for (const each of resources ?? [])
        if (each.type === type && each.operation !== "delete") objects.push(each.attrs ?? dynamicUnknown);
      return searchIn(objects);
    });
  return {
    description: "The objects of a resource type whose attributes match a filter.",
    parameters: [{ name: "resource_type", type: string }],
    variadic: { name: "filter", type: dynamic },
    returnType: () => dynamic,
    call([type, filter = emptyObjectValue, extra]) {
      if (extra !== undefined) return argumentError(2, "there is only one filter");
      if (!hasAttributes(filter))
        return argumentError(1, "the filter must be an object, such as { name = attrs.name }");
      return resources === undefined || type === undefined ? dynamicUnknown : searchOf(asString(type))(filter);
    },
  };
}

/** Equal filters get the very same list, by which the indexes of loops are found. */
function searchIn(objects: readonly Value[]): Search {
  const results = new Map<string, Value>();
  const indexes = new Map<string, KeyIndex>();
  const indexOf = (name: string): KeyIndex =>
    indexes.getOrInsertComputed(name, () => new KeyIndex(objects.map((object) => [plainAttribute(object, name)])));
  const search = (filter: Value): Value => {
    const entries = [...asMap(filter)];
    const [name, wanted] =
      entries.find(([, value]) => value.kind === "known" && value.type === string) ?? entries[0] ?? [];
    if (name === undefined || wanted === undefined) return tupleValue(objects);
    const found = indexOf(name).select([wanted], (position) => hasAll(objects[position] ?? dynamicNull, filter));
    return found === undefined ? dynamicUnknown : tupleValue(found.flatMap((position) => objects[position] ?? []));
  };
  return (filter) => {
    const texts = [...asMap(filter)].flatMap(([name, value]) => [name, keyText(value)]);
    if (texts.includes(undefined)) return search(filter);
    return results.getOrInsertComputed(JSON.stringify(texts), () => search(filter));
  };
}

/** A map in a filter asks only for the keys that it names. */
function hasAll(object: Value, filter: Value): boolean | undefined {
  const answers = [...asMap(filter)].map(([name, wanted]) => {
    const actual = plainAttribute(object, name);
    if (hasAttributes(wanted) && hasAttributes(actual)) return hasAll(actual, wanted);
    // A filter is written with tuples and objects, where a provider has lists, sets and maps.
    const converted = wanted.kind === "known" && keyText(wanted) === undefined ? convert(wanted, actual.type) : wanted;
    return !isConversionError(converted) && valuesEqual(actual, converted);
  });
  if (answers.includes(false)) return false;
  return answers.includes(undefined) ? undefined : true;
}

function plainAttribute(object: Value, name: string): Value {
  if (object.kind === "unknown") return dynamicUnknown;
  return withoutMarksDeep((hasAttributes(object) ? asMap(object).get(name) : undefined) ?? dynamicNull).value;
}

export function hasAttributes({ kind, type }: Value): boolean {
  return kind === "known" && (type.kind === "object" || type.kind === "map");
}
