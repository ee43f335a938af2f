import { type AddressPattern, matchesPattern } from "@landform/addrs";
import { type Value, withoutMarksDeep } from "@landform/cty";
import { type Diagnostic, isRecord } from "@landform/diagnostics";
import { isNamedSecret, looksSecret, randomWords, stringsUnderSecretNames } from "@landform/lint/secrets";
import { createSecretMasker, isPlainWord, maskDiagnostic, type SecretMasker } from "@landform/plan";
import { hasSensitive, type ObjectSchema, shapeOf } from "@landform/schema";
import { type Data, identifierNames, parseDocument, stringsIn, textAt, toPlainJson } from "../plain/data.js";
import type { FoundObject } from "./objects/found-object.js";
import type { ManagedObjects } from "./objects/managed-objects.js";
import type { AdoptingRoot } from "./session.js";

/**
 * The shortest sensitive value whose copies are searched for in other values. Parameter stores mark all their values as
 * sensitive, even `true` or `prod`.
 */
const shortestFollowed = 6;

const runs = /[a-z\d]+/gi;

export interface SecretTest {
  /** Whether `text` is a secret or has one. `name` is the attribute or key under which it stands. */
  isSecret(text: string, name?: string): boolean;
  /** Whether all of `text` is a secret because of its name, even if it is a document. */
  isNamedSecret(text: string, name: string): boolean;
}

/**
 * Knows the strings that must not be written or shown: what a schema, a state or a variable marks as sensitive, and what looks
 * like a secret by its name or its format. Copies count too, also inside other strings and encodings.
 */
export class Secrets implements SecretTest {
  readonly #masker: SecretMasker;
  /** Masks only the values that are marked as sensitive, and not those that merely look like secrets. */
  readonly #markedMasker: SecretMasker;
  readonly #marked: ReadonlySet<string>;
  readonly #public: ReadonlySet<string>;
  /** The alphanumeric substrings of the strings that are known to be public. */
  readonly #publicRuns: ReadonlySet<string>;
  readonly #notSecret: readonly AddressPattern[];

  /**
   * `notSecret` has the `-not-secret` patterns: values in the new blocks that match them are not scanned for secrets.
   */
  constructor(
    objects: readonly FoundObject[],
    managed: ManagedObjects,
    root: AdoptingRoot,
    notSecret: readonly AddressPattern[] = [],
  ) {
    this.#notSecret = notSecret;
    const declared = root.project.root.module.variables;
    const marked = [
      ...objects.flatMap(sensitiveStrings),
      ...managed.all.flatMap(({ secrets }) => secrets),
      ...[...root.variables].flatMap(([name, { value }]) =>
        declared.get(name)?.sensitive || declared.get(name)?.ephemeral ? stringsOf(value) : [],
      ),
    ];
    // IDs and names of objects stay public even if a parameter store has them as sensitive values.
    this.#public = new Set([
      ...objects.flatMap((each) =>
        publicStrings(each.data, sensitiveStrings(each), each.identity && toPlainJson(each.identity)),
      ),
      ...managed.all.flatMap(({ data, secrets, identity }) => publicStrings(data, secrets, identity)),
    ]);
    this.#publicRuns = new Set([...this.#public].flatMap((text) => text.match(runs) ?? []));
    this.#marked = new Set(marked);
    const named = objects.flatMap(({ data }) => stringsUnderSecretNames(data));
    const isFollowed = (text: string): boolean => text.length >= shortestFollowed && !isPlainWord(text);
    const isPrivate = (text: string): boolean => !this.#public.has(text);
    const markedParts = marked.flatMap(secretParts).filter(isFollowed).filter(isPrivate);
    this.#markedMasker = createSecretMasker(markedParts);
    this.#masker = createSecretMasker([...markedParts, ...named.filter((text) => text.length >= 4 && isPrivate(text))]);
  }

  isSecret(text: string, name = ""): boolean {
    if (text === "" || this.#public.has(text)) return false;
    const isKnownId = (word: string): boolean =>
      randomWords(word.replace(runs, (run) => (this.#publicRuns.has(run) ? "" : run))).length === 0;
    return looksSecret(text, name, isKnownId) || this.#masker.hasSecret(text);
  }

  isNamedSecret(text: string, name: string): boolean {
    return isNamedSecret(text, name);
  }

  /** The secret test for one new block. `-not-secret` can turn off the scan, but never unmasks a sensitive value. */
  forBlock({ type, name }: { readonly type: string; readonly name: string }): SecretTest {
    const address = { module: [], resource: { mode: "managed", type, name }, key: undefined } as const;
    if (!this.#notSecret.some((pattern) => matchesPattern(pattern, address))) return this;
    return {
      isSecret: (text) => !this.#public.has(text) && this.#markedMasker.hasSecret(text),
      isNamedSecret: () => false,
    };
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

/**
 * The strings of a secret to search for elsewhere. Of a JSON document only the secret-looking ones count, since it also
 * has hosts and user names that are public.
 */
function secretParts(text: string): readonly string[] {
  const document = parseDocument(text);
  return document === undefined
    ? [text]
    : [...stringsUnderSecretNames(document), ...stringsIn(document).filter(looksRandom)];
}

function looksRandom(text: string): boolean {
  return text.length >= 12 && /\d/.test(text) && /[a-z]/i.test(text) && !/[.:]/.test(text);
}

function sensitiveStrings({ schema, data }: FoundObject): readonly string[] {
  return hasSensitive(schema) ? stringsSensitiveBySchema(schema, data) : [];
}

/**
 * The strings that the schema declares as sensitive. Marks are not used, because they would cover a whole set of
 * blocks, with its public values.
 */
function stringsSensitiveBySchema(schema: ObjectSchema, data: unknown): readonly string[] {
  if (!isRecord(data)) return [];
  return shapeOf(schema).members.flatMap((member) => {
    const value = data[member.name];
    if (member.kind === "attribute" && member.schema.sensitive) return stringsIn(value);
    const inner = member.kind === "block" ? member.schema.block : member.schema.nestedType;
    const nesting = member.kind === "block" ? member.schema.nesting : member.schema.nestedType?.nesting;
    const elements = nesting === "map" && isRecord(value) ? Object.values(value) : [value].flat();
    return inner ? elements.flatMap((each) => stringsSensitiveBySchema(inner, each)) : [];
  });
}

function stringsOf(value: Value | undefined): readonly string[] {
  return value ? stringsIn(toPlainJson(withoutMarksDeep(value).value)) : [];
}

/** An object's IDs and names, except those that contain one of its own secrets. */
function publicStrings(data: Data, secrets: readonly string[], identity: unknown): readonly string[] {
  const names = [...identifierNames, "name"].flatMap((name) => textAt(data, name) ?? []);
  return [...names, ...stringsIn(identity)].filter((text) => !secrets.some((secret) => secretAppearsIn(secret, text)));
}

function secretAppearsIn(secret: string, text: string): boolean {
  return secret === text || (secret.length >= shortestFollowed && !isPlainWord(secret) && text.includes(secret));
}
