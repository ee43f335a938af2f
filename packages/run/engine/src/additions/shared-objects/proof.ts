import type { IdentitySchema } from "@landform/schema";
import { type Data, type Fields, fieldsOfData, uidField } from "../common/fields.js";

/** What is known of one object. */
export interface Evidence {
  readonly type: string;
  /** The type of the provider, such as `aws`. */
  readonly providerType: string;
  /** Names the provider configuration, which has one account. Undefined if it is not known. */
  readonly configuration?: string | undefined;
  /** The servers that the provider's settings name. Undefined if they are not known. */
  readonly endpoints?: string | undefined;
  readonly attributes: Fields;
  /** All attributes, with the nested ones. Few comparisons need them. */
  readonly data: () => Data;
  /** The names of the type's required arguments, if they are known. */
  readonly required: readonly string[] | undefined;
  /** The identity that the provider has reported. Empty if it has not. */
  readonly identity: Fields;
  readonly identitySchema?: IdentitySchema | undefined;
  /** Whether the block sets `arn`, which then names something else, such as the target of a rule. */
  readonly setsArn?: boolean;
}

export interface Proof {
  readonly evidence: Evidence;
  /** Only objects with a key in common can be proved to be one. */
  readonly keys: readonly string[];
  readonly globalId: string | undefined;
  /** The reported or implied identity, if it is usable. */
  readonly identity: Fields | undefined;
}

/** Find the object's globally unique ID, and its identity within an account, for `compareObjects`. */
export function proofOf(evidence: Evidence): Proof {
  const { keys, identity } = identityProof(evidence);
  const uid = evidence.attributes.get(uidField);
  const globalId = typeof uid === "string" && uuid.test(uid) ? uid : ownGlobalId(evidence);
  return { evidence, keys: globalId === undefined ? keys : [globalId, ...keys], globalId, identity };
}

/** The same for an object whose block and provider configuration are not known. */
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

/** The object's ARN, self link or Azure resource ID. One that another attribute repeats belongs to a parent. */
function ownGlobalId({ attributes, providerType, setsArn, required }: Evidence): string | undefined {
  if (setsArn || required?.includes("arn")) return undefined;
  if (attributes.has("id") && attributes.get("id") === undefined) return undefined;
  // Each server that imitates S3 gives out the same ARNs, without an account.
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

/** The parts of an identity that say which account has the object. */
const accountParts = ["account", "account_id", "arn", "project", "project_id", "subscription_id"];
/** The parts that come from the provider's settings, unless the type has an attribute of that name. */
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

/** Providers have stored identities whose parts are all null. */
function isComplete(identity: Fields, schema: IdentitySchema | undefined): boolean {
  const parts = [...identity];
  const isMissing = (name: string): boolean => schema?.attributes.get(name)?.requiredForImport === true;
  return (
    parts.some(([, value]) => value !== null) &&
    parts.every(([name, value]) => value !== undefined && (value !== null || !isMissing(name)))
  );
}

/** The identity that the attributes of the same names give, if they settle every part that is not the provider's. */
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
