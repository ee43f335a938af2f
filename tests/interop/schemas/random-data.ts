import type { Type } from "@landform/cty";
import { types } from "@landform/provider-sdk";
import type { Choices } from "./choices.js";

/** Strings that plans render in different ways: plain, empty, escaped, on several lines, as JSON. */
const strings = [
  "ash",
  "elm",
  "fir",
  "oak",
  "",
  'é "q" \\',
  "one\ntwo\n",
  "one\nthree\ntwo",
  '{"a":1,"b":[1,2]}',
  '{"a": 1, "b": [1, 2]}',
  '{"b":[2,{"c":null}],"d":""}',
  '["x"]',
];

/** Plain data of `type`. */
export function randomData(type: Type, choices: Choices): unknown {
  const part = (inner: Type, key: string) =>
    choices.at(key).chance("null", 0.06) ? null : randomData(inner, choices.at(key));
  switch (type.kind) {
    case "string":
      return choices.pick("string", strings);
    case "number":
      return choices.pick("number", [0, 1, 2, -7, 1.5, 12_345_678_901]);
    case "bool":
      return choices.chance("bool", 0.5);
    case "list":
    case "set":
      return randomKeys(choices).map((key) => part(type.element, key));
    case "map":
      return Object.fromEntries(randomKeys(choices).map((key) => [key, part(type.element, key)]));
    case "object":
      return Object.fromEntries([...type.attributes].map(([name, inner]) => [name, part(inner, name)]));
    default:
      return randomData(choices.pick("type", concreteTypes), choices);
  }
}

const record = types.object({ id: types.string, on: types.bool });
const concreteTypes = [
  types.string,
  types.number,
  types.list(types.string),
  types.map(types.number),
  record,
  types.list(record),
].map(({ type }) => type);

export const mapKeys: readonly string[] = ["a", "key 2", "other"];

/** The keys of a collection. Elements of lists have them too, so that an edit inserts or removes in the middle. */
export function randomKeys(choices: Choices): readonly string[] {
  return mapKeys.filter((key) => choices.chance(`has ${key}`, 0.55));
}
