import { expect, it } from "vitest";
import { instanceIn, object, resource } from "../../../../../tests/support/instance-to-apply.js";
import { isAsPlanned } from "./check-final-plan.js";

function planOf(notation) {
  const [action, after] = notation.split(": ");
  return { change: { action, after: object(after) } };
}

it.each([
  ["create: id=? name=?", "create: id=1 name=a", []],
  ["update: id=1 name=?", "update: id=1 name=a", []],
  ["update: id=1 name=?", "no-op: id=1 name=a", []],
  ["create: id=1 name=a", "no-op: id=1 name=a", ["changed the planned action from Create to NoOp"]],
  ["update: id=1 name=a", "delete-then-create: id=1 name=a", ["from Update to DeleteThenCreate"]],
  ["update: id=1 name=a", "update: id=2 name=a", ["produced an invalid new value for .id"]],
  ["update: id=1 name=a", "create: id=2 name=a", ["from Update to Create", "invalid new value for .id"]],
  // The provider is not blamed for what follows from a changed argument.
  ["update: id=1 name=b", "create: id=2 name=a", ["The argument name of test_object.a has another value"]],
])("the plan %j, and the final plan %j", async (planned, final, details) => {
  const { instance, diags } = await instanceIn(resource('name = "a"'));
  expect(isAsPlanned(instance, planOf(planned), planOf(final), object("name=a"), diags)).toBe(details.length === 0);
  expect(diags.items.map(({ detail }) => detail)).toEqual(details.map((part) => expect.stringContaining(part)));
});
