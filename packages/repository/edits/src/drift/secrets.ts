import type { AbsResourceInstance } from "@landform/addrs";
import { containsMarked, isSecret, plainKey, type Value, walkValue, withoutMarksDeep } from "@landform/cty";
import { looksSecret, type NamedText, nameOfElement, nameOfMember, stringsWithKeyNames } from "@landform/lint/secrets";
import {
  createSecretMasker,
  type OutsideChange,
  type ResourceInstanceChange,
  type SecretMasker,
  textsIn,
} from "@landform/plan";
import type { SchemaCatalog } from "@landform/project";
import { hasSensitive, markSensitive } from "@landform/schema";
import { decodeObject } from "@landform/state";
import { toPlainJson, toPlainObject } from "../plain/data.js";
import type { Planned } from "../proof/planned.js";
import { knownIdsOf } from "../secrets/outside-secrets.js";
import { listOf, pathsWhere, primitiveText, type Step, valueAtPath } from "./values/parts.js";

/** Shorter secrets are not searched for in other values, because ordinary names and sizes would match. */
const leastLength = 6;

/** The secrets of one plan. A value that was typed into a console has no mark, so it is also judged by its text and its name. */
export class Secrets {
  readonly texts: readonly string[];
  readonly isKnownId: (word: string) => boolean;
  readonly #isCleared: (address: AbsResourceInstance) => boolean;
  /**
   * Finds whole secrets, and also the strings inside secret documents. Many of those are public, such as the image in a
   * manifest that has a password.
   */
  readonly #withParts: SecretMasker;
  readonly #withoutParts: SecretMasker;

  /**
   * `isCleared` is true for the objects of `-not-secret`. Their values are secret only if they are sensitive, or copies
   * of a sensitive value.
   */
  constructor(planned: Planned, schemas: SchemaCatalog, isCleared: (address: AbsResourceInstance) => boolean) {
    this.isKnownId = knownIdsOf(planned.plan);
    this.#isCleared = isCleared;
    const values = secretValues(planned, schemas);
    const textsOf = (own: readonly Value[]): readonly string[] => [
      ...new Set([...(planned.secrets ?? []), ...own.flatMap(textsIn)]),
    ];
    const isLong = (text: string): boolean => text.length >= leastLength;
    // Leave out values that are only concealed and not sensitive. They are a provider's copy of a secret document, in
    // which even the public parts are concealed.
    const originals = values.filter(({ marks }) => marks.has("sensitive") || !marks.has("concealed"));
    this.texts = textsOf(values);
    this.#withParts = createSecretMasker(this.texts.filter(isLong));
    this.#withoutParts = createSecretMasker(
      textsOf(originals).filter((text) => isLong(text) && !isJsonOrMultiline(text)),
    );
  }

  /**
   * For `write`, whether keeping the change would put a new secret into the code. For `show`, whether the old or the
   * new value has one.
   */
  forbids(use: "write" | "show", object: ResourceInstanceChange, leaf: OutsideChange): boolean {
    return this.#findsSecret(use, object, leaf, !this.#isCleared(object.address));
  }

  /** Whether the new value is sensitive or has the text of a sensitive value, which nobody can overrule. */
  isMarked(object: ResourceInstanceChange, leaf: OutsideChange): boolean {
    return this.#findsSecret("write", object, leaf, false);
  }

  #findsSecret(
    use: "write" | "show",
    { change }: ResourceInstanceChange,
    leaf: OutsideChange,
    scans: boolean,
  ): boolean {
    if (leaf.isSecret) return true;
    const keys = leaf.path.map(plainKey);
    const steps = keys.map((key): Step => (typeof key === "string" ? key : { index: key }));
    const parent = valueAtPath(withoutMarksDeep(change.before).value, steps.slice(0, -1));
    const member = nameOfMember(toPlainObject(parent), keys.findLast((key) => typeof key === "string") ?? "");
    const last = keys.at(-1);
    const name =
      typeof last === "number" ? nameOfElement(listOf(parent)?.map(primitiveText) ?? [], last, member) : member;
    // If the old value is in plain code and also in a secret document, treat this attribute as a public part of that
    // document.
    const isPublicPart = leaf.planned && textsIn(leaf.planned).some((text) => this.#withParts.hasSecret(text));
    const masker = isPublicPart ? this.#withoutParts : this.#withParts;
    const secretsIn = (value: Value | undefined): readonly string[] =>
      textsOfValue(name, value)
        .filter((each) => masker.hasSecret(each.text) || (scans && looksSecret(each.text, each.name, this.isKnownId)))
        .map(({ text }) => text);
    const old = secretsIn(leaf.planned);
    const wanted = secretsIn(leaf.wanted);
    return use === "show" ? old.length + wanted.length > 0 : wanted.some((text) => !old.includes(text));
  }
}

function isJsonOrMultiline(text: string): boolean {
  return /^\s*[[{]|\n./.test(text);
}

function textsOfValue(name: string, value: Value | undefined): readonly NamedText[] {
  if (value === undefined) return [];
  // A number is never a secret because of its name, but it can be a copy of a sensitive value.
  const numbers = pathsWhere(value, ({ type }) => type.kind === "number").map((path) => ({
    name: "",
    text: primitiveText(valueAtPath(value, path)) ?? "",
  }));
  return [...stringsWithKeyNames(toPlainJson(value), name), ...numbers];
}

function secretValues({ project, plan }: Planned, schemas: SchemaCatalog): readonly Value[] {
  const variables = [...project.root.module.variables.values()].flatMap((variable) => {
    const value = plan.metadata.inputs?.get(variable.name)?.value ?? variable.default;
    return value && (variable.sensitive || variable.ephemeral) ? value : [];
  });
  const objects = [...plan.changes, ...plan.drift].flatMap(({ change }) => [change.before, change.after]);
  const data = [...plan.priorState.resources.values()].flatMap(({ resource, provider, instances }) => {
    const schema = resource.mode === "data" ? schemas.schemaOf(provider.provider, resource) : undefined;
    if (schema === undefined || !hasSensitive(schema.block)) return [];
    const decoded = [...instances.values()].flatMap(({ current }) =>
      current ? decodeObject(current, { schema }) : [],
    );
    return decoded.flatMap((object) => ("kind" in object ? [] : markSensitive(object.value, schema.block)));
  });
  return [...variables, ...[...objects, ...data, ...plan.variables.values()].flatMap(markedParts)];
}

function markedParts(value: Value): readonly Value[] {
  const parts: Value[] = [];
  walkValue(value, (_, part) => {
    if (isSecret(part.marks)) parts.push(part);
    return !isSecret(part.marks) && containsMarked(part);
  });
  return parts;
}
