import { describe, expect, it } from "vitest";
import { comparePlans } from "./compare-plans.js";
import { planEntries } from "./plan-entries.js";

const type = { kind: "object", attributes: new Map([["set", { kind: "set", element: { kind: "dynamic" } }]]) };

function plan({ previous_address, address = "a.b", ...change }) {
  const resource = { address, previous_address, change: { actions: ["update"], before: {}, after: {}, ...change } };
  return planEntries({ resource_changes: [resource] }, false);
}

function compared(theirs, ours, { again = theirs, by = "other", concealed = {}, secrets = [] } = {}) {
  const types = new Map([["a.b", { before: type, after: type }]]);
  const own = { entries: plan(ours), concealed: plan({ ...ours, ...concealed }), types, secrets, hideKeys: String };
  const { differences, unstable } = comparePlans(plan(theirs), own, { by, entries: plan(again) });
  return [
    ...differences.map(({ attribute, other, landform }) => `${attribute}: ${other} / ${landform}`),
    ...unstable.map(({ attribute }) => `${attribute} is unstable`),
  ].join("; ");
}

const after = (value, more = {}) => ({ after: value, ...more });
const set = (...pairs) => after({ set: pairs.map(([name, value]) => ({ name, value })) });
const marked = { after_sensitive: { a: true } };
const bothHidden = "(sensitive value) / (sensitive value)";

it.each([
  ["", after({ set: [1, 2], a: 1 }), after({ a: 1, set: [2, 1] }, { after_unknown: { a: false } })],
  ["list[0]: 1 / 2; list[1]: 2 / 1", after({ list: [1, 2] }), after({ list: [2, 1] })],
  ['a: 1 / "1"', after({ a: 1 }), after({ a: "1" })],
  ["app: 1 / 2", after({ a: ["app", "1"], app: 1 }, marked), after({ a: ["app", "1"], app: 2 }, marked)],
  ["a: null / []", after({ a: null }), after({ a: [] })],
  ['a["x.y"]: (absent) / null', after({ a: {} }), after({ a: { "x.y": null } })],
  ["a: (known after apply) / null", { after_unknown: { a: true } }, after({ a: null })],
  [
    "set[*]: (known after apply) / (absent)",
    after({ set: [null, null] }, { after_unknown: { set: [true, true] } }),
    after({ set: [null] }, { after_unknown: { set: [true] } }),
  ],
  ["set[*].value: 1 / 2; set[*].value: 2 / 1", set(["a", 1], ["b", 2]), set(["a", 2], ["b", 1])],
  [
    "(action): delete, then create / create, then delete",
    { actions: ["delete", "create"] },
    { actions: ["create", "delete"] },
  ],
  ["(action): update / (absent); (action): (absent) / update", {}, { address: "a.c" }],
  ['(moved from): "a.old" / (absent)', { previous_address: "a.old" }, {}],
  ['(import).id: "1" / "2"', { importing: { id: "1" } }, { importing: { id: "2" } }],
  ["(action): update / delete", after({ a: 1 }), after(null, { actions: ["delete"] })],
  ["(action): update / create; a: 1 / null", after({ a: 1 }), after({ a: null }, { actions: ["create"] })],
  [
    "a: 1 / 2; (before).b: 1 / 2",
    after({ a: 1 }, { before: { a: 1, b: 1 } }),
    after({ a: 2 }, { before: { a: 2, b: 2 } }),
  ],
  ["value: 1 / 2", after(1, { address: "output.a" }), after(2, { address: "output.a" })],
  ["(before).a: 1 / 2", { before: { a: 1 } }, { before: { a: 2 } }],
])("finds %j", (want, theirs, ours) => {
  expect(compared(theirs, ours)).toBe(want);
});

describe("hides", () => {
  it.each([
    ["the keys of a secret", after({ a: { one: 1 } }, marked), after({ a: { one: 2 } }, marked)],
    ["what was a secret before", after({ a: 1 }, { before_sensitive: { a: true } }), after({ a: 2 })],
    ["what only landform conceals", after({ a: 1 }), after({ a: 2 }), { concealed: marked }],
    ["a secret of the run", after({ a: "x hunter-22" }), after({ a: "y" }), { secrets: ["hunter-22"] }],
    ["a value around a secret", after({ a: [1] }, { after_sensitive: { a: [true] } }), after({ a: 1 })],
    ["what looks like a secret", after({ a: "postgres://me:Zx81kqPw@db/app" }), after({ a: "" })],
  ])("%s", (_, theirs, ours, options) => {
    expect(compared(theirs, ours, options)).toBe(`a: ${bothHidden}`);
  });

  it("an unmarked copy of a secret", () => {
    const withCopy = (copy) => after({ a: "hunter-22", copy }, marked);
    expect(compared(withCopy("hunter-22"), withCopy(""))).toBe(`copy: ${bothHidden}`);
  });

  it("the ID of an import that landform conceals", () => {
    const imported = (id) => ({ importing: { id } });
    const concealed = imported("(sensitive value)");
    expect(compared(imported("1"), imported("2"), { concealed })).toBe(`(import): ${bothHidden}`);
  });

  it("a value that only one tool marks", () => {
    expect(compared(after({ a: 1 }, marked), after({ a: 1 }))).toBe("a: (sensitive value) / (not marked as sensitive)");
  });
});

describe("an unstable value excuses", () => {
  const inSecret = (time, size) => after({ a: { time, size } }, marked);
  it.each([
    ["its word", after({ a: "at 1 x" }), after({ a: "at 2 x" }), after({ a: "at 3 x" }), "a is unstable"],
    ["no other word", after({ a: "1 x" }), after({ a: "2 y" }), after({ a: "3 x" }), 'a: "1 x" / "2 y"'],
    ["itself", after({ a: 1 }), after({ a: 2 }), after({ a: 3 }), "a is unstable"],
    [
      "no unknown value",
      after({ a: 1 }),
      { after_unknown: { a: true } },
      after({ a: 3 }),
      "a: 1 / (known after apply)",
    ],
    ["nothing else in its secret", inSecret(1, 1), inSecret(2, 9), inSecret(3, 1), `a: ${bothHidden}; a is unstable`],
    [
      "nothing else in its set",
      set(["time", 1], ["size", 7]),
      set(["size", 9], ["time", 2]),
      set(["time", 3], ["size", 7]),
      "set[*].value: 7 / 9; set[*].value is unstable",
    ],
  ])("%s", (_, theirs, ours, again, want) => {
    expect(compared(theirs, ours, { again })).toBe(want);
  });
});

it.each([
  ["other", { actions: ["no-op"] }],
  ["landform", {}],
])("takes an action for unstable if a second plan of %s agrees with the opposite tool", (by, again) => {
  expect(compared({}, { actions: ["no-op"] }, { again, by })).toBe("(action) is unstable");
});

it("takes what differs between two plans of landform for unstable, and keeps the sides of a difference", () => {
  const change = (at, size) => ({ actions: ["create"], after: { at, size } });
  const again = change("3", "large");
  const found = compared(change("1", "small"), change("2", "large"), { again, by: "landform" });
  expect(found).toBe('size: "small" / "large"; at is unstable');
});
