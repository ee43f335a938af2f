import {
  asBool,
  asList,
  asMap,
  asNumber,
  asString,
  formatNumber,
  isWhollyKnown,
  type Value,
  withoutMarks,
} from "@landform/cty";

// Texts that are equal exactly if values are, whatever their marks and their types' names. They hold secrets, and are only hashed.

/** `isBlank` picks paths whose values count as unknown. */
export function valueText(value: Value, isBlank?: (path: string) => boolean, path = ""): string {
  if (value.kind === "unknown" || isBlank?.(path)) return "?";
  if (value.kind === "null") return "null";
  const { value: bare } = withoutMarks(value);
  if (bare.type.kind === "string") return JSON.stringify(asString(bare));
  if (bare.type.kind === "number") return formatNumber(asNumber(bare));
  if (bare.type.kind === "bool") return String(asBool(bare));
  if (bare.type.kind === "set") {
    const elements = asList(bare).map((each) => valueText(each));
    return `<${elements.sort().join()}>`;
  }
  const parts = [...(partsOf(bare) ?? [])].map(([step, part]) => `${step}:${valueText(part, isBlank, path + step)}`);
  return isSequence(bare) ? `[${parts.join()}]` : `{${parts.join()}}`;
}

/** Both sides of each part that differs, and nothing about the others. Empty if the values are equal. */
export function differenceText(before: Value | undefined, after: Value | undefined): string {
  const [old, planned] = [before && partsOf(before), after && partsOf(after)];
  // An insertion shifts the elements of a list, so only lists of one length are compared by element.
  const isAligned =
    before && after && isSequence(before) === isSequence(after) && (!isSequence(after) || old?.size === planned?.size);
  if (old === undefined || planned === undefined || !isAligned) {
    const [from, to] = [before, after].map((side) => (side === undefined ? "absent" : valueText(side)));
    return from === to ? "" : `(${from}>${to})`;
  }
  const parts = [...new Set([...old.keys(), ...planned.keys()])].sort().flatMap((step) => {
    const difference = differenceText(old.get(step), planned.get(step));
    return difference === "" ? [] : `${step}:${difference}`;
  });
  return parts.length === 0 ? "" : `{${parts.join()}}`;
}

/** The paths of the unknown parts. The elements of a set have no paths, so a set counts as a whole. */
export function unknownPaths(value: Value, path = ""): readonly string[] {
  if (isWhollyKnown(value)) return [];
  const parts = partsOf(value);
  return parts === undefined ? [path] : [...parts].flatMap(([step, part]) => unknownPaths(part, path + step));
}

function isSequence({ type }: Value): boolean {
  return type.kind === "list" || type.kind === "tuple";
}

/** The attributes or elements, each by its step of a path. */
function partsOf(value: Value): ReadonlyMap<string, Value> | undefined {
  if (value.kind !== "known") return undefined;
  const { value: bare } = withoutMarks(value);
  if (isSequence(bare)) return new Map(asList(bare).map((part, index) => [`[${index}]`, part]));
  if (bare.type.kind !== "map" && bare.type.kind !== "object") return undefined;
  return new Map([...asMap(bare)].map(([key, part]) => [JSON.stringify(key), part]));
}
