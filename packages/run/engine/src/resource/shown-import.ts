import { conceal, stringValue, transformValue, tupleValue, type Value } from "@landform/cty";
import { type Change, textOf, textsIn } from "@landform/plan";
import { withCopiesConcealed } from "./marks.js";
import type { ResourceInstance } from "./resource-block.js";

type ImportSource = NonNullable<Change["importing"]>;

/** An import's id and identity as events and messages show them. */
export function shownImport({ id = "", identity, concealed }: ImportSource): { id: string; identity?: Value } {
  return concealed === true ? { id: "(sensitive value)" } : { id, ...(identity && { identity }) };
}

/** The id and identity with their marks, if they are secret. */
export function importSecret({ id, identity, concealed }: ImportSource): Value | undefined {
  const source = identity ?? (id === undefined ? undefined : stringValue(id));
  return concealed === true ? source && conceal(source, secretLabel) : undefined;
}

/** Conceal the attributes of an imported object that repeat a secret id or identity. */
export function concealImported(value: Value, instance: ResourceInstance, source: ImportSource): Value {
  const secret = importSecret(source);
  if (secret === undefined) return withCopiesConcealed(value, instance);
  const texts = new Set(textsIn(secret));
  const marked = transformValue(value, (_, part) => (texts.has(textOf(part)) ? conceal(part, secretLabel) : part));
  return withCopiesConcealed(
    marked,
    instance,
    tupleValue([...texts].map((text) => conceal(stringValue(text), secretLabel))),
  );
}

const secretLabel = "the sensitive id of an import block";
