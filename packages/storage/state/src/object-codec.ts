import {
  compareStrings,
  concealedPaths,
  containsUnknown,
  hasDamagedString,
  jsonErrorMessage,
  markAtPaths,
  nullValue,
  type ObjectType,
  objectOf,
  type Path,
  transformValue,
  type Value,
  valueFromJson,
  valueToExactJson,
  valueToJson,
  withoutMarksDeep,
  withoutMarksDeepWithPaths,
} from "@landform/cty";
import { invariant } from "@landform/diagnostics";
import { type IdentitySchema, impliedType, markSensitive, type Schema } from "@landform/schema";
import { flatmapToJson } from "./legacy/decode-flatmap.js";
import type { DecodedObject, StoredObject } from "./state.js";

/** The schemas that tell what a stored object's JSON means. */
export interface ObjectSchemas {
  readonly schema: Schema;
  readonly identity?: IdentitySchema | undefined;
}

/** Why a stored object does not fit its schema, in words that follow the name of the object. */
export interface ObjectError {
  readonly kind: "objectError";
  readonly message: string;
}

export function isObjectError(result: DecodedObject | StoredObject | ObjectError): result is ObjectError {
  return "kind" in result;
}

/**
 * Decode an object whose provider has upgraded it to `schemas.schema` already. Marks `"sensitive"` what is stored as
 * sensitive and what the schema says is; `markBySchema` does the latter.
 */
export function decodeObject(
  stored: StoredObject,
  schemas: ObjectSchemas,
  markBySchema = markSensitive,
): DecodedObject | ObjectError {
  const { schema } = schemas;
  const type = impliedType(schema.block);
  const value = valueFromJson(stored.attributesJson ?? flatmapToJson(stored.attributesFlat ?? {}, type), type);
  if (value.kind === "jsonError") return objectError(jsonErrorMessage(value));
  const identity = decodeIdentity(stored, schemas.identity);
  if (identity?.kind === "objectError") return identity;
  return {
    status: stored.status,
    value: markBySchema(markAtSensitivePaths(value, stored.sensitivePaths), schema.block),
    private: stored.private,
    dependencies: stored.dependencies,
    createBeforeDestroy: stored.createBeforeDestroy,
    ...(stored.skipDestroy === true && { skipDestroy: true }),
    ...(identity !== undefined && { identity }),
  };
}

/**
 * Encode an object for storing. Unknown parts are stored as null; where there are marks, the object says that it is
 * sensitive there.
 */
export function encodeObject(object: DecodedObject, schemas: ObjectSchemas): StoredObject | ObjectError {
  const { status, identity } = object;
  invariant(status !== "planned", "an object that is only planned is never stored");
  const { value, paths } = withoutMarksDeepWithPaths(object.value);
  const [known, type] = [unknownAsNull(value), impliedType(schemas.schema.block)];
  const attributesJson = valueToJson(known, type);
  if (typeof attributesJson !== "string") return objectError(jsonErrorMessage(attributesJson));
  const identityParts = identity?.kind === "known" ? encodeIdentity(identity, schemas.identity) : undefined;
  if (identityParts !== undefined && "kind" in identityParts) return identityParts;
  const exactJson = hasDamagedString(known) ? valueToExactJson(known, type) : undefined;
  const concealed = concealedPaths(object.value);
  return {
    status,
    schemaVersion: schemas.schema.version,
    attributesJson,
    ...(typeof exactJson === "string" && { exactJson }),
    sensitivePaths: paths.filter(({ marks }) => marks.has("sensitive")).map(({ path }) => path),
    ...(concealed.length > 0 && { concealed }),
    private: object.private,
    dependencies: sortedOnce(object.dependencies),
    createBeforeDestroy: object.createBeforeDestroy,
    ...(object.skipDestroy === true && { skipDestroy: true }),
    ...(schemas.identity?.version && { identitySchemaVersion: schemas.identity.version }),
    ...identityParts,
  };
}

/** `value` with a null of the same type for everything that is unknown. */
export function unknownAsNull(value: Value): Value {
  if (value.kind === "unknown") return nullValue(value.type);
  if (value.kind === "null" || (value.inner & containsUnknown) === 0) return value;
  return transformValue(value, (_, part) => (part.kind === "unknown" ? nullValue(part.type) : part));
}

function markAtSensitivePaths(value: Value, paths: readonly Path[]): Value {
  if (paths.length === 0) return value;
  return markAtPaths(
    value,
    paths.map((path) => ({ path, marks: sensitive })),
  );
}

const sensitive: ReadonlySet<string> = new Set(["sensitive"]);

/** The identity of a stored object, if it has one and its type has a schema for it. */
export function decodeIdentity(
  stored: StoredObject,
  schema: IdentitySchema | undefined,
): Value | ObjectError | undefined {
  if (stored.identityJson === undefined || schema === undefined) return undefined;
  const identity = valueFromJson(stored.identityJson, identityType(schema));
  if (identity.kind !== "jsonError") return identity.kind === "null" ? undefined : identity;
  return objectError(
    `the stored identity does not fit the provider's identity schema: ${identity.message}. The provider may have changed that schema without raising its version`,
  );
}

type IdentityParts = Required<Pick<StoredObject, "identityJson" | "identitySchemaVersion">>;

function encodeIdentity(identity: Value, schema: IdentitySchema | undefined): IdentityParts | ObjectError {
  const { value } = withoutMarksDeep(identity);
  const type = schema === undefined ? value.type : identityType(schema);
  const identityJson = valueToJson(unknownAsNull(value), type);
  if (typeof identityJson !== "string") return objectError(jsonErrorMessage(identityJson));
  return { identityJson, identitySchemaVersion: schema?.version ?? 0 };
}

/** The type of the object that an identity is. */
export function identityType(schema: IdentitySchema): ObjectType {
  return objectOf(new Map([...schema.attributes].map(([name, { type }]) => [name, type])));
}

function objectError(message: string): ObjectError {
  return { kind: "objectError", message };
}

function sortedOnce(addresses: readonly string[]): readonly string[] {
  for (let index = 1; index < addresses.length; index++) {
    if (compareStrings(addresses[index - 1] ?? "", addresses[index] ?? "") >= 0) {
      return [...new Set(addresses)].sort(compareStrings);
    }
  }
  return addresses;
}
