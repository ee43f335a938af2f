import { mapValue, nullValue, setValue, string, stringValue } from "@landform/cty";
import { expect, it } from "vitest";
import { valueOfData } from "../../../testing/value-of-data.js";
import { hasArguments } from "./gatekeeper.js";

const set = (...texts: string[]) => setValue(string, texts.map(stringValue));
const map = (entries: Record<string, string>) =>
  mapValue(string, new Map(Object.entries(entries).map(([key, text]) => [key, stringValue(text)])));

it.each([
  { what: "a filled-in attribute", result: { url: "a", status: "up" }, config: { url: "a", status: null }, want: true },
  { what: "another attribute", result: { url: "a", port: "1" }, config: { url: "a", port: "2" }, want: false },
  { what: "an attribute that was null", result: { url: nullValue(string) }, config: { url: "a" }, want: false },
  { what: "a new attribute", result: {}, config: { url: "a" }, want: false },
  { what: "another kind of value", result: { url: ["a"] }, config: { url: { a: "a" } }, want: false },
  { what: "a filled-in key", result: map({ a: "1", b: "2" }), config: map({ a: "1" }), want: true },
  { what: "a filled-in block", result: [{ a: "1", b: "2" }], config: [{ a: "1", b: null }], want: true },
  { what: "another element", result: ["a", "b"], config: ["a", "c"], want: false },
  { what: "another order", result: ["a", "b"], config: ["b", "a"], want: false },
  { what: "a filled-in element of a set", result: set("a", "b"), config: set("b"), want: true },
  { what: "another element of a set", result: set("a", "b"), config: set("a", "c"), want: false },
])("a check has the arguments of its last result with $what: $want", ({ result, config, want }) => {
  expect(hasArguments(valueOfData(result), valueOfData(config))).toBe(want);
});
