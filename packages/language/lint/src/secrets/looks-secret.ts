// The one rule for values that nothing marks as sensitive, such as those that were typed into a console. A text looks like a
// secret if a scanner's rule matches, if its name has a word such as `password`, or if it is long and random.

import { isRecord, parseShape } from "@landform/diagnostics";
import { hasPositionalSecret, isSecretArgument } from "./command-lines.js";
import { randomWords } from "./random-text.js";
import { matchesScannerRule } from "./scanner-rules.js";
import { hasSecretFormat } from "./secret-formats.js";
import { isNamedSecret, isNameOfPublicValue } from "./secret-names.js";

export interface NamedText {
  /** The attribute or key under which the text stands. */
  readonly name: string;
  readonly text: string;
}

/**
 * Whether `text` is a secret or has one, also in base64. `name` is the attribute or key under which it stands. Text that
 * only looks random is no secret if `isKnownId` accepts it as a whole, or accepts each of its random words.
 */
export function looksSecret(text: string, name = "", isKnownId: (word: string) => boolean = () => false): boolean {
  if (
    matchesKnownSecretFormat(text) ||
    containsSecretAssignment(text) ||
    stringsUnderSecretNames(text, name).length > 0
  )
    return true;
  const decoded = base64.test(text) ? Buffer.from(text, "base64").toString() : "";
  if (hasEncodedLogin(`${name}=${text}`)) return true;
  if (isReadableText(decoded)) return looksSecret(decoded, name, isKnownId);
  if (matchesKnownSecretFormat(decoded) || containsSecretAssignment(decoded)) return true;
  return stringsWithKeyNames(text, name).some(
    (each) => !isNameOfPublicValue(each.name) && !isKnownId(each.text) && !randomWords(each.text).every(isKnownId),
  );
}

/** The strings in `data` that are secrets because of their names. */
export function stringsUnderSecretNames(data: unknown, name = ""): readonly string[] {
  return stringsWithKeyNames(data, name).flatMap((each) => (isNamedSecret(each.text, each.name) ? each.text : []));
}

/** The strings in `data`. A JSON document stands for the strings in it. */
export function stringsWithKeyNames(data: unknown, name = ""): readonly NamedText[] {
  if (typeof data === "string") {
    const document = /^\s*[[{]/.test(data) ? parseShape(data, isCollection) : undefined;
    return document === undefined ? [{ name, text: data }] : stringsWithKeyNames(document, name);
  }
  if (Array.isArray(data))
    return data.flatMap((each, index) => stringsWithKeyNames(each, nameOfElement(data, index, name)));
  return isRecord(data)
    ? Object.keys(data).flatMap((key) => stringsWithKeyNames(data[key], nameOfMember(data, key)))
    : [];
}

function isCollection(data: unknown): data is object {
  return Array.isArray(data) || isRecord(data);
}

/**
 * The name to judge a member by. In `{ name = "PASSWORD", value = "x" }`, that of `value` is `PASSWORD`. Otherwise it
 * is the key.
 */
export function nameOfMember(parent: Readonly<Record<string, unknown>>, key: string): string {
  const names = /^value$/i.test(key) ? [parent.name, parent.Name, parent.key, parent.Key] : [];
  return names.find((name): name is string => typeof name === "string" && name !== "") ?? key;
}

/** The name to judge an element by: that of its list, unless it is a password as in `["--password", "x"]`. */
export function nameOfElement(list: readonly unknown[], index: number, name: string): string {
  return isSecretArgument(list, index) ? "password" : name;
}

const base64 = /^[\w+/]{16,}={0,2}$/;

/** Patterns of common credentials that secretlint's rules miss, and that need not be long or look random. */
const furtherForms = Object.values({
  awsAccessKey: /\b(?:AKIA|ASIA)[A-Z\d]{16}\b/,
  gitLabToken: /\bgl[a-z]{1,4}t-[\w-]{20}/,
  onePasswordKey: /\bA3-[A-Z\d]{6}-[A-Z\d-]{29,30}\b/,
  httpAuthorization: /^(?:Basic|Bearer) [\w.+/=-]{16,}$/,
  curlWithPassword: /\bcurl\b.{0,200} (?:-u ?|--user[ =])["']?[^\s:]+:[^\s$]/,
});

function matchesKnownSecretFormat(text: string): boolean {
  return (
    hasSecretFormat(text) ||
    furtherForms.some((form) => form.test(text)) ||
    hasPositionalSecret(text) ||
    matchesScannerRule(text)
  );
}

const authSettings = /auth["']? ?[=:] ?["']?([a-z\d+/]{8,})/gi;

/** Docker and npm keep `USER:PASSWORD` in base64 under `auth`. A short one does not look random. */
function hasEncodedLogin(text: string): boolean {
  return [...text.matchAll(authSettings)].some(([, encoded = ""]) =>
    /^[\w.@$+-]+:[ -~]+\n?$/.test(Buffer.from(encoded, "base64").toString()),
  );
}

/** Whether decoded base64 is readable text with spaces, and not the random bytes of a key. */
function isReadableText(text: string): boolean {
  return /\s/.test(text) && !/[^\P{Cc}\s]|\uFFFD/u.test(text);
}

/**
 * Matches `NAME=VALUE` and `NAME: VALUE`. The value is only looked ahead at, because it may contain further settings. A
 * value that starts with `$` or a bracket is code, and does not match.
 */
const settings = /(?<![\w.-])([\w.-]+)["']?[ \t]*[=:](?=([ \t]*["']?)([^\s"'$`{[(][^\s"']{0,16}))/g;

/** Whether a script, a connection string or a file of settings has something like `PASSWORD=...`. */
function containsSecretAssignment(text: string): boolean {
  return [...text.matchAll(settings)].some(([start, name = "", gap, value = ""]) => {
    // In an ARN or in a permission such as "secretsmanager:GetSecretValue", a colon only separates words.
    const isSeparator = start === `${name}:` && gap === "";
    return !isSeparator && isNamedSecret(value.replace(/[,;]$/, ""), name);
  });
}
