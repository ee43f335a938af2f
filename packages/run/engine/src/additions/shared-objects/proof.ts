import type { IdentitySchema } from "@landform/schema";
import { type Data, type Fields, fieldsOfData, uidField } from "../common/fields.js";

/** What is known about a resource instance, for deciding whether it is the same remote object as another. */
export interface Evidence {
  readonly type: string;
  /** The type of the provider, such as `aws`. */
  readonly providerType: string;
  /**
   * The address of the object's provider configuration. Objects with the same one are taken to be in the same account.
   * Undefined if it is not known.
   */
  readonly configuration?: string | undefined;
  /** The server addresses in the provider's settings, as `endpointsOf` gives them. Undefined if they are not known. */
  readonly endpoints?: string | undefined;
  readonly attributes: Fields;
  /** Returns all attributes, including nested ones. It is a function because few comparisons need them. */
  readonly data: () => Data;
  /** The names of the type's required arguments, if they are known. */
  readonly required: readonly string[] | undefined;
  /** The resource identity that the provider has reported for the object. Empty if it has reported none. */
  readonly identity: Fields;
  readonly identitySchema?: IdentitySchema | undefined;
  /**
   * True if the configuration sets `arn`. The ARN then names another object, such as the target of a rule, and not this
   * one.
   */
  readonly setsArn?: boolean;
}

export interface Proof {
  readonly evidence: Evidence;
  /**
   * The object's globally unique ID and its identities, as strings. Two objects can be proven to be the same only if
   * they share one of these keys.
   */
  readonly keys: readonly string[];
  readonly globalId: string | undefined;
  /**
   * The resource identity that the provider has reported, or that follows from the attributes. Undefined if it is
   * incomplete.
   */
  readonly identity: Fields | undefined;
}

/** Find the object's globally unique ID, and its identity within an account, for `compareObjects`. */
export function proofOf(evidence: Evidence): Proof {
  const { keys, identity } = identityProof(evidence);
  const uid = evidence.attributes.get(uidField);
  const globalId = typeof uid === "string" && uuid.test(uid) ? uid : ownGlobalId(evidence);
  return { evidence, keys: globalId === undefined ? keys : [globalId, ...keys], globalId, identity };
}

/**
 * Like `proofOf`, for an object of which only the stored data is known, and not its block or its provider
 * configuration.
 */
export function proofOfData(type: string, data: Data, identity: Data | undefined, required?: readonly string[]): Proof {
  const [providerType = type] = type.split("_", 1);
  return proofOf({
    type,
    providerType,
    attributes: fieldsOfData(data),
    data: () => data,
    identity: fieldsOfData(identity ?? {}),
    required,
  });
}

const uuid = /^[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$/;
const azureId = /^\/(?:subscriptions\/[^/]+\/|providers\/Microsoft\.)/i;
const arnWithAccount = /^arn:(?:[^:]*:){3}[^:]+:/;
export const globalIdNames = ["arn", "self_link", "id"];

/**
 * The object's own ARN, self link or Azure resource ID. If another attribute has the same value, the ID is taken to be
 * that of a parent, and the result is undefined.
 */
function ownGlobalId({ attributes, providerType, setsArn, required }: Evidence): string | undefined {
  if (setsArn || required?.includes("arn")) return undefined;
  if (attributes.has("id") && attributes.get("id") === undefined) return undefined;
  // Outside the AWS provider, an ARN must include an account to be unique: every S3-compatible server gives out the
  // same ARNs without one.
  const isArn = (text: string): boolean =>
    text.startsWith("arn:") && (providerType === "aws" || arnWithAccount.test(text));
  for (const name of globalIdNames) {
    const text = attributes.get(name);
    if (typeof text !== "string") continue;
    if (name === "self_link" ? !text.startsWith("https://") : !isArn(text) && !azureId.test(text)) continue;
    for (const [other, value] of attributes) if (value === text && !globalIdNames.includes(other)) return undefined;
    return text;
  }
  return undefined;
}

/** The attributes of a resource identity that say which account or project the object belongs to. */
const accountParts = ["account", "account_id", "arn", "project", "project_id", "subscription_id"];
/**
 * The attributes of a resource identity that come from the provider's settings, unless the resource type has an
 * attribute of the same name.
 */
export const providerParts = ["account", "account_id", "project", "project_id", "region", "subscription_id"];

function identityProof(evidence: Evidence): Pick<Proof, "keys" | "identity"> {
  const { type, providerType, configuration, attributes, identity } = evidence;
  const reported = isComplete(identity, evidence.identitySchema) ? identity : undefined;
  const keys: string[] = [];
  if (reported && accountParts.some((name) => typeof reported.get(name) === "string"))
    keys.push(JSON.stringify([providerType, type, sortedParts(reported)]));
  const parts = configuration === undefined ? undefined : (reported ?? impliedIdentity(evidence));
  if (parts === undefined) return { keys, identity: reported };
  const own = sortedParts(parts).filter(([name]) => attributes.has(name) || !providerParts.includes(name));
  return { keys: [...keys, JSON.stringify([configuration, type, own])], identity: parts };
}

/**
 * Whether an identity can be compared: no part is unknown, no required part is null, and some part has a value. Some
 * providers have stored identities in which all parts are null.
 */
function isComplete(identity: Fields, schema: IdentitySchema | undefined): boolean {
  const parts = [...identity];
  const isMissing = (name: string): boolean => schema?.attributes.get(name)?.requiredForImport === true;
  return (
    parts.some(([, value]) => value !== null) &&
    parts.every(([name, value]) => value !== undefined && (value !== null || !isMissing(name)))
  );
}

/**
 * Build an object's identity from its attributes of the same names, for when the provider has reported none. Returns
 * undefined unless they supply all parts except those from the provider's settings.
 */
function impliedIdentity({ attributes, identitySchema }: Evidence): Fields | undefined {
  if (identitySchema === undefined) return undefined;
  const names = [...identitySchema.attributes.keys()].filter(
    (name) => attributes.has(name) || !providerParts.includes(name),
  );
  const identity = new Map(names.map((name) => [name, attributes.get(name)]));
  return isComplete(identity, identitySchema) ? identity : undefined;
}

function sortedParts(identity: Fields): readonly (readonly [string, string | null | undefined])[] {
  return [...identity].toSorted(([a], [b]) => (a < b ? -1 : 1));
}
