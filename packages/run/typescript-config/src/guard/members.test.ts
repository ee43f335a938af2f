import { describe, expect, it } from "vitest";
import { placeholderFor } from "../api/placeholder.js";
import { expressionOf, reference } from "../api/reference.js";
import { shared } from "../api/shared.js";
import { Members } from "./members.js";

const [a, b] = ["var.a", "var.b"].map(placeholderFor);
const sharedState = {};

/** Call `use` as a program does. Gives the problems that the engine is to check for, or the refusal. */
function outcomeOf(use) {
  const assumptions = [];
  const verify = (code) => assumptions.push(/\("([A-Z][^,]+), (?:but|which)/.exec(code)[1]);
  const collector = { facts: new Map(), references: new Map(), verify, fail: () => undefined };
  const members = new Members(
    (object) => object === sharedState,
    () => undefined,
  );
  try {
    return { value: shared.scopes.run({ collector, prefix: "" }, () => use(members)), assumptions };
  } catch (error) {
    return { refusal: /JavaScript cannot ([^.]+)/.exec(error.message)?.[1] ?? error.message };
  }
}

/** An object to which the program has assigned each of `keys`, with its position as the value. */
function tableOf(members, keys) {
  const table = {};
  for (const [index, key] of keys.entries()) members.set(table, key, index);
  return table;
}

describe("listing an object", () => {
  const [equal, number] = ["Two keys of an object are equal", "A key is a number"];

  it.each([
    ["constant keys", ["x", "1"], []],
    ["one reference", [a], []],
    ["two references", [a, b], [equal, number, number]],
    ["a reference beside a constant", ["x", a], [equal, number]],
    ["a reference among digits", ["x", `1${a}`], [equal, number]],
    ["references that cannot be numbers", [`x-${a}`, `x-${b}`], [equal]],
  ])("with %s", (_, keys, assumptions) => {
    expect(outcomeOf((members) => members.enumerate(tableOf(members, keys)))).toEqual({
      value: Object.fromEntries(keys.map((key, index) => [key, index])),
      assumptions,
    });
  });

  it("assumes nothing of a list, or of another object with constant keys", () => {
    const { assumptions } = outcomeOf((members) => {
      tableOf(members, [a, b]);
      for (const value of [[a, b], { x: a, y: b }, null]) members.enumerate(value);
    });
    expect(assumptions).toEqual([]);
  });

  const table = { [`x-${a}`]: 1, [`x-${b}`]: 2 };

  it.each([
    ["itself", table],
    ["in an object", { table }],
    ["in a list", [table]],
    ["in a map", new Map([["x", table]])],
    ["in a set", new Set([table])],
  ])("that a package has returned %s", (_, result) => {
    const { assumptions } = outcomeOf((members) => {
      members.noteKeysIn(result);
      members.enumerate(table);
    });
    expect(assumptions).toEqual([equal]);
  });
});

describe("looking a key up", () => {
  const equal = ["Two keys are equal"];
  const cases = [
    ["a constant among constants", "y", ["x", "y"], 1, []],
    ["a reference that is the only key", a, [a], 0, []],
    ["a reference beside another", a, [b, a], 1, equal],
    ["a reference that is missing among others", a, [b], undefined, equal],
    ["a constant that is missing among references", "x", [a], undefined, equal],
    ["a constant beside a reference", "x", ["x", a], 0, equal],
    ["a text that no key can equal", `x-${a}`, ["y", `y-${b}`], undefined, []],
  ];

  it.each(cases)("in an object: %s", (_, key, keys, value, assumptions) => {
    const withTable = (method) => outcomeOf((members) => members[method](tableOf(members, keys), key));
    expect(withTable("get")).toEqual({ value, assumptions });
    expect(withTable("has")).toEqual({ value: value !== undefined, assumptions });
    expect(withTable("remove")).toEqual({ value: true, assumptions });
  });

  it.each(cases)("in a set: %s", (_, key, keys, _value, assumptions) => {
    const outcome = outcomeOf((members) => {
      for (const each of keys) members.noteKey(each);
      members.lookUp(new Set(keys), key);
    });
    expect(outcome).toEqual({ assumptions });
  });
});

it.each([
  ["set", new Set([a, b])],
  ["map", new Map(Object.entries({ [a]: 1, x: 2 }))],
])("assumes that the keys of a %s differ when its size is read", (_, collection) => {
  const outcome = outcomeOf((members) => {
    members.noteKeysIn(collection);
    return members.get(collection, "size");
  });
  expect(outcome).toEqual({ value: 2, assumptions: ["Two elements of a set or keys of a map are equal"] });
});

it.each([
  ["name", "var.a.name"],
  [0, "var.a[0]"],
  ["two words", 'var.a["two words"]'],
  [b, "var.a[var.b]"],
])("reads a member of a reference as a reference (%#)", (key, want) => {
  expect(expressionOf(outcomeOf((members) => members.get(reference("var.a"), key)).value)).toBe(want);
});

it.each([
  ["look a string that holds it up", (members) => members.get({ x: 1 }, a)],
  ["look a string that holds it up", (members) => members.get(["x"], a)],
  ["look it up", (members) => members.lookUp(new Set(["x"]), reference("var.a"))],
  ["use a string that holds it as an index", (members) => members.set([], a, 1)],
  ["measure a string that holds it", (members) => members.get(a, "length")],
  ["take a character of a string that holds it", (members) => members.get(a, 0)],
  ["list or spread its attributes", (members) => members.enumerate(reference("var.a"))],
  ["look for a key in it", (members) => members.has(reference("var.a"), "x")],
  ["change it", (members) => members.set(reference("var.a"), "x", 1)],
  ["change it", (members) => members.remove(reference("var.a"), "x")],
  ['assign it to "port" of this object', (members) => members.set(new URL("x://y"), "port", reference("var.a"))],
  [
    "store it where a package or another process reads it",
    (members) => members.set(sharedState, "x", [reference("var.a")]),
  ],
  ['A promise has no member "id". Await it first.', (members) => members.get(Promise.resolve(), "id")],
  ["A promise has no members to list or spread. Await it first.", (members) => members.enumerate(Promise.resolve())],
])("refuses: %s (%#)", (refusal, use) => {
  expect(outcomeOf(use)).toEqual({ refusal });
});
