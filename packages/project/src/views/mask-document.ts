import {
  type ChangeDocument,
  ExactNumber,
  isJsonArray,
  isJsonObject,
  type Json,
  type PlanDocument,
  type ResourceChangeDocument,
} from "@landform/json-output";
import { minDigits, type SecretMasker } from "@landform/plan";
import { withSecretKeysFlagged } from "./secret-keys.js";

/** Mask the values of a document that `shownDocument` returned. Addresses, types and keys stay as they are. */
export function maskDocument(shown: PlanDocument, masker: SecretMasker): PlanDocument {
  const document = withSecretKeysFlagged(shown, masker);
  const { maskValue } = masker;
  const mask = (value: Json): Json => maskJson(value, masker);
  const maskChange = ({ before, after, importing, ...rest }: ChangeDocument): ChangeDocument => ({
    ...rest,
    ...(before !== undefined && { before: mask(before) }),
    ...(after !== undefined && { after: mask(after) }),
    ...(importing && { importing: { ...importing, ...(importing.id && { id: maskValue(importing.id) }) } }),
  });
  const maskResource = (each: ResourceChangeDocument) => ({ ...each, change: maskChange(each.change) });
  const { resource_changes = [], resource_drift = [], output_changes = {} } = document;
  const { deferred_changes = [], action_invocations = [] } = document;
  return {
    ...document,
    resource_changes: resource_changes.map(maskResource),
    resource_drift: resource_drift.map(maskResource),
    output_changes: Object.fromEntries(Object.entries(output_changes).map(([name, each]) => [name, maskChange(each)])),
    deferred_changes: deferred_changes.map((each) => ({
      ...each,
      resource_change: maskResource(each.resource_change),
    })),
    action_invocations: action_invocations.map((each) => ({ ...each, config_values: mask(each.config_values) })),
  };
}

/** For views only: a masked number becomes a placeholder too, which is a string. */
export function maskJson(value: Json, masker: SecretMasker): Json {
  if (typeof value === "string") return masker.maskValue(value);
  if (isJsonArray(value)) return value.map((element) => maskJson(element, masker));
  if (isJsonObject(value))
    return Object.fromEntries(Object.entries(value).map(([key, member]) => [key, maskJson(member, masker)]));
  const digits = numberText(value);
  return digits !== "" && masker.hasSecret(digits) ? masker.maskValue(digits) : value;
}

/** The digits of a number that is long enough to be searched for. Empty for other values. */
export function numberText(value: Json): string {
  const digits = value instanceof ExactNumber ? value.text : typeof value === "number" ? String(value) : "";
  return digits.length >= minDigits ? digits : "";
}
