import { asList, asMap, asString, type Value } from "@landform/cty";
import { isValidIdentifier } from "@landform/hcl";

/** The keys that the instances of a block get in place of their indexes. */
export interface Keys {
  /** By index. */
  readonly keys: readonly string[];
  /** For a list of objects: the attribute that has the key. */
  readonly attribute?: string;
}

/** Keys that fit all of `lists`. One set of `moved` blocks serves every caller, so an index must have one key in all. */
export function keysOfLists(lists: readonly Value[]): Keys | undefined {
  const isList = ({ kind, type, marks }: Value): boolean =>
    kind === "known" && marks.size === 0 && (type.kind === "list" || type.kind === "tuple");
  if (!lists.every(isList)) return undefined;
  const rows = lists.map(asList).sort((a, b) => b.length - a.length);
  const names = [...(fieldsOf(rows[0]?.[0])?.keys() ?? [])].filter((name) => isValidIdentifier(name));
  const likely = names.filter((name) => /^(?:name|key|id)$/.test(name)).reverse();
  for (const attribute of names.length === 0 ? [undefined] : [...likely, ...names]) {
    const texts = rows.map((row) => row.map((one) => keyText(attribute ? fieldsOf(one)?.get(attribute) : one)));
    const keys = [...new Set(texts[0]?.flatMap((key) => key ?? []))];
    const fits = texts.every((row) => row.every((key, index) => key !== undefined && key === keys[index]));
    if (fits && keys.length > 0) return { keys, ...(attribute && { attribute }) };
  }
  return undefined;
}

function fieldsOf(value: Value | undefined): ReadonlyMap<string, Value> | undefined {
  const isObject = value?.kind === "known" && (value.type.kind === "object" || value.type.kind === "map");
  return isObject && value.marks.size === 0 ? asMap(value) : undefined;
}

function keyText(value: Value | undefined): string | undefined {
  return value?.kind === "known" && value.type.kind === "string" && value.marks.size === 0
    ? asString(value)
    : undefined;
}
