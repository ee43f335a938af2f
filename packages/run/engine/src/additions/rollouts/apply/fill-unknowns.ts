import {
  asList,
  asMap,
  isWhollyKnown,
  listValue,
  mapValue,
  objectValue,
  tupleValue,
  typesEqual,
  type Value,
  withMarks,
  withoutMarks,
} from "@landform/cty";

/**
 * Replace each unknown part of `planned` with the part of `present` at the same path. The result keeps the marks, such
 * as sensitivity, of both values.
 */
export function fillUnknowns(planned: Value, present: Value | undefined): Value {
  if (present === undefined || isWhollyKnown(planned)) return planned;
  const filled = fillElements(withoutMarks(planned).value, withoutMarks(present).value);
  const value = filled !== undefined && isWhollyKnown(filled) ? filled : present;
  return withMarks(withMarks(value, planned.marks), present.marks);
}

/**
 * Fill in the unknown values element by element. Returns undefined if the elements of the two values cannot be paired,
 * as in a set.
 */
function fillElements(planned: Value, present: Value): Value | undefined {
  const { type } = planned;
  if (planned.kind !== "known" || present.kind !== "known" || type.kind !== present.type.kind) return undefined;
  const entries = () =>
    new Map([...asMap(planned)].map(([key, each]) => [key, fillUnknowns(each, asMap(present).get(key))]));
  const elements = () => asList(planned).map((each, index) => fillUnknowns(each, asList(present)[index]));
  if (type.kind === "object") return objectValue(entries());
  if (type.kind === "tuple") return tupleValue(elements());
  if (!typesEqual(type, present.type)) return undefined;
  if (type.kind === "map") return mapValue(type.element, entries());
  return type.kind === "list" ? listValue(type.element, elements()) : undefined;
}
