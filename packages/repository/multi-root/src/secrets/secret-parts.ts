import { asMap, type Value, walkValue, withoutMarks } from "@landform/cty";

/** The outermost parts of `value` that are sensitive. */
export function secretParts(value: Value): readonly Value[] {
  const parts: Value[] = [];
  walkValue(value, (_, part) => {
    if (part.marks.has("sensitive")) parts.push(part);
    return !part.marks.has("sensitive");
  });
  return parts;
}

/** Whether only elements of `value` are sensitive, and none of its keys. */
export function hasPlainKeys(value: Value): boolean {
  return !secretParts(value).some(isNonEmptyMapOrObject);
}

function isNonEmptyMapOrObject(part: Value): boolean {
  const isKeyed = part.kind === "known" && (part.type.kind === "map" || part.type.kind === "object");
  return isKeyed && asMap(withoutMarks(part).value).size > 0;
}
