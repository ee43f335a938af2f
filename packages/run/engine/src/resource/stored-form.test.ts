import { string } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import { describe, expect, it } from "vitest";
import {
  bytes,
  decoded,
  instanceIn,
  notationOf,
  storedNotation,
} from "../../../../../tests/support/instance-to-apply.js";
import { summariesOf } from "../../../../../tests/support/resource-instance.js";
import { decodedValue, noteDecoded, storedForm, withMetadataOf } from "./stored-form.js";

const { instance } = await instanceIn();
const { type } = instance.block;
const store = (object) => storedForm(instance, object, new DiagnosticList());

it("stores an object with its marks and its status", () => {
  expect(storedNotation(store(decoded("id=1:sensitive", { status: "tainted" })))).toBe("id=1:sensitive (tainted)");
});

it("reports an object that JSON cannot hold", () => {
  const diags = new DiagnosticList();
  expect(storedForm(instance, decoded("size=Infinity"), diags)).toBeUndefined();
  expect(summariesOf(diags)).toEqual([expect.stringContaining("failed to encode test_object.a in state")]);
});

describe("new metadata", () => {
  const object = decoded("id=1", { dependencies: ["a.a", "a.b"] });
  const kept = { skipDestroy: true };

  it.each([{}, kept, { skipDestroy: false }])("leave the same stored object if they are the same: %j", (more) => {
    const stored = store({ ...object, ...more });
    expect(withMetadataOf({ ...object, ...more }, stored)).toBe(stored);
  });

  it.each([
    [{}, { private: bytes("other") }],
    [{}, { createBeforeDestroy: true }],
    [{}, { dependencies: ["a.a"] }],
    [{}, { dependencies: ["a.a", "a.c"] }],
    [{}, kept],
    [kept, {}],
  ])("replace %j by %j", (before, after) => {
    const [stored, changed] = [store({ ...object, ...before }), { ...object, ...after }];
    expect(withMetadataOf(changed, stored)).toStrictEqual(store(changed));
  });
});

describe("the value of a stored object", () => {
  it("is known without its marks, if it came from a state and still fits the schema", () => {
    const object = decoded("id=1:sensitive");
    noteDecoded(object.value);
    const stored = store(object);
    const changed = withMetadataOf({ ...object, createBeforeDestroy: true }, stored);
    const values = [decodedValue(stored, type), decodedValue(changed, type), decodedValue(stored, string)];
    expect(values.map(notationOf)).toEqual(["id=1", "id=1", undefined]);
  });

  it("is not known if it came from a provider, because encoding may change it", () => {
    expect(decodedValue(store(decoded("size=0.1")), type)).toBeUndefined();
  });
});
