import {
  bool,
  listOf,
  mapOf,
  nullValue,
  number,
  objectOf,
  setOf,
  string,
  stringValue,
  unknownValue,
  valueFromJson,
} from "@landform/cty";
import { describe, expect, it } from "vitest";
import { elementsNotIn, isSameValue } from "./same-value.js";

const rule = objectOf({ name: string, port: number });
const types = {
  string,
  number,
  bool,
  list: listOf(string),
  lists: listOf(listOf(string)),
  set: setOf(string),
  map: mapOf(string),
  object: rule,
  blocks: listOf(rule),
  "set of blocks": setOf(rule),
};

const compareBothWays = (a, b) => [isSameValue(a, b), isSameValue(b, a)];
const compare = (type, ...sides) =>
  compareBothWays(...sides.map((data) => valueFromJson(JSON.stringify(data), types[type])));

it.each([
  ["string", "a", "a"],
  ["string", null, ""],
  ["number", null, 0],
  ["bool", null, false],
  ["list", null, []],
  ["set", null, []],
  ["map", null, {}],
  ["map", { a: null }, {}],
  ["object", null, { name: "", port: 0 }],
  ["object", { name: "a", port: null }, { name: "a", port: 0 }],
  ["blocks", null, [{ name: "", port: null }]],
  ["blocks", [], [{ name: "", port: null }]],
  ["set of blocks", [{ name: "a", port: null }], [{ name: "a", port: 0 }]],
  ["string", '{"a":1,"b":{"c":2,"d":3}}', ' {\n"b": {"d": 3, "c": 2}, "a": 1}'],
  ["list", ["a", "[1, 2]"], ["a", "[1,2]"]],
  ["set", ['{"a":1,"z":1}', '{"b":1}'], ['{"b":1}', '{"z":1,"a":1}']],
])("the %s %j means the same as %j", (type, a, b) => expect(compare(type, a, b)).toEqual([true, true]));

it.each([
  ["string", "a", "b"],
  ["string", null, "a"],
  ["number", null, 1],
  ["number", 0, 1],
  ["bool", null, true],
  ["list", null, [""]],
  ["list", [], [""]],
  ["lists", [], [[]]],
  ["list", ["a"], ["a", "b"]],
  ["list", ["a", "b"], ["b", "a"]],
  ["list", ["a", "b"], ["a", "c"]],
  ["set", ["a", "b"], ["a", "c"]],
  ["set", ["[1]", "[ 1 ]"], ["[1]", "[2]"]],
  ["map", null, { a: "" }],
  ["map", {}, { a: "" }],
  ["map", { a: "1", b: "2" }, { a: "1", b: "3" }],
  ["object", null, { name: "", port: 1 }],
  [
    "blocks",
    null,
    [
      { name: "", port: 0 },
      { name: "a", port: 0 },
    ],
  ],
  ["string", "[1,2]", "[2,1]"],
  ["string", "[1]", '{"0":1}'],
  ["string", "1", "1.0"],
  ["string", "{a", "{b"],
])("the %s %j differs from %j", (type, a, b) => expect(compare(type, a, b)).toEqual([false, false]));

it.each([
  ["an unknown value and a known one", unknownValue(string), stringValue("a"), true],
  ["an unknown value and an absent one", unknownValue(string), undefined, true],
  ["null and an absent value", nullValue(string), undefined, true],
  ["an empty string and an absent value", stringValue(""), undefined, false],
  ["two absent values", undefined, undefined, true],
])("compares %s", (_, a, b, want) => expect(compareBothWays(a, b)).toEqual([want, want]));

describe("elementsNotIn", () => {
  const values = (letters) => Array.from(letters, (letter) => stringValue(letter));

  it.each([
    ["abc", "abc", ""],
    ["abc", "cba", ""],
    ["abcd", "db", "ac"],
    ["ab", "", "ab"],
    ["", "ab", ""],
  ])("%j without %j is %j", (elements, others, want) => {
    expect(elementsNotIn(values(elements), values(others))).toEqual(values(want));
  });
});
