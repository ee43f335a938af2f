import {
  asNumber,
  asString,
  attributeStep,
  formatNumber,
  formatPath,
  type Path,
  type Value,
  valuesEqual,
  walkValue,
  withoutMarksDeep,
} from "@landform/cty";
import { memoize } from "@landform/diagnostics";
import { attributeAtPath, type BlockSchema } from "@landform/schema";
import { valueAt } from "../../resource/value-at.js";

export interface ArgumentText {
  readonly path: Path;
  readonly text: string;
}

/**
 * The known, non-empty strings in an object's arguments. Maps are left out, because tags and labels do not identify an
 * object.
 */
export function argumentTexts(object: Value, schema: BlockSchema): readonly ArgumentText[] {
  return argumentsAs(textOf, object, schema);
}

/** Like `argumentTexts`, but with numbers as well, because a port or a priority may have to be unique too. */
export function argumentScalars(object: Value, schema: BlockSchema): readonly ArgumentText[] {
  return argumentsAs(scalarOf, object, schema);
}

function argumentsAs(format: typeof textOf, object: Value, schema: BlockSchema): readonly ArgumentText[] {
  const texts: ArgumentText[] = [];
  walkValue(unmarked(object), (path, value) => {
    const attribute = attributeAtPath(schema, path);
    const isResult = attribute !== undefined && attribute.required !== true && attribute.optional !== true;
    if (isResult || formatPath(path) === ".id" || value.type.kind === "map") return false;
    const text = format(value);
    if (text !== undefined && text !== "") texts.push({ path, text });
    return true;
  });
  return texts;
}

const nameArguments = [".name", ".filename"];
const identifiers = ["id", "arn", "self_link"];

/**
 * The arguments that probably are an object's name: `name`, `filename`, and any argument with which the object's ID
 * ends, such as the `bucket` of an S3 bucket.
 */
export function namesOf(object: Value, schema: BlockSchema): readonly ArgumentText[] {
  const ids = identifiersOf(object).map(delimited);
  return argumentTexts(object, schema).filter(
    ({ path, text }) => nameArguments.includes(formatPath(path)) || ids.some((id) => id.endsWith(delimited(text))),
  );
}

/** The values of `id`, `arn` and `self_link`, as far as `object` has them. */
export function identifiersOf(object: Value): readonly string[] {
  return identifiers.flatMap((name) => attributeText(object, name) ?? []);
}

/**
 * Whether the ID of `object` consists only of strings and numbers from `config`, joined by punctuation, as in
 * `shop:reader`. The service then cannot have two objects with these arguments.
 */
export function isIdMadeOf(object: Value, config: Value, schema: BlockSchema): boolean {
  const id = attributeText(object, "id");
  if (id === undefined) return false;
  const longestFirst = argumentScalars(config, schema).toSorted((one, other) => other.text.length - one.text.length);
  const rest = longestFirst.reduce((left, { text }) => left.replace(text, " "), id);
  return rest !== id && !/[\p{L}\p{N}]/u.test(rest);
}

/** The strings by which other objects may refer to `object`: its `id`, `arn`, `self_link` and `name`. */
export function referenceTextsOf(object: Value): readonly string[] {
  return [...identifiers, "name"].flatMap((name) => attributeText(object, name) || []);
}

/**
 * Whether the ID of `object` shows that the object is inside something called `name`. For example, the schema
 * `shop.sales` is inside `shop`.
 */
export function hasParentInId(object: Value, name: string): boolean {
  return delimited(attributeText(object, "id") ?? "")
    .slice(0, -1)
    .includes(delimited(name));
}

export function isInId(object: Value, text: string): boolean {
  return identifiers.some((name) => attributeText(object, name)?.includes(text));
}

/** Whether the object `values` has a known string or number at `path` that differs from `text`. */
export function isChangedIn(values: Value, { path, text }: ArgumentText): boolean {
  return (scalarOf(valueAt(unmarked(values), path)) ?? text) !== text;
}

/**
 * Whether two objects have equal values at `path`. False if either lacks the path, and undefined if the answer depends
 * on an unknown value.
 */
export function equalAt(path: Path, one: Value, other: Value): boolean | undefined {
  const [first, second] = [valueAt(unmarked(one), path), valueAt(unmarked(other), path)];
  return first !== undefined && second !== undefined && valuesEqual(first, second);
}

/** Turns `db.shop` into `/db/shop/`, so that a search finds `shop` in it, but not in `shop-logs`. */
export function delimited(text: string): string {
  return `/${text.replace(/[.:,|@]/g, "/")}/`;
}

export const unmarked = memoize((value: Value): Value => withoutMarksDeep(value).value);

export function textOf(value: Value | undefined): string | undefined {
  return value?.kind === "known" && value.type.kind === "string" ? asString(value) : undefined;
}

export function scalarOf(value: Value | undefined): string | undefined {
  return value?.kind === "known" && value.type.kind === "number" ? formatNumber(asNumber(value)) : textOf(value);
}

export function attributeText(object: Value, name: string): string | undefined {
  return textOf(valueAt(unmarked(object), [attributeStep(name)]));
}
