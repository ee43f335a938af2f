// Reads IDs from `import` blocks without a plan. A plan cannot supply them, because it ignores an `import` block whose
// target is already in the state.
import { elementsOf, type ModuleValues } from "@landform/analysis";
import type { ImportConfig } from "@landform/config";
import { objectValue } from "@landform/cty";
import { type Fields, plainData } from "../common/fields.js";
import { delimited } from "../common/object-names.js";

/** The IDs that an `import` block imports, or the values in its `identity` argument. Unknown values are left out. */
export function importedIds({ forEach, id, identity }: ImportConfig, values: ModuleValues): readonly string[] {
  const expression = id ?? identity;
  if (expression === undefined) return [];
  const elements = forEach && (elementsOf(values.evaluate(forEach)) ?? []);
  const scopes = elements?.map(([key, value]) => new Map([["each", objectValue({ key, value })]])) ?? [undefined];
  return scopes.flatMap((names) => textsIn(plainData(values.evaluate(expression, names))));
}

function textsIn(data: unknown): readonly string[] {
  if (typeof data === "string" || typeof data === "number") return [String(data)];
  return typeof data === "object" && data !== null ? Object.values(data).flatMap(textsIn) : [];
}

const identifyingAttributes = ["id", "arn", "name", "metadata.name"];

/**
 * Whether an import ID refers to `object`, because it contains the object's ID, ARN or name. For example, `shop/web`
 * refers to the Helm release `web`.
 */
export function isIdOf(importId: string, object: Fields): boolean {
  return identifyingAttributes.some((name) => {
    const text = object.get(name);
    return typeof text === "string" && delimited(importId).includes(delimited(text));
  });
}

const plainName = /^([\w.-]+)$/;
const arnWithoutParent = /^arn:(?:[^:]*:){4}(?:[\w-]+[:/])?([\w.-]+)$/;
const queueUrl = /^https?:\/\/[^/]+\/\d{12}\/([\w.-]+)$/;

/**
 * The object's name in an import ID that is a plain name, an ARN or a queue URL. Undefined if the ID has further parts,
 * such as a namespace.
 */
export function soleNameIn(importId: string): string | undefined {
  return (plainName.exec(importId) ?? arnWithoutParent.exec(importId) ?? queueUrl.exec(importId))?.[1];
}
