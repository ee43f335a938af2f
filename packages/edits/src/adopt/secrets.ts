import { type Value, withoutMarksDeep } from "@landform/cty";
import { type Diagnostic, isRecord } from "@landform/diagnostics";
import { hasSecretFormat, isSecretName } from "@landform/lint";
import { createSecretMasker, isPlainWord, maskDiagnostic, type SecretMasker } from "@landform/plan";
import { hasSensitive, type ObjectSchema, shapeOf } from "@landform/schema";
import { type Data, identifierNames, parseDocument, plain, stringsIn, textAt } from "./data.js";
import type { FoundObject } from "./objects/find-objects.js";
import type { ManagedObjects } from "./objects/managed-objects.js";
import type { AdoptingRoot } from "./session.js";

/** Stores of parameters mark all their values, so short texts and plain words are followed only if a name says that they are secret. */
const shortestFollowed = 6;

/**
 * Knows the strings that must not be written or shown: what a schema, a state or a variable marks as sensitive, and what looks
 * like a secret by its name or its format. Copies count too, also inside other strings and encodings.
 */
export class Secrets {
  readonly #masker: SecretMasker;
  readonly #marked: ReadonlySet<string>;
  readonly #public: ReadonlySet<string>;

  constructor(objects: readonly FoundObject[], managed: ManagedObjects, root: AdoptingRoot) {
    const declared = root.project.root.module.variables;
    const marked = [
      ...objects.flatMap(sensitiveStrings),
      ...managed.all.flatMap(({ secrets }) => secrets),
      ...[...root.variables].flatMap(([name, { value }]) =>
        declared.get(name)?.sensitive || declared.get(name)?.ephemeral ? stringsOf(value) : [],
      ),
    ];
    // A store of parameters marks all its values, and many are the IDs, names or regions of other objects.
    this.#public = new Set([
      ...objects.flatMap((each) =>
        publicStrings(each.data, sensitiveStrings(each), each.identity && plain(each.identity)),
      ),
      ...managed.all.flatMap(({ data, secrets, identity }) => publicStrings(data, secrets, identity)),
    ]);
    this.#marked = new Set(marked);
    const named = objects.flatMap(({ data }) => namedSecrets(data));
    const isFollowed = (text: string): boolean => text.length >= shortestFollowed && !isPlainWord(text);
    const followed = [
      ...marked.flatMap(secretParts).filter(isFollowed),
      ...named.filter(({ length }) => length >= 4),
    ].filter((text) => !this.#public.has(text));
    this.#masker = createSecretMasker(followed);
  }

  /** Whether `text` is a secret or has one. `name` is the attribute or key under which it stands. */
  isSecret(text: string, name = ""): boolean {
    if (text === "" || this.#public.has(text)) return false;
    const looksSecret = (each: string): boolean =>
      assignsSecret(each) || namedSecrets(each, name).length > 0 || hasSecretFormat(each);
    const decoded = /^[\w+/]{16,}={0,2}$/.test(text) ? Buffer.from(text, "base64").toString() : "";
    return looksSecret(text) || (decoded !== "" && looksSecret(decoded)) || this.#masker.hasSecret(text);
  }

  /** Whether `text` is a secret as a whole, because of its name. */
  isNamedSecret(text: string, name = ""): boolean {
    return text !== "" && hasSecretName(name, text);
  }

  /** Whether `text` equals a sensitive value, however short, and is not the name of something else. */
  isSensitiveValue(text: string): boolean {
    return this.#marked.has(text) && !this.#public.has(text);
  }

  mask(text: string): string {
    return this.isSensitiveValue(text) ? "(sensitive value)" : this.#masker.maskMessage(text);
  }

  maskDiagnostic(diagnostic: Diagnostic): Diagnostic {
    return maskDiagnostic(diagnostic, this.#masker);
  }
}

/** In a list of settings, as a container has it, `{ name = "PASSWORD", value = ... }` gives a name to a value. */
export function nameOfMember(parent: Data, key: string): string {
  return /^value$/i.test(key)
    ? (["name", "Name", "key", "Key"].flatMap((each) => textAt(parent, each) ?? [])[0] ?? key)
    : key;
}

/** `dbPassword` counts as `db_password`. A switch or the ARN of a secret is no secret. */
function hasSecretName(name: string, text: string): boolean {
  const words = name.replace(/(?<=[a-z])(?=[A-Z])|[.:/ ]/g, "_");
  const isSecretWord = isSecretName(words) || /(?:^|[_-])(?:secret|pass|pwd|credentials?)$/i.test(words);
  const isIdempotencyToken = /(?:creation|client|idempotency|request)_token$/i.test(words);
  return isSecretWord && !isIdempotencyToken && !/^(?:true|false|arn:\S+)$/i.test(text);
}

const assignments = /([\w.-]+)["']?[ \t]*[=:][ \t]*["']?([^\s"'$`{[(][^\s"']{3,})/g;

/** Whether a script, a connection string or a file of settings has something like `PASSWORD=...`. */
function assignsSecret(text: string): boolean {
  if (text.startsWith("arn:") || !/pass|pwd|secret|token|key|credential/i.test(text)) return false;
  // The names of permissions, such as "secretsmanager:GetSecretValue", have no blank after the colon.
  const isPermission = (found: string): boolean => /^[\w.-]+:\S/.test(found);
  return [...text.matchAll(assignments)].some(
    ([found, name = "", value = ""]) => !isPermission(found) && hasSecretName(name, value),
  );
}

function namedSecrets(data: unknown, name = ""): readonly string[] {
  if (typeof data === "string") {
    const document = parseDocument(data);
    return document === undefined ? (hasSecretName(name, data) ? [data] : []) : namedSecrets(document);
  }
  if (Array.isArray(data)) return data.flatMap((each) => namedSecrets(each, name));
  return isRecord(data) ? Object.keys(data).flatMap((key) => namedSecrets(data[key], nameOfMember(data, key))) : [];
}

/** A secret that is a JSON document also has hosts, ports and user names, which other objects show openly. */
function secretParts(text: string): readonly string[] {
  const document = parseDocument(text);
  return document === undefined ? [text] : [...namedSecrets(document), ...stringsIn(document).filter(looksRandom)];
}

function looksRandom(text: string): boolean {
  return text.length >= 12 && /\d/.test(text) && /[a-z]/i.test(text) && !/[.:]/.test(text);
}

function sensitiveStrings({ schema, data }: FoundObject): readonly string[] {
  return hasSensitive(schema) ? sensitiveIn(schema, data) : [];
}

/** Marks would cover a whole set of blocks, with the names and numbers beside the secret. */
function sensitiveIn(schema: ObjectSchema, data: unknown): readonly string[] {
  if (!isRecord(data)) return [];
  return shapeOf(schema).members.flatMap((member) => {
    const value = data[member.name];
    if (member.kind === "attribute" && member.schema.sensitive) return stringsIn(value);
    const inner = member.kind === "block" ? member.schema.block : member.schema.nestedType;
    const nesting = member.kind === "block" ? member.schema.nesting : member.schema.nestedType?.nesting;
    const elements = nesting === "map" && isRecord(value) ? Object.values(value) : [value].flat();
    return inner ? elements.flatMap((each) => sensitiveIn(inner, each)) : [];
  });
}

function stringsOf(value: Value | undefined): readonly string[] {
  return value ? stringsIn(plain(withoutMarksDeep(value).value)) : [];
}

/** What names an object, unless the object itself says that it is a secret. */
function publicStrings(data: Data, secrets: readonly string[], identity: unknown): readonly string[] {
  const names = [...identifierNames, "name"].flatMap((name) => textAt(data, name) ?? []);
  return [...names, ...stringsIn(identity)].filter((text) => !secrets.some((secret) => isWithin(secret, text)));
}

function isWithin(secret: string, text: string): boolean {
  return secret === text || (secret.length >= shortestFollowed && !isPlainWord(secret) && text.includes(secret));
}
