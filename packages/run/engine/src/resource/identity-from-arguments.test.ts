import { listOf, nullValue, objectValue, string, stringValue, unknownValue } from "@landform/cty";
import { describe, expect, it } from "vitest";
import { valueOfData } from "../testing/value-of-data.js";
import { identityFromArguments } from "./identity-from-arguments.js";

const attributes = new Map([["name", { type: string, requiredForImport: true }]]);

describe("the identity that arguments give", () => {
  const schema = { version: 0, attributes: new Map([...attributes, ["zone", { type: string }]]) };
  const identity = (zone) => objectValue({ name: stringValue("a"), zone });

  it.each([
    ["has all parts", { name: "a", zone: "z", size: "1" }, identity(stringValue("z"))],
    ["has null for a missing optional part", { name: "a" }, identity(nullValue(string))],
    ["has null for an unknown optional part", { name: "a", zone: unknownValue(string) }, identity(nullValue(string))],
    ["needs the required part", { zone: "z" }, undefined],
    ["needs it to be set", { name: null }, undefined],
    ["needs it to be known", { name: unknownValue(string) }, undefined],
    ["needs it to have its type", { name: ["a"] }, undefined],
    ["needs an object", null, undefined],
  ])("%s", (_, planned, want) => {
    expect(identityFromArguments(schema, valueOfData(planned))).toEqual(want);
  });

  it("needs every element of a required list to be known", () => {
    const ofZones = { version: 0, attributes: new Map([["zones", { type: listOf(string), requiredForImport: true }]]) };
    expect(identityFromArguments(ofZones, valueOfData({ zones: ["a", unknownValue(string)] }))).toBeUndefined();
  });
});
