// Decides whether two resource instances are the same remote object. Both plans and the `adopt` command use this
// definition.

import { type Fields, uidField } from "../common/fields.js";
import { agreeOn } from "./agreement.js";
import { type Evidence, globalIdNames, type Proof } from "./proof.js";
import { mayHaveIncompleteIdentity } from "./type-facts.js";

/**
 * How sure it is that two resource instances are one remote object. `same` is proven, and may fail a plan. `likely`
 * gives a warning. `possible` only keeps the `adopt` command from importing the object again.
 */
export type Likeness = "same" | "likely" | "possible" | "different";

/**
 * Compare two resource instances. They are the same remote object if their attributes agree and they have either the
 * same globally unique ID, such as an ARN, or the same type and identity within one account.
 */
export function compareObjects(a: Proof, b: Proof): Likeness {
  const [first, second] = [a.evidence, b.evidence];
  const sharesGlobalId = a.globalId !== undefined && a.globalId === b.globalId;
  if (sharesGlobalId && a.globalId === first.attributes.get(uidField)) return "same";
  if (differ(first.endpoints, second.endpoints)) return "different";
  if (differ(withoutApiVersion(a.globalId), withoutApiVersion(b.globalId))) return "different";
  if (first.type !== second.type) return sharesGlobalId ? compareAcrossTypes(a, b) : "different";
  // The `id` must match too: the children of one parent can all carry the parent's ARN, but each has its own `id`.
  if (sharesGlobalId && first.attributes.get("id") === second.attributes.get("id")) {
    // Ignore values that only one side has, because an import leaves an argument empty if the service does not return
    // it.
    return agreeOn(["name", ...(first.required ?? [])], first, second, "ignored") ? "same" : "likely";
  }
  if (a.keys.some((key) => key !== a.globalId && b.keys.includes(key))) {
    if (agreeOn(returnedAttributes(first, second), first, second, "differ")) return "same";
    return mayHaveIncompleteIdentity(first.type, a.identity) ? "possible" : "likely";
  }
  return haveMatchingNames(first, second) ? "possible" : "different";
}

function differ(a: string | undefined, b: string | undefined): boolean {
  return a !== undefined && b !== undefined && a !== b;
}

const apiVersionOfLink = /^(https:.*?)\/(?:v\d\w*|beta)\//;

function withoutApiVersion(globalId: string | undefined): string | undefined {
  return globalId?.replace(apiVersionOfLink, "$1/");
}

const overlapOfSimilarTypes = 0.75;

/**
 * Compare two objects of different types that have the same globally unique ID. If one type is an alias of the other,
 * like `aws_alb_listener`, they have the same attributes and are the same object. If they only share most attributes,
 * the result is `possible`: one may be a variant, like `aws_default_route_table`, or merely a setting of the other.
 */
function compareAcrossTypes(a: Proof, b: Proof): Likeness {
  if (describeOneObject(a, b)) return "same";
  const [first, second] = [a.evidence.attributes, b.evidence.attributes];
  if (first.get("id") !== second.get("id")) return "different";
  const overlap = [...first.keys()].filter((name) => second.has(name)).length / Math.max(first.size, second.size);
  if (overlap === 1 && agreeOn(returnedAttributes(a.evidence, b.evidence), a.evidence, b.evidence, "ignored"))
    return "same";
  return overlap >= overlapOfSimilarTypes ? "possible" : "different";
}

const fewestCommonValues = 3;

/**
 * Whether two resources with the same globally unique ID both describe the object itself. A resource for just one
 * setting, such as a bucket's policy, may repeat the ID but little else. So they must also share the name, or several
 * other values.
 */
function describeOneObject({ evidence, globalId }: Proof, other: Proof): boolean {
  const common = [...evidence.attributes].flatMap(([name, text]) =>
    text && !isSwitch(text) && other.evidence.attributes.get(name) === text ? [{ name, text }] : [],
  );
  const beyondId = common.filter(({ text }) => !globalId?.includes(text));
  return common.some(({ name }) => name === "name") || beyondId.length >= fewestCommonValues;
}

/**
 * The attributes that probably come from the remote service, which no schema says. Unless they are required, this
 * leaves out `id`, which providers often make up, and `timeouts` and booleans, which often exist only in the state.
 */
function* returnedAttributes({ attributes, required }: Evidence, other: Evidence): Iterable<string> {
  for (const [name, text] of attributes) {
    const isLocal = name === "id" || name === "timeouts" || isSwitch(text ?? other.attributes.get(name));
    if (!isLocal || required?.includes(name)) yield name;
  }
}

function isSwitch(text: string | null | undefined): boolean {
  return text === "true" || text === "false";
}

/**
 * Whether two objects have matching identities or IDs, as far as those are recorded. This is no proof that they are one
 * object, because they may be in different accounts.
 */
function haveMatchingNames(sought: Evidence, stored: Evidence): boolean {
  const names = [...sought.identity.keys()];
  const matchesIn = (fields: Fields, name: string): boolean => partOf(fields, name) === partOf(sought.identity, name);
  const hasSameParts = names.length === stored.identity.size && names.every((name) => stored.identity.has(name));
  if (hasSameParts && names.some((name) => stored.identity.get(name)))
    return names.every((name) => matchesIn(stored.identity, name));
  // An older state has no resource identity, so compare the identity's parts with the attributes of the same names.
  const parts = names.filter((name) => stored.attributes.has(name));
  if (!parts.every((name) => matchesIn(stored.attributes, name))) return false;
  const ids = globalIdNames.filter((name) => stored.attributes.get(name) && sought.attributes.get(name));
  const differing = ids.filter((name) => stored.attributes.get(name) !== sought.attributes.get(name));
  // One part of the identity may be missing from the attributes, because they seldom include the account.
  const hasIdentity = parts.length > 0 && parts.length >= names.length - 1;
  return hasIdentity ? differing.every((name) => name === "id") : ids.length > 0 && differing.length === 0;
}

/**
 * The value of one part of an identity, without a trailing dot, because `example.com.` and `example.com` are the same
 * DNS name.
 */
function partOf(fields: Fields, name: string): string {
  return fields.get(name)?.replace(/\.$/, "") ?? "";
}
