import type { Fields } from "../common/fields.js";
import type { ManagedObject, StoredObjectTest } from "./managed-objects.js";
import { globalIdNames, providerParts } from "./proof.js";

/**
 * Returns a cheap test for whether an object in the state may be the same remote object as one of `managedObjects`. The test
 * searches the object's raw JSON for the same globally unique ID, or for a part of the same identity. Parsing every
 * object that a targeted plan leaves out would take too long.
 */
export function storedCandidateTest(
  managedObjects: readonly Pick<ManagedObject, "address" | "globalId" | "identity">[],
): StoredObjectTest {
  const names = new Set([...globalIdNames, "uid"]);
  const texts = new Set<string>();
  // Some resource identities have no text that tells objects apart, as when they hold only the account. Every stored object
  // of such a type counts as a possible match.
  const wholeTypes = new Set<string>();
  for (const { address, globalId, identity } of managedObjects) {
    if (globalId !== undefined) texts.add(globalId);
    if (identity === undefined) continue;
    const part = longestOwnPart(identity);
    if (part === undefined) wholeTypes.add(address.resource.type);
    else {
      names.add(part.name);
      texts.add(part.text);
    }
  }
  const patterns = memberPatterns([...names], [...texts]);
  const hasText = (json?: string): boolean => json !== undefined && patterns.some((pattern) => pattern.test(json));
  return (type, object) => wholeTypes.has(type) || hasText(object.attributesJson) || hasText(object.identityJson);
}

// The size of a regular expression is limited, so the search uses several patterns, and only the start of a long text.
const textsPerPattern = 200;
const comparedLength = 300;
/**
 * Matches the start of a JSON value that cannot be compared as raw text: a string with an escape, a number or a
 * boolean. Such a value counts as a possible match.
 */
const needsParsing = String.raw`"[^"\\]*\\|[-\dtf]`;

/** Regular expressions that match a JSON member whose name is in `names`, and whose value may be one of `texts`. */
function memberPatterns(names: readonly string[], texts: readonly string[]): readonly RegExp[] {
  const literals = texts.map((text) => RegExp.escape(`"${text}"`.slice(0, comparedLength)));
  const patterns: RegExp[] = [];
  for (let start = 0; start < literals.length; start += textsPerPattern) {
    const values = literals.slice(start, start + textsPerPattern).join("|");
    patterns.push(new RegExp(String.raw`"(?:${names.join("|")})"\s*:\s*(?:${values}|${needsParsing})`));
  }
  return patterns;
}

const plainName = /^\w+$/;

/**
 * The part of an identity to search for. The longest part is chosen, because it is the least likely to occur in other
 * objects. Parts that come from the provider's settings, such as the region, are skipped.
 */
function longestOwnPart(identity: Fields): { readonly name: string; readonly text: string } | undefined {
  return [...identity]
    .flatMap(([name, text]) => (text && plainName.test(name) && !providerParts.includes(name) ? [{ name, text }] : []))
    .toSorted((a, b) => b.text.length - a.text.length)[0];
}
