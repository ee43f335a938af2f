import type { Schema } from "@landform/schema";
import type { StoredObject } from "@landform/state";
import { isEmpty, parseObject } from "../common/fields.js";
import { globalIdNames, proofOfData } from "./proof.js";
import { requiredArgumentsOf } from "./provider-facts.js";

export interface Traits {
  /**
   * Strings made from the object's IDs, identity and arguments. Two objects that share one of them may be the same
   * remote object. All but the globally unique ID include the type, and so match only within it.
   */
  readonly texts: readonly string[];
  readonly globalId: string | undefined;
}

const digest = /^[0-9a-f]{40,}$/;

/**
 * Turn an object's IDs, identity and arguments into strings for comparison. Empty values are left out, because they
 * identify nothing.
 */
export function traitsOf(type: string, { attributesJson, identityJson }: StoredObject, schema: Schema): Traits {
  const object = parseObject(attributesJson);
  const required = requiredArgumentsOf(schema);
  const isArgument = (name: string): boolean => {
    const attribute = schema.block.attributes.get(name);
    return attribute === undefined ? name !== "timeouts" : attribute.required === true || attribute.optional === true;
  };
  const entries = Object.entries(object).filter(([, value]) => !isEmpty(value));
  // If the ID is a content hash, as that of a `local_file` is, add the required arguments. Otherwise two files with
  // equal content would match even at different paths.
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
