// A provider gets values without marks, so the copies that it makes of a secret have none. This is the only search for them.

import { type AbsResource, configResourceOf, formatConfigResource } from "@landform/addrs";
import {
  applyPath,
  attributeStep,
  concealedPaths,
  concealingMarks,
  containsMarked,
  formatPath,
  hasIngredients,
  isSecret,
  type Marks,
  markAtPaths,
  type Path,
  type PathMarks,
  pathStartsWith,
  rawEquals,
  secretLabelsOf,
  type Value,
  walkValue,
  withoutMarksDeep,
  withoutMarksDeepWithPaths,
} from "@landform/cty";
import { attributeAtPath, type BlockSchema, sensitivePaths } from "@landform/schema";
import type { StoredObject } from "@landform/state";
import { outermost } from "./conceal-plan.js";
import { copyFinder, isSearchable } from "./copy-finder.js";
import { earlierSecrets } from "./earlier-secrets.js";
import { isPlainPart, type SecretTexts, secretTextsOf } from "./secret-texts.js";
import { keysOf, minDigits, textOf, textsIn } from "./value-texts.js";

/** The object that a provider has returned a value for. */
export interface ProviderObject {
  readonly address: AbsResource;
  readonly schema: BlockSchema;
  /** What the provider was given, with marks. Without it, as for a stored object, the value's own marks count. */
  readonly config?: Value | undefined;
}

/** A marked part of an object. `value` has no marks, and `marks` are those for its copies. */
interface Secret extends PathMarks {
  readonly value: Value;
  readonly texts: readonly SecretTexts[];
  /** The places in `value` to conceal in an exact copy of it. */
  readonly repeated: readonly Path[];
}

/** `value` with each part concealed that holds a copy of a secret which the object was given or has generated. */
export function concealCopies(value: Value, object: ProviderObject): Value {
  return withCopiesOf(secretsOf(value, object), value, object);
}

/**
 * A stored object, concealed with the help of `config`, which it is about to be compared with. The state alone does not show
 * which texts of a marked document are its secrets, nor that an argument which the schema calls sensitive was given one.
 */
export function concealEarlierCopies(stored: Value, config: Value, object: Omit<ProviderObject, "config">): Value {
  const marked = markAtPaths(stored, concealedPaths(config));
  const configured = markedParts(config, object.address, true).flatMap((secret) => {
    const old = applyPath(marked, secret.path);
    if (old.kind !== "known") return [];
    const { value } = withoutMarksDeep(old);
    return [{ ...secret, value, texts: [...secret.texts, earlierSecrets(value, secret.value)] }];
  });
  if (configured.length === 0) return marked;
  const isConfigured = ({ path }: Secret): boolean => configured.some((each) => pathStartsWith(path, each.path));
  const replaced = [...configured, ...markedParts(marked, object.address).filter(isConfigured)];
  const secretLabels = new Set(replaced.flatMap(({ marks }) => secretLabelsOf(marks)));
  const bare = hasIngredients(config) ? withoutCopies(marked, secretLabels, { ...object, config }) : marked;
  const others = secretsOf(bare, object).filter((each) => !isConfigured(each));
  return withCopiesOf([...configured, ...others], bare, object);
}

function withCopiesOf(secrets: readonly Secret[], value: Value, object: ProviderObject): Value {
  if (secrets.length === 0 || value.kind !== "known") return value;
  const copies = [...repeatedArguments(value, secrets, object)];
  const openTexts = unmarkedTexts(object.config ?? value, object);
  const bySchema = sensitivePaths(value, object.schema);
  const isCredential = ({ path }: Secret): boolean =>
    bySchema.some((each) => pathStartsWith(path, each) || pathStartsWith(each, path));
  const groups = Map.groupBy(secrets, (each) => [isCredential(each), ...each.marks].join()).values();
  const searches = Array.from(groups, (group) =>
    searchFor(group, openTexts, group.some(isCredential) ? [] : namesOf(value)),
  );
  walkValue(value, (path, part) => {
    if (isSecret(part.marks) || openTexts.has(textOf(part))) return false;
    if (object.config === undefined && isArgument(object.schema, path)) return false;
    const found = path.length === 0 ? [] : searches.filter(({ isCopy }) => isCopy(part));
    copies.push(...found.map(({ marks }) => ({ path, marks })));
    return found.length === 0;
  });
  return markAtPaths(value, copies);
}

/** An object's `id` and `arn` are public, unless one is marked, or could carry a token as a URL or a document does. */
function namesOf(value: Value): readonly string[] {
  const parts = ["id", "arn"].map((name) => applyPath(value, [attributeStep(name)]));
  const known = parts.filter((part) => part.kind === "known");
  return known.some(({ marks }) => isSecret(marks))
    ? []
    : known.map(textOf).filter((text) => !/:\/\/|[\s={[]/.test(text));
}

/** Undo an earlier search for the secrets with these `secretLabels`. */
function withoutCopies(
  value: Value,
  secretLabels: ReadonlySet<string>,
  { schema, config = value }: ProviderObject,
): Value {
  const { value: plain, paths } = withoutMarksDeepWithPaths(value);
  const isCopy = ({ path, marks }: PathMarks): boolean => {
    const isResult = !isArgument(schema, path) && ["null", "pathError"].includes(applyPath(config, path).kind);
    const own = secretLabelsOf(marks);
    return (
      isResult && own.length > 0 && !marks.has("sensitive") && own.every((secretLabel) => secretLabels.has(secretLabel))
    );
  };
  return markAtPaths(
    plain,
    paths.filter((each) => !isCopy(each)),
  );
}

/** A decoded object of a state, with the marks that the state does not store. */
export function concealStored(value: Value, stored: StoredObject, object: ProviderObject): Value {
  return concealCopies(markAtPaths(value, stored.concealed ?? []), object);
}

/** The texts to mask in what a provider says about an object. */
export function objectSecrets(value: Value, object: ProviderObject): readonly string[] {
  const texts = secretsOf(value, object).flatMap((secret) => secret.texts);
  return texts
    .flatMap(({ secrets, derived }) => [...secrets.flat(), ...derived])
    .filter((text) => !isShortNumber(text));
}

function isShortNumber(text: string): boolean {
  return text.length < minDigits && !Number.isNaN(Number(text));
}

function secretsOf(value: Value, object: ProviderObject): readonly Secret[] {
  const { address, schema, config } = object;
  const own = markedParts(value, address);
  const given = config === undefined ? [] : markedParts(config, address);
  if (own.length === 0) return given;
  const bySchema = sensitivePaths(value, schema);
  // The marks inside a set move to the set.
  const isOnlyBySchema = ({ path, value: part }: Secret): boolean =>
    secretLabelsOf(marksAt(value, path)).length === 0 &&
    bySchema.some((each) => pathStartsWith(each, path) && (each.length === path.length || part.type.kind === "set"));
  const marked = config === undefined ? own.filter((each) => !isOnlyBySchema(each)) : given;
  return [...marked, ...own.filter((each) => isGenerated(each, object))];
}

function markedParts(value: Value, address: AbsResource, withUnknown = false): readonly Secret[] {
  if (!containsMarked(value)) return [];
  const { value: plain, paths } = withoutMarksDeepWithPaths(value);
  return paths.flatMap(({ path, marks }) => {
    const part = applyPath(plain, path);
    if (!(isSecret(marks) || marks.has("ephemeral"))) return [];
    if (part.kind !== "known" && !(part.kind === "unknown" && withUnknown)) return [];
    const secretLabels = secretLabelsOf(marks);
    const copyMarks = secretLabels.length > 0 ? concealingMarks(...secretLabels) : argumentMarks(address, path);
    return [{ path, value: part, marks: copyMarks, texts: [secretTextsOf(part)], repeated: secretPlaces(part) }];
  });
}

/** The marks that make the search take these stored arguments for secrets, although their schema calls them sensitive. */
export function secretArgumentMarks(address: AbsResource, names: readonly string[]): readonly PathMarks[] {
  return names.map((name) => [attributeStep(name)]).map((path) => ({ path, marks: argumentMarks(address, path) }));
}

/** The marks that name the argument at `path` as the label of a copy. */
function argumentMarks(address: AbsResource, path: Path): Marks {
  const block = formatConfigResource(configResourceOf(address));
  return concealingMarks(`the secret in ${block}${formatPath(path.slice(0, 1))}`);
}

/** Those `keys` of a collection that may be a provider's copy of a secret. A secret variable has its own rule for keys. */
export function copiedKeys(keys: readonly string[], marks: Marks): readonly string[] {
  return secretLabelsOf(marks).some((each) => /^the secret in (?!var\.)/.test(each)) ? keys.filter(isSearchable) : [];
}

function marksAt(value: Value, path: Path): Marks {
  const part = applyPath(value, path);
  return part.kind === "pathError" ? value.marks : part.marks;
}

/** Like the result of `random_password`. A data source generates nothing, and its schema says which results are secret. */
function isGenerated({ path, value }: Secret, { address, schema, config }: ProviderObject): boolean {
  const attribute = attributeAtPath(schema, path);
  if (address.resource.mode === "data" || value.type.kind !== "string") return false;
  if (attribute?.sensitive !== true || attribute.computed !== true) return false;
  return attribute.optional !== true || (config !== undefined && applyPath(config, path).kind === "null");
}

function isArgument(schema: BlockSchema, path: Path): boolean {
  const attribute = attributeAtPath(schema, path);
  return attribute !== undefined && attribute.computed !== true && attribute.nestedType === undefined;
}

/** A computed collection or dynamic value that equals an argument takes its marks, as `output` does from `terraform_data.input`. */
function repeatedArguments(value: Value, secrets: readonly Secret[], { schema }: ProviderObject): readonly PathMarks[] {
  const plain = withoutMarksDeep(value).value;
  return [...schema.attributes].flatMap(([name, { computed, type }]) => {
    if (computed !== true || type === undefined || ["string", "number", "bool"].includes(type.kind)) return [];
    const step = { kind: "attribute", name } as const;
    const copy = applyPath(plain, [step]);
    if (copy.kind !== "known" || textsIn(copy).length + keysOf(copy).length === 0) return [];
    return secrets.flatMap(({ path: [first, ...rest], marks, repeated }) => {
      if (first?.kind !== "attribute" || first.name === name) return [];
      const argument = applyPath(plain, [first]);
      if (argument.kind !== "known" || !rawEquals(argument, copy)) return [];
      return repeated.map((inner) => ({ path: [step, ...rest, ...inner], marks }));
    });
  });
}

/** The places in a marked value that are not known to be plain. */
function secretPlaces(value: Value): readonly Path[] {
  if (!hasIngredients(value)) return [[]];
  return outermost(value, (_, part) => ["string", "number"].includes(part.type.kind) && !isPlainPart(part));
}

function searchFor(
  secrets: readonly Secret[],
  openTexts: ReadonlySet<string>,
  names: readonly string[],
): { readonly marks: Marks; readonly isCopy: (part: Value) => boolean } {
  const texts = secrets.flatMap((secret) => secret.texts);
  const isInText = copyFinder(texts, openTexts, names);
  return {
    marks: secrets[0]?.marks ?? concealingMarks(),
    isCopy: (part) => isInText(textOf(part)) || (part.type.kind === "map" && keysOf(part).some(isInText)),
  };
}

/** An argument without a mark is no copy, even if it contains a secret. That is how `nonsensitive` works. */
function unmarkedTexts(given: Value, { schema, config }: ProviderObject): ReadonlySet<string> {
  const texts = new Set<string>();
  walkValue(given, (path, part) => {
    const text = part.marks.size === 0 ? textOf(part) : "";
    const isInArgument = () => path.some((_, depth) => isArgument(schema, path.slice(0, depth + 1)));
    if (text !== "" && (config !== undefined || isInArgument())) texts.add(text);
    return part.marks.size === 0;
  });
  return texts;
}
