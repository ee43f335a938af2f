import type { Fields } from "../common/fields.js";
import type { Holder, StoredObjectTest } from "./holders.js";
import { globalIdNames, providerParts } from "./proof.js";

/**
 * A test that passes for each stored object which may be one of `holders`, because its JSON has the same global ID or a
 * part of the same identity. To parse all that a targeted plan leaves out would take much of that plan's time.
 */
export function storedCandidateTest(
  holders: readonly Pick<Holder, "address" | "globalId" | "identity">[],
): StoredObjectTest {
  const names = new Set([...globalIdNames, "uid"]);
  const texts = new Set<string>();
  // An account has one object of these types, so their identities have nothing to search for.
  const wholeTypes = new Set<string>();
  for (const { address, globalId, identity } of holders) {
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

// A regular expression has a limited size.
const textsPerPattern = 200;
const comparedLength = 300;
/** A string with an escape, a number and a bool can be compared only after parsing. */
const needsParsing = String.raw`"[^"\\]*\\|[-\dtf]`;

/** Patterns for a JSON member with one of the names, whose value may be one of the texts. */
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

/** The longest part is the least likely to be in other objects. */
function longestOwnPart(identity: Fields): { readonly name: string; readonly text: string } | undefined {
  return [...identity]
    .flatMap(([name, text]) => (text && plainName.test(name) && !providerParts.includes(name) ? [{ name, text }] : []))
    .toSorted((a, b) => b.text.length - a.text.length)[0];
}
