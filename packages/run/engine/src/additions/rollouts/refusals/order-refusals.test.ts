import { describe, expect, it } from "vitest";
import { addressOf, each, rolloutOf, rule, short } from "../../../../../../../tests/support/rollout-notation.js";
import { findConflict, unlistedDependents } from "./order-refusals.js";

describe("the order of the waves", () => {
  const nameWait = "barrier after a name is free";
  const between = (name: string) => ({ "create n[0]": name, [name]: "create n[2]" });

  it.each([
    { allows: "a name that the same wave frees", after: { "create n[0]": nameWait, [nameWait]: "destroy n[0]" } },
    {
      allows: "a change between two steps of one wave",
      after: { "update f[0]": "update x", "update x": "create n[0]" },
    },
    { allows: "a change between two rollouts", after: { "create w[0]": "update x", "update x": "create n[2]" } },
    { allows: "a barrier after a later rollout", after: { "create n[0]": "barrier b", "barrier b": "create w[0]" } },
  ])("allows $allows", ({ after }) => {
    expect(conflictWith(after)).toBeUndefined();
  });

  it.each([
    {
      after: { "create n[0]": nameWait, [nameWait]: "destroy n[1], destroy n[2]" },
      says: "n[0] would take a name that n[2] holds until a later wave.",
    },
    {
      after: { "create n[0]": "destroy old", "destroy old": "destroy w[0]" },
      says: "old would have to be destroyed after all old members, and before the first new one.",
    },
    { after: between("trigger x"), says: "An action of x has to wait for all members" },
    { after: between("ephemeral e"), says: "e has to wait for all members" },
    { after: between("provider p"), says: 'provider["registry.opentofu.org/hashicorp/test"].p has to wait for all' },
  ])("is impossible: $says", ({ after, says }) => {
    expect(short(conflictWith(after).detail).slice(0, says.length)).toBe(says);
  });

  function conflictWith(after: Record<string, string>) {
    const { timetable } = rolloutOf({
      changes: `${each("replace n", 3)}, update f[0], replace w[0], update x, delete old`,
      rules: [rule("n", 1, "f"), rule("w")],
      after,
      plan: { invocations: [{ trigger: { resource: addressOf("x") } }] },
    });
    return findConflict(timetable);
  }
});

describe("a block that depends on the members", () => {
  it.each([
    { is: "updated", verb: "update", others: each("update x", 2), want: 1 },
    { is: "only destroyed", verb: "destroy", others: each("delete x", 2), want: 0 },
    {
      is: "a sibling of new members",
      verb: "update",
      others: `${each("update x", 2)}, ${each("create w", 2)}`,
      want: 0,
    },
  ])("has $want errors if it is $is", ({ verb, others, want }) => {
    const { timetable, all } = rolloutOf({
      changes: `${each("update n", 2)}, ${others}`,
      rules: [rule("n"), rule("w", 1, "x")],
      after: { [`${verb} x[0]`]: "update n[1]", [`${verb} x[1]`]: "update n[1]" },
    });
    expect(unlistedDependents(timetable, all)).toHaveLength(want);
  });
});
