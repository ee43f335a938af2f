import { describe, expect, it } from "vitest";
import { replacedObjects, unapprovedChanges, unknownOutcomes } from "./continuation.js";

const change = (actions: string, values = {}, rest = {}) => ({
  address: "a.b",
  mode: "managed",
  change: { actions: actions.split(" "), ...values },
  ...rest,
});
const plan = (...resource_changes) => ({ resource_changes });

const old = { id: "old", size: 1 };
const next = { after: { size: 2, tags: ["x", null] }, after_unknown: { id: true, tags: [false, true] } };
const create = change("create", { before: null, ...next });
const replace = change("delete create", { before: old, ...next });
const gone = (before) => ({ resource_drift: [change("delete", { before })] });

describe("unapprovedChanges", () => {
  it.each([
    { name: "nothing left", approved: plan(create), rest: plan(change("no-op")) },
    { name: "the same change", approved: plan(create), rest: plan(create) },
    {
      name: "values that have become known",
      approved: plan(create),
      rest: plan(change("create", { after: { id: "i", size: 2, tags: ["x", "y"] } })),
    },
    { name: "the create of a replacement", approved: plan(replace), rest: plan(create) },
    {
      name: "the delete of a replacement",
      approved: plan(replace),
      rest: plan(change("delete", { before: old }, { deposed: "1" })),
    },
    { name: "a read", approved: plan(), rest: plan(change("read", {}, { mode: "data" })) },
    {
      name: "an object that was already gone",
      approved: { ...plan(create), ...gone(old) },
      rest: { ...plan(create), ...gone(old) },
    },
  ])("continues with $name", ({ approved, rest }) => {
    expect(unapprovedChanges(approved, rest)).toBeUndefined();
  });

  it.each([
    { name: "another object", approved: plan(create), rest: plan({ ...create, address: "a.c" }) },
    { name: "another action", approved: plan(change("update", { before: old, ...next })), rest: plan(replace) },
    { name: "the replacement of a new, tainted object", approved: plan(create), rest: plan(replace) },
    {
      name: "a second replacement",
      approved: plan(replace),
      rest: plan(change("delete create", { before: { id: "new" }, ...next })),
    },
    {
      name: "another value",
      approved: plan(create),
      rest: plan(change("create", { after: { size: 3, tags: ["x", "y"] } })),
    },
    {
      name: "one more element",
      approved: plan(create),
      rest: plan(change("create", { after: { size: 2, tags: ["x", "y", "z"] } })),
    },
    {
      name: "one more attribute",
      approved: plan(create),
      rest: plan(change("create", { ...next, after: { ...next.after, public: true } })),
    },
    {
      name: "a value that is no longer known",
      approved: plan(create),
      rest: plan(change("create", { after: { tags: ["x", "y"] }, after_unknown: { size: true } })),
    },
    {
      name: "another import",
      approved: plan(change("no-op", { importing: { id: "1" } })),
      rest: plan(change("no-op", { importing: { id: "2" } })),
    },
    {
      name: "a new object that is not visible yet",
      approved: plan(create),
      rest: { ...plan(create), ...gone({ id: "new" }) },
    },
  ])("stops at $name", ({ approved, rest }) => {
    expect(unapprovedChanges(approved, rest)).toContain(`- ${rest.resource_changes[0].address} (`);
  });

  it("stops if actions were to be invoked", () => {
    expect(unapprovedChanges({ action_invocations: [{}] }, plan())).toContain("invokes actions");
  });
});

it.each([
  { action: "create", rest: plan(), isUnknown: true },
  { action: "create", rest: plan(change("no-op", { importing: { id: "1" } })), isUnknown: false },
  { action: "replace", rest: plan(), isUnknown: true },
  { action: "update", rest: plan(change("update")), isUnknown: true },
  { action: "update", rest: plan(change("no-op")), isUnknown: false },
  { action: "delete", rest: plan(), isUnknown: false },
])("an open $action is unknown: $isUnknown", ({ action, rest, isUnknown }) => {
  expect(unknownOutcomes([{ address: "a.b", action }], rest)?.includes(`a.b (${action})`) ?? false).toBe(isUnknown);
});

it("finds the objects that have been replaced already", () => {
  expect([...replacedObjects(plan(replace), plan(replace))]).toEqual([]);
  expect([...replacedObjects(plan(replace), plan(change("delete create", { before: { id: "new" } })))]).toEqual([
    "a.b",
  ]);
});
