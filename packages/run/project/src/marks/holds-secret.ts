import { containsMarked, isSecret, plainKey, type Value, walkValue, withoutMarksDeep } from "@landform/cty";
import { isJsonObject, valueJson } from "@landform/json-output";
import type { Plan } from "@landform/plan";
import type { State, StoredObject } from "@landform/state";
import { isEmpty } from "../empty-json.js";

/** Whether `state`, or a side of these changes to it, has a value that is sensitive or concealed, and not empty. */
export function holdsSecret(
  { resources, outputs }: State,
  changes: Plan["changes"],
  side: "before" | "after" = "after",
): boolean {
  const instances = [...resources.values()].flatMap((resource) => [...resource.instances.values()]);
  return (
    [...outputs.values()].some(({ sensitive, concealed, value }) => (sensitive || concealed) && hasContent(value)) ||
    instances.some(({ current, deposed }) => [current, ...deposed.values()].some(hasMarkedAttribute)) ||
    // Older releases store no marks of a schema, but a change has them.
    changes.some(({ change }) => hasSecretPart(change.action === "no-op" ? change.after : change[side]))
  );
}

export function hasConcealedReads({ resources }: State): boolean {
  const reads = [...resources.values()].filter(({ resource }) => resource.mode === "data");
  return reads.some(({ instances }) => [...instances.values()].some(({ current }) => current?.concealed !== undefined));
}

function hasMarkedAttribute(object: StoredObject | undefined): boolean {
  const { sensitivePaths = [], concealed = [], attributesJson } = object ?? {};
  const paths = [...sensitivePaths, ...concealed.map(({ path }) => path)];
  if (paths.length === 0) return false;
  const attributes = attributesJson === undefined ? undefined : JSON.parse(attributesJson);
  if (!isJsonObject(attributes)) return true;
  return paths.some(([step]) => step === undefined || !isEmpty(attributes[String(plainKey(step))]));
}

function hasSecretPart(value: Value): boolean {
  let isFound = false;
  walkValue(value, (_, part) => {
    isFound ||= isSecret(part.marks) && hasContent(part);
    return !isFound && containsMarked(part);
  });
  return isFound;
}

function hasContent(value: Value): boolean {
  return !isEmpty(valueJson(withoutMarksDeep(value).value));
}
