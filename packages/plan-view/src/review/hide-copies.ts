import { isJsonArray, isJsonObject, type Json, type ResourceChangeDocument } from "@landform/json-output";
import type { BlockSchema } from "@landform/schema";
import { type ChangeView, elementOf, itemsOf, memberNames, memberOf, viewOf } from "../diff/change-view.js";

/**
 * `resource` with each computed attribute marked as sensitive that repeats one of the object's sensitive values. Providers
 * do not know about marks, so they make such copies: `terraform_data` copies `input` to `output`.
 */
export function hideCopies(resource: ResourceChangeDocument, schema: BlockSchema | undefined): ResourceChangeDocument {
  const view = viewOf(resource.change);
  const secrets = new Set(valuesIn(view, true));
  if (secrets.size === 0) return resource;
  const copies = memberNames(view)
    .filter((name) => schema === undefined || schema.attributes.get(name)?.computed === true)
    .filter((name) => valuesIn(memberOf(view, name), false).some((value) => secrets.has(value)));
  const marks = Object.fromEntries(copies.map((name) => [name, true]));
  const marked = (flags: Json | undefined): Json => flags === true || { ...(isJsonObject(flags) && flags), ...marks };
  const flags = { before_sensitive: marked(view.beforeSensitive), after_sensitive: marked(view.afterSensitive) };
  return { ...resource, change: { ...resource.change, ...flags } };
}

/** The JSON texts of the sensitive values on both sides of `view`, or of the values that would be shown. */
function valuesIn(view: ChangeView, areSensitive: boolean): readonly string[] {
  const own = (): readonly string[] =>
    [view.before, view.after].filter(isDistinctive).map((side) => JSON.stringify(side));
  if (view.beforeSensitive === true || view.afterSensitive === true) return areSensitive ? own() : [];
  if (areSensitive && !view.beforeSensitive && !view.afterSensitive) return [];
  const length = Math.max(itemsOf(view.before).length, itemsOf(view.after).length);
  const parts = [
    ...memberNames(view).map((name) => memberOf(view, name)),
    ...Array.from({ length }, (_, index) => elementOf(view, index, index)),
  ];
  return [...(areSensitive ? [] : own()), ...parts.flatMap((part) => valuesIn(part, areSensitive))];
}

/** Empty values and booleans are equal to others by chance. */
function isDistinctive(value: Json | undefined): boolean {
  if (isJsonArray(value) || isJsonObject(value)) return Object.keys(value).length > 0;
  return value !== undefined && value !== null && value !== "" && typeof value !== "boolean";
}
