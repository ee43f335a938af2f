// The rule for values that nothing marks as sensitive, shared by all commands that write code: a text looks like a secret
// if its name ends in a word such as `password`, or if it has a private key, a URL with a password or a known token.

import { isRecord } from "@landform/diagnostics";
import { hasSecretFormat, isSecretName } from "@landform/lint";
import { type Data, parseDocument, textAt } from "../plain/data.js";

export interface NamedText {
  /** The attribute or key under which the text stands. */
  readonly name: string;
  readonly text: string;
}

/** Whether `text` is a secret or has one, also in base64. `name` is the attribute or key under which it stands. */
export function looksSecret(text: string, name = ""): boolean {
  const hasSecret = (each: string): boolean =>
    hasSecretFormat(each) || assignsSecret(each) || namedSecrets(each, name).length > 0;
  return hasSecret(text) || (base64.test(text) && hasSecret(Buffer.from(text, "base64").toString()));
}

/** Whether `text` is a secret as a whole, because of its name. `dbPassword` counts as `db_password`. */
export function isNamedSecret(text: string, name: string): boolean {
  const words = name.replace(/(?<=[a-z])(?=[A-Z])|[.:/ -]/g, "_");
  const hasSecretName = (isSecretName(words) || furtherNames.test(words)) && !idempotencyToken.test(words);
  return hasSecretName && text !== "" && !switchOrArn.test(text);
}

/** The strings in `data` that are secrets because of their names. */
export function namedSecrets(data: unknown, name = ""): readonly string[] {
  return namedTexts(data, name).flatMap((each) => (isNamedSecret(each.text, each.name) ? each.text : []));
}

/** The strings in `data`. A JSON document stands for the strings in it. */
export function namedTexts(data: unknown, name = ""): readonly NamedText[] {
  if (typeof data === "string") {
    const document = parseDocument(data);
    return document === undefined ? [{ name, text: data }] : namedTexts(document, name);
  }
  if (Array.isArray(data)) return data.flatMap((each) => namedTexts(each, name));
  return isRecord(data) ? Object.keys(data).flatMap((key) => namedTexts(data[key], nameOfMember(data, key))) : [];
}

/** In a list of settings, as a container has it, `{ name = "PASSWORD", value = ... }` gives a name to a value. */
export function nameOfMember(parent: Data, key: string): string {
  return /^value$/i.test(key)
    ? (["name", "Name", "key", "Key"].flatMap((each) => textAt(parent, each) ?? [])[0] ?? key)
    : key;
}

const base64 = /^[\w+/]{16,}={0,2}$/;

/** These are too vague for a finding of `lint`, but reason enough not to write a value. */
const furtherNames = /(?:^|[_-])(?:secret|pass|pwd|credentials?)$/i;
const idempotencyToken = /(?:creation|client|idempotency|request)_token$/i;
const switchOrArn = /^(?:true|false|arn:\S+)$/i;

/** The value is not consumed, because it may have further settings. One that starts with `$` or a bracket is no literal. */
const settings = /(?<![\w.-])([\w.-]+)["']?[ \t]*[=:](?=([ \t]*["']?)([^\s"'$`{[(][^\s"']{0,16}))/g;

/** Whether a script, a connection string or a file of settings has something like `PASSWORD=...`. */
function assignsSecret(text: string): boolean {
  return [...text.matchAll(settings)].some(([start, name = "", gap, value = ""]) => {
    // In an ARN or in a permission such as "secretsmanager:GetSecretValue", a colon only separates words.
    const isSeparator = start === `${name}:` && gap === "";
    return !isSeparator && isNamedSecret(value.replace(/[,;]$/, ""), name);
  });
}
