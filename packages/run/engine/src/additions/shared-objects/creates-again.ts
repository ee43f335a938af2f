import { attributeStep } from "@landform/cty";
import { writtenAt } from "../../evaluate/written-argument.js";
import { type Fields, fieldsOfValue, metadataNameFields, uidField } from "../common/fields.js";
import type { ManagedObject } from "./managed-objects.js";
import { providerParts } from "./proof.js";

/**
 * Whether a delete-then-create replacement may create the same remote object again, under the same ID. That is so if
 * the ID comes from the block's arguments rather than from the service, and none of those arguments is known to change.
 */
export function mayCreateAgain(managed: ManagedObject): boolean {
  const { planned, evidence, globalId, identity } = managed;
  if (planned?.change.action !== "delete-then-create") return false;
  const before = evidence.attributes;
  const after = fieldsOfValue(planned.change.after);
  const changes = (name: string): boolean => after.get(name) !== undefined && after.get(name) !== before.get(name);
  if (before.get(uidField)) return !metadataNameFields.some(changes);
  const isInName = (name: string): boolean => identity?.has(name) || hasSegment(globalId, before.get(name));
  const naming = [...before.keys()].filter(isInName);
  return !naming.some(changes) && isNamedByArguments(managed, naming, after);
}

function isNamedByArguments(managed: ManagedObject, naming: readonly string[], after: Fields): boolean {
  const { block, evidence, globalId, identity } = managed;
  const isGiven = (name: string): boolean =>
    after.get(name) !== undefined ||
    (block !== undefined && writtenAt(block.body, [attributeStep(name)]) !== undefined);
  const parts = naming.filter((name) => identity?.get(name) && !providerParts.includes(name));
  if (identity !== undefined && parts.every(isGiven)) return true;
  return naming.filter(isGiven).some((name) => {
    const text = evidence.attributes.get(name);
    return typeof text === "string" && globalId?.endsWith(text) === true;
  });
}

function hasSegment(globalId: string | undefined, text: string | null | undefined): boolean {
  const delimited = (path: string): string => `/${path}/`.replaceAll(/[:/]+/g, "/");
  return globalId !== undefined && typeof text === "string" && delimited(globalId).includes(delimited(text));
}
