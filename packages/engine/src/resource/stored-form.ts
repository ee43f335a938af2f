import type { Type } from "@landform/cty";
import type { DiagnosticSink } from "@landform/diagnostics";
import { type DecodedObject, encodeObject, type StoredObject } from "@landform/state";
import { errorAt } from "../diagnostics.js";
import type { ResourceInstance } from "./resource-block.js";

/** The object as the state keeps it; `undefined`, which is reported, when it can't be kept. */
export function storedForm(
  { block, name }: ResourceInstance,
  object: DecodedObject,
  diags: DiagnosticSink,
): StoredObject | undefined {
  const encoded = encodeObject(object, block);
  if (!("kind" in encoded)) return rememberType(encoded, block.type);
  diags.add(errorAt(undefined, `failed to encode ${name} in state: ${encoded.message}`, ""));
  return undefined;
}

/** The stored form of `object`, whose value and identity `stored` already holds. */
export function withMetadataOf({ block }: ResourceInstance, object: DecodedObject, stored: StoredObject): StoredObject {
  const { private: data, dependencies, createBeforeDestroy, skipDestroy = false } = object;
  const isSame =
    data === stored.private &&
    createBeforeDestroy === stored.createBeforeDestroy &&
    skipDestroy === (stored.skipDestroy ?? false) &&
    dependencies.length === stored.dependencies.length &&
    dependencies.every((address, index) => address === stored.dependencies[index]);
  if (isSame) return stored;
  const { skipDestroy: _, ...rest } = stored;
  return rememberType(
    { ...rest, private: data, dependencies, createBeforeDestroy, ...(skipDestroy && { skipDestroy }) },
    block.type,
  );
}

const encodedTypes = new WeakMap<StoredObject, Type>();

/** Whether this process encoded `stored` for `type`, so that it cannot have other attributes. */
export function isEncodedAs(stored: StoredObject, type: Type): boolean {
  return encodedTypes.get(stored) === type;
}

function rememberType(stored: StoredObject, type: Type): StoredObject {
  encodedTypes.set(stored, type);
  return stored;
}
