import {
  listValue,
  mapValue,
  nullValue,
  numberValue,
  objectValue,
  setValue,
  string,
  stringValue,
  tupleValue,
  unknownValue,
} from "@landform/cty";
import { limits } from "@landform/diagnostics";
import { beforeEach, describe, expect, it } from "vitest";
import { checkEncodedLength, checkJsonElements, checkReplacement, checkSplit, textLengthOf } from "./result-size.js";

const [valueElements, stringLength, encodedLength] = [100, 1000, 5000];

beforeEach(() => {
  const usual = { ...limits };
  Object.assign(limits, { valueElements, stringLength, encodedLength });
  return () => Object.assign(limits, usual);
});

/** An object with `length` characters, most of them in one string that it has four times. */
const shared = (length) =>
  objectValue(
    new Map([
      ["a", listValue(string, Array(4).fill(stringValue("x".repeat(1000))))],
      ["b", stringValue("x".repeat(length - 4002))],
    ]),
  );

describe("a result of exactly the limit passes, and a larger one does not", () => {
  it.each([
    ["split at a separator", (more) => checkSplit(",".repeat(valueElements - 1 + more), ",")],
    ["split into characters", (more) => checkSplit(`${"x".repeat(valueElements - 1 + more)}😀`, "")],
    ["a replaced substring", (more) => checkReplacement(`abab${"c".repeat(more)}`, "ab", stringLength / 2)],
    ["a replaced empty string", (more) => checkReplacement("😀", "", (stringLength - 2) / 2 + more)],
    ["commas in JSON", (more) => checkJsonElements(`["\\",,"${",".repeat(valueElements + more)}]`)],
    ["commas after a string", (more) => checkJsonElements(`["a,b\\\\"${",1".repeat(valueElements + more)}]`)],
    ["a separator of two characters", (more) => checkSplit(`${"---".repeat(66)}${"--".repeat(more)}`, "--")],
    ["one long replacement", (more) => checkReplacement("ab", "a", stringLength - 1 + more)],
    ["shared strings", (more) => checkEncodedLength(textLengthOf(shared(encodedLength + more)))],
  ])("%s", (_, check) => {
    expect(() => check(0)).not.toThrow();
    expect(() => check(1)).toThrow(RangeError);
  });
});

it.each([
  ["a set", setValue(string, [stringValue("ab"), stringValue("c")]), 3],
  ["a tuple", tupleValue([stringValue("ab"), numberValue(100), unknownValue(string), nullValue(string)]), 2],
  ["a map, with its keys", mapValue(string, new Map([["key", stringValue("ab")]])), 5],
])("counts the text in %s", (_, value, want) => {
  expect(textLengthOf(value)).toBe(want);
});
