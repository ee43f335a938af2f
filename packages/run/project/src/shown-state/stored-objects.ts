import { type Value, walkValue, withoutMarksDeep } from "@landform/cty";
import { textOf } from "@landform/plan";
import { decodeObject, isObjectError, type ResourceState, type StoredObject } from "@landform/state";
import type { SchemaCatalog } from "../providers/schema-catalog.js";

/** An object's value without marks. Undefined if its schema is missing or does not fit. */
export function storedValue(
  object: StoredObject,
  { provider, resource }: ResourceState,
  schemas: SchemaCatalog,
): Value | undefined {
  const schema = schemas.schemaOf(provider.provider, resource);
  const decoded = schema && decodeObject(object, { schema });
  return decoded === undefined || isObjectError(decoded) ? undefined : withoutMarksDeep(decoded.value).value;
}

export function stringsIn(value: Value | undefined): readonly string[] {
  const strings: string[] = [];
  if (value === undefined) return strings;
  walkValue(value, (_, part) => {
    if (part.type.kind === "string") strings.push(textOf(part));
    return true;
  });
  return strings;
}

/** The current and deposed objects of all instances. */
export function objectsOf({ instances }: ResourceState): readonly StoredObject[] {
  return [...instances.values()].flatMap(({ current, deposed }) => [
    ...(current ? [current] : []),
    ...deposed.values(),
  ]);
}

export function mapObjects(resource: ResourceState, change: (object: StoredObject) => StoredObject): ResourceState {
  const instances = mapValues(resource.instances, ({ current, deposed, ...rest }) => ({
    ...rest,
    ...(current && { current: change(current) }),
    deposed: mapValues(deposed, change),
  }));
  return { ...resource, instances };
}

export function mapValues<K, V>(map: ReadonlyMap<K, V>, change: (value: V) => V): ReadonlyMap<K, V> {
  return new Map(Array.from(map, ([key, value]) => [key, change(value)]));
}
