// The one definition of "the same object", for plans and for `adopt`.

import { type Fields, uidField } from "../common/fields.js";
import { agreeOn } from "./agreement.js";
import { type Evidence, globalIdNames, type Proof } from "./proof.js";
import { mayHaveIncompleteIdentity } from "./type-facts.js";

/**
 * Only `same` is proof, on which a plan may fail. `likely` deserves a warning. `possible` is enough for `adopt` not to
 * import an object again.
 */
export type Likeness = "same" | "likely" | "possible" | "different";

/** Two objects are one if they have one global ID, or one type and identity in one account, and their reads agree. */
export function compareObjects(a: Proof, b: Proof): Likeness {
  const [first, second] = [a.evidence, b.evidence];
  const sharesGlobalId = a.globalId !== undefined && a.globalId === b.globalId;
  if (sharesGlobalId && a.globalId === first.attributes.get(uidField)) return "same";
  if (differ(first.endpoints, second.endpoints)) return "different";
  if (differ(withoutApiVersion(a.globalId), withoutApiVersion(b.globalId))) return "different";
  if (first.type !== second.type) return sharesGlobalId ? compareAcrossTypes(a, b) : "different";
  // The parts of one parent can all repeat its global ID, but each has its own `id`.
  if (sharesGlobalId && first.attributes.get("id") === second.attributes.get("id")) {
    // An import leaves an argument empty if the service does not return it.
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
 * Compare two objects with one global ID. An alias, such as `aws_alb_listener`, has all attributes of the other type.
 * A variant, such as `aws_default_route_table`, has most of them, but so may a setting of a small object.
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
 * A setting of an object can repeat that object's global ID, but says little else about it. A second type for the object
 * itself also has its name, or several of its other values.
 */
function describeOneObject({ evidence, globalId }: Proof, other: Proof): boolean {
  const common = [...evidence.attributes].flatMap(([name, text]) =>
    text && !isSwitch(text) && other.evidence.attributes.get(name) === text ? [{ name, text }] : [],
  );
  const beyondId = common.filter(({ text }) => !globalId?.includes(text));
  return common.some(({ name }) => name === "name") || beyondId.length >= fewestCommonValues;
}

/** No schema says what a service returns. Providers often make up the `id`, and keep timeouts and switches to themselves. */
function* returnedAttributes({ attributes, required }: Evidence, other: Evidence): Iterable<string> {
  for (const [name, text] of attributes) {
    const isLocal = name === "id" || name === "timeouts" || isSwitch(text ?? other.attributes.get(name));
    if (!isLocal || required?.includes(name)) yield name;
  }
}

function isSwitch(text: string | null | undefined): boolean {
  return text === "true" || text === "false";
}

/** Whether the identities or IDs match as far as they are recorded. The accounts may still differ. */
function haveMatchingNames(sought: Evidence, stored: Evidence): boolean {
  const names = [...sought.identity.keys()];
  const matchesIn = (fields: Fields, name: string): boolean => partOf(fields, name) === partOf(sought.identity, name);
  const hasSameParts = names.length === stored.identity.size && names.every((name) => stored.identity.has(name));
  if (hasSameParts && names.some((name) => stored.identity.get(name)))
    return names.every((name) => matchesIn(stored.identity, name));
  // States from older releases have no identity, so their attributes stand in for it.
  const parts = names.filter((name) => stored.attributes.has(name));
  if (!parts.every((name) => matchesIn(stored.attributes, name))) return false;
  const ids = globalIdNames.filter((name) => stored.attributes.get(name) && sought.attributes.get(name));
  const differing = ids.filter((name) => stored.attributes.get(name) !== sought.attributes.get(name));
  // One part may be missing, because attributes seldom include the account.
  const hasIdentity = parts.length > 0 && parts.length >= names.length - 1;
  return hasIdentity ? differing.every((name) => name === "id") : ids.length > 0 && differing.length === 0;
}

/** A DNS name is the same with and without its final dot. */
function partOf(fields: Fields, name: string): string {
  return fields.get(name)?.replace(/\.$/, "") ?? "";
}
