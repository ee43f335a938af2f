import { asBool, asList, asMap, asNumber, asString, formatNumber, type Value, withoutMarks } from "@landform/cty";

/**
 * The top-level attributes of an object or a resource identity, as strings for comparison. Sensitivity marks are
 * removed, so these strings must never be shown. A null or empty value is `null`, and an unknown value or a collection
 * is `undefined`.
 */
export type Fields = ReadonlyMap<string, string | null | undefined>;

/**
 * The attributes of an object as plain JavaScript data, as `JSON.parse` would return them. An unknown value is
 * undefined.
 */
export type Data = Readonly<Record<string, unknown>>;

/**
 * The attributes of a Kubernetes object's `metadata` block that identify the object. They are the only nested
 * attributes in `Fields`.
 */
const metadataParts = ["uid", "name", "namespace"];
export const uidField = "metadata.uid";
export const metadataNameFields = ["metadata.name", "metadata.namespace"];

export function fieldsOfValue(value: Value | undefined): Fields {
  const fields = new Map<string, string | null | undefined>();
  if (value?.kind !== "known" || !(value.raw instanceof Map)) return fields;
  const attributes = asMap(withoutMarks(value).value);
  for (const [name, attribute] of attributes) fields.set(name, textOfValue(attribute));
  const metadata = attributes.get("metadata");
  if (metadata?.kind === "known" && Array.isArray(metadata.raw)) {
    const inner = fieldsOfValue(metadata.raw[0]);
    for (const name of metadataParts) fields.set(`metadata.${name}`, inner.get(name));
  }
  return fields;
}

/** Like `fieldsOfValue`, but for attributes that were parsed from the state's JSON. */
export function fieldsOfData(attributes: Data): Fields {
  const fields = new Map(Object.entries(attributes).map(([name, value]) => [name, textOfJson(value)]));
  const { metadata } = attributes;
  const first: unknown = Array.isArray(metadata) ? metadata[0] : undefined;
  if (isRecord(first)) for (const name of metadataParts) fields.set(`metadata.${name}`, textOfJson(first[name]));
  return fields;
}

export function dataOfValue(object: Value): Data {
  const data = plainData(object);
  return isRecord(data) ? data : {};
}

export function plainData(marked: Value): unknown {
  if (marked.kind !== "known") return marked.kind === "null" ? null : undefined;
  const { value } = withoutMarks(marked);
  switch (value.type.kind) {
    case "map":
    case "object":
      return Object.fromEntries(Array.from(asMap(value), ([name, member]) => [name, plainData(member)]));
    case "list":
    case "set":
    case "tuple":
      return asList(value).map(plainData);
    case "number":
      return Number(textOfValue(value));
    default:
      return marked.raw;
  }
}

export function isEmpty(value: unknown): boolean {
  return value === null || value === "" || (typeof value === "object" && Object.keys(value).length === 0);
}

/** Parse the JSON attributes of an object in the state. Returns an empty object if the JSON is missing or invalid. */
export function parseObject(json: string | undefined): Data {
  try {
    const parsed: unknown = JSON.parse(json ?? "null");
    return isRecord(parsed) ? parsed : {};
  } catch {
    // Invalid JSON is reported elsewhere, when the object is decoded with its schema.
    return {};
  }
}

function isRecord(value: unknown): value is Data {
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
