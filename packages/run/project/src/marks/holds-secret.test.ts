import { conceal, objectValue, stringValue, withMarks } from "@landform/cty";
import { expect, it } from "vitest";
import { objectWith } from "../../../../../tests/support/journal-notation.js";
import { stateWith } from "../../../../../tests/support/marks-notation.js";
import { hasConcealedReads, holdsSecret } from "./holds-secret.js";

it.each([
  [{ "output.o": { value: "x" }, "a.b": { key: "x" }, "a.c/1": {} }, false],
  [{ "output.o": { value: "x" }, "output.p": { value: "x", sensitive: true } }, true],
  [{ "output.o": { value: "x", concealed: true } }, true],
  [{ "output.o": { value: "", sensitive: true } }, false],
  [{ "a.b": {}, "a.c": { key: "x", pin: "", sensitive: ["pin", "key"] } }, true],
  [{ "a.b": {}, "a.b/1": { key: "x", concealed: ["key"] } }, true],
  [{ "a.b": { sensitive: [""] } }, true],
  [{ "a.b": { key: null, size: 1, sensitive: ["key"] } }, false],
])("the state %j holds a secret: %s", (entries, want) => {
  expect(holdsSecret(stateWith(entries), [])).toBe(want);
});

it("counts any mark in an object of a very old state", () => {
  const current = objectWith({ attributesFlat: {}, sensitivePaths: [[{ kind: "attribute", name: "key" }]] });
  const resources = new Map([["a.b", { instances: new Map([[undefined, { current, deposed: new Map() }]]) }]]);
  expect(holdsSecret({ resources, outputs: new Map() }, [])).toBe(true);
});

const withKey = (key) => objectValue({ a: stringValue("plain"), key, z: stringValue("plain") });
const sensitive = (text) => withKey(withMarks(stringValue(text), new Set(["sensitive"])));
const plain = withKey(stringValue("x"));

it.each([
  ["a new secret", "update", plain, sensitive("x"), undefined, true],
  ["a new copy of one", "update", plain, withKey(conceal(stringValue("x"), "var.k")), undefined, true],
  ["a new secret, on the old side", "update", plain, sensitive("x"), "before", false],
  ["an old secret", "update", sensitive("x"), plain, "before", true],
  ["the mark of an unchanged object", "no-op", plain, sensitive("x"), "before", true],
  ["an empty secret", "update", plain, sensitive(""), undefined, false],
])("looks for a secret in a change with %s", (_, action, before, after, side, want) => {
  const changes = [{ change: { action: "no-op", after: plain } }, { change: { action, before, after } }];
  expect(holdsSecret(stateWith({}), changes, side)).toBe(want);
});

it.each([
  [{ "data.a.b": {}, "data.a.c[0]": {}, "data.a.c[1]": { concealed: ["key"] } }, true],
  [{ "data.a.b": {}, "data.a.c/1": {}, "a.b": { concealed: ["key"] } }, false],
])("the state %j has a concealed read: %s", (entries, want) => {
  expect(hasConcealedReads(stateWith(entries))).toBe(want);
});
