// Views never change a key, so a map that has a secret in a key is flagged as sensitive instead.

import {
  isJsonArray,
  isJsonObject,
  type Json,
  type PlanDocument,
  type ResourceChangeDocument,
} from "@landform/json-output";
import type { SecretMasker } from "@landform/plan";

type KeyCheck = Pick<SecretMasker, "isSecretKey">;

export function hasSecretKey(value: Json | undefined, masker: KeyCheck): boolean {
  if (isJsonArray(value)) return value.some((element) => hasSecretKey(element, masker));
  if (!isJsonObject(value)) return false;
  return Object.entries(value).some(([key, member]) => masker.isSecretKey(key) || hasSecretKey(member, masker));
}

/** The sensitivity `flags` of an object, with `true` for each attribute that has a secret key in one of its `versions`. */
export function flagSecretKeys(
  flags: Json | undefined,
  versions: readonly (Json | undefined)[],
  masker: KeyCheck,
): Json | undefined {
  const names = versions
    .flatMap((object) => (isJsonObject(object) ? Object.entries(object) : []))
    .flatMap(([name, value]) => (hasSecretKey(value, masker) ? [name] : []));
  if (names.length === 0 || flags === true) return flags;
  return { ...(isJsonObject(flags) && flags), ...Object.fromEntries(names.map((name) => [name, true])) };
}

export function withSecretKeysFlagged(document: PlanDocument, masker: KeyCheck): PlanDocument {
  const flagResource = (resource: ResourceChangeDocument): ResourceChangeDocument => {
    const { change } = resource;
    const flag = (side: Json | undefined, flags: Json | undefined) =>
      isJsonObject(side) ? flagSecretKeys(flags, [change.before, change.after], masker) : flags;
    const [before, after] = [flag(change.before, change.before_sensitive), flag(change.after, change.after_sensitive)];
    return {
      ...resource,
      change: { ...change, ...(before && { before_sensitive: before }), ...(after && { after_sensitive: after }) },
    };
  };
  const { resource_changes, resource_drift, deferred_changes, output_changes = {} } = document;
  const outputs = Object.entries(output_changes).map(([name, change]) => {
    const isSecret = [change.before, change.after].some((value) => hasSecretKey(value, masker));
    return [name, isSecret ? { ...change, before_sensitive: true, after_sensitive: true } : change];
  });
  return {
    ...document,
    ...(resource_changes && { resource_changes: resource_changes.map(flagResource) }),
    ...(resource_drift && { resource_drift: resource_drift.map(flagResource) }),
    ...(deferred_changes && {
      deferred_changes: deferred_changes.map((each) => ({
        ...each,
        resource_change: flagResource(each.resource_change),
      })),
    }),
    output_changes: Object.fromEntries(outputs),
  };
}
