import type { Schema } from "@landform/schema";
import type { StoredObject } from "@landform/state";
import { isEmpty, parseObject } from "../common/fields.js";
import { globalIdNames, proofOfData } from "./proof.js";
import { requiredArgumentsOf } from "./provider-facts.js";

export interface Traits {
  /** Two objects with one of these in common may be one. Only the global ID can match across types. */
  readonly texts: readonly string[];
  readonly globalId: string | undefined;
}

const digest = /^[0-9a-f]{40,}$/;

/** The object's IDs, its identity and its arguments, as texts to compare. What is empty says nothing. */
export function traitsOf(type: string, { attributesJson, identityJson }: StoredObject, schema: Schema): Traits {
  const object = parseObject(attributesJson);
  const required = requiredArgumentsOf(schema);
  const isArgument = (name: string): boolean => {
    const attribute = schema.block.attributes.get(name);
    return attribute === undefined ? name !== "timeouts" : attribute.required === true || attribute.optional === true;
  };
  const entries = Object.entries(object).filter(([, value]) => !isEmpty(value));
  // Files with equal content have one digest as their ID, wherever they are.
  const ids = entries
    .filter(([name]) => globalIdNames.includes(name))
    .map(([name, id]) => (digest.test(String(id)) ? [name, id, required.map((each) => object[each])] : [name, id]));
  const args = entries.filter(([name]) => name !== "id" && isArgument(name));
  const texts = [...ids, args, identityJson ?? ""]
    .filter(({ length }) => length > 0)
    .map((each) => JSON.stringify([type, each]));
  const { globalId } = proofOfData(type, object, undefined, required);
  return { texts: globalId === undefined ? texts : [...texts, globalId], globalId };
}
