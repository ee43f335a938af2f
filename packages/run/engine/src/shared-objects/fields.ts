import { asBool, asMap, asNumber, asString, formatNumber, type Value, withoutMarks } from "@landform/cty";

/**
 * The top-level attributes of an object or an identity, as text and without marks, so they must never be shown. A value
 * is null if it is null or empty, and undefined if it is unknown or a collection.
 */
export type Fields = ReadonlyMap<string, string | null | undefined>;

/** The one nested attribute that is kept: the ID that Kubernetes gives each object. */
export const uidField = "metadata.uid";

export function fieldsOfValue(value: Value | undefined): Fields {
  const fields = new Map<string, string | null | undefined>();
  if (value?.kind !== "known" || !(value.raw instanceof Map)) return fields;
  const attributes = asMap(withoutMarks(value).value);
  for (const [name, attribute] of attributes) fields.set(name, textOfValue(attribute));
  const metadata = attributes.get("metadata");
  if (metadata?.kind === "known" && Array.isArray(metadata.raw))
    fields.set(uidField, fieldsOfValue(metadata.raw[0]).get("uid"));
  return fields;
}

/** The same for an object that is only in the state. */
export function fieldsOfJson(json: string | undefined): Fields {
  const attributes = parseObject(json);
  const fields = new Map(Object.entries(attributes).map(([name, value]) => [name, textOfJson(value)]));
  const { metadata } = attributes;
  const first: unknown = Array.isArray(metadata) ? metadata[0] : undefined;
  if (isRecord(first)) fields.set(uidField, textOfJson(first.uid));
  return fields;
}

/** Parse the attributes of a stored object. The result is empty if there are none. */
export function parseObject(json: string | undefined): Readonly<Record<string, unknown>> {
  try {
    const parsed: unknown = JSON.parse(json ?? "null");
    return isRecord(parsed) ? parsed : {};
  } catch {
    // Whatever decodes the object reports that it is damaged.
    return {};
  }
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function textOfValue(marked: Value): string | null | undefined {
  if (marked.kind !== "known") return marked.kind === "null" ? null : undefined;
  const value = marked.marks.size === 0 ? marked : withoutMarks(marked).value;
  if (value.type.kind === "string") return asString(value) || null;
  if (value.type.kind === "number") return formatNumber(asNumber(value));
  return value.type.kind === "bool" ? String(asBool(value)) : undefined;
}

function textOfJson(value: unknown): string | null | undefined {
  if (value === null || value === "") return null;
  if (typeof value === "string") return value;
  return typeof value === "number" || typeof value === "boolean" ? String(value) : undefined;
}
