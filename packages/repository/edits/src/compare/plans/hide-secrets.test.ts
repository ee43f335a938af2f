import { expect, it } from "vitest";
import { createCopyFinder, maskForeignMessage, secretsInEntries, shownPath, shownValues } from "./hide-secrets.js";
import { partOf } from "./part.js";

const hidden = "(sensitive value)";
const finder = createCopyFinder(["hunter-22", "abc-12", "ab-12", "471147"]);
const password = "Zx81kqPw";
const unknown = partOf(null, { unknown: true, hidden: [true] });

function shown(theirs, ours, { path = ["a"], address = "a.b", isHidden = false } = {}) {
  const hideKeys = (text) => text.replace('["k3y"]', "[hidden]");
  const { other, landform } = shownValues({ path, theirs, ours, isHidden }, address, finder, hideKeys);
  return [other, landform];
}

it.each([
  ["a copy", "x hunter-22"],
  ["a copy of six characters", "abc-12"],
  ["a copy in a number", 471147],
  ["a copy in a list", ["x", "hunter-22"]],
  ["a copy in an object", { a: "x", b: "hunter-22" }],
  ["a copy in a key", { "hunter-22": 1 }],
  ["a password in an object", { password }],
  ["a password in a JSON document", JSON.stringify({ user: "me", password })],
  ["a password by its attribute", password, { path: ["user", "password", 0] }],
  ["a password in a list by its attribute", [password], { path: ["password"] }],
  ["a password by its output", password, { path: [], address: "output.password" }],
  ["a part of a hidden value", "x", { isHidden: true }],
])("hides both sides of %s", (_, value, place) => {
  expect(shown(partOf(value), partOf("y"), place)).toEqual([hidden, hidden]);
  expect(shown(partOf("y"), partOf(value), place)).toEqual([hidden, hidden]);
});

it.each([
  ["a copy of five characters", partOf("ab-12"), partOf("y"), ['"ab-12"', '"y"']],
  ["a password under another name", partOf(password), partOf({ a: [1] }), [`"${password}"`, '{"a": [1]}']],
  ["that a secret is absent", partOf("hunter-22"), partOf(undefined), [hidden, "(absent)"]],
  ["that a secret is unknown", partOf("hunter-22"), unknown, [hidden, "(known after apply)"]],
  ["a value beside an unknown secret", partOf("x"), unknown, ['"x"', "(known after apply)"]],
  ["a value beside a null secret", partOf("x"), partOf({ a: null }, { hidden: [{ a: true }] }), ['"x"', '{"a": null}']],
  ["an address without its secret key", partOf('a.b["k3y"]'), partOf("y"), ['"a.b[hidden]"', '"y"']],
  ["which side lacks a mark", partOf("x"), partOf("x", { sensitive: true }), ["(not marked as sensitive)", hidden]],
  ["neither of two kinds with one mark", partOf(1), partOf("x", { sensitive: true }), [hidden, hidden]],
])("shows %s", (_, theirs, ours, want) => {
  expect(shown(theirs, ours)).toEqual(want);
});

it("hides the keys of a path that are secrets", () => {
  expect(shownPath(["tags", "hunter-22", 0, undefined], finder)).toEqual(["tags", hidden, 0, undefined]);
});

it("collects the marked strings of both sides", () => {
  const entry = {
    before: { a: "old", plain: "x" },
    before_sensitive: { a: true },
    after: { b: ["new", true], plain: "x" },
    after_sensitive: { b: true },
  };
  expect(secretsInEntries(new Map([["a.b", entry]]))).toEqual(["old", "new"]);
});

it.each([
  ["cannot use hunter-22 here", `cannot use ${hidden} here`],
  ['cannot reach "postgres://me:Zx81kqPw@db/app" now', `cannot reach "${hidden}" now`],
  ["no secret here", "no secret here"],
])("masks the message %s", (message, want) => {
  expect(maskForeignMessage(message, ["hunter-22"])).toBe(want);
});
