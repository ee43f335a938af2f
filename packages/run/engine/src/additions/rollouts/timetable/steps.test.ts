import { describe, expect, it } from "vitest";
import { addressOf, each, namesOf, rolloutOf, rule } from "../../../../../../../tests/support/rollout-notation.js";
import { earlyCreations } from "./early-creations.js";
import { inGraphOrder } from "./steps.js";

const nodes = each("update n", 2);
const checked = { changes: `${nodes}, read data.c`, rules: [rule("n", 1, "data.c")] };
const withChanges = (setup, changes: string) => ({ ...setup, changes: `${setup.changes}, ${changes}` });
const plain = { changes: nodes };

describe("the role", () => {
  const invoking = { invocations: [{}, { trigger: { resource: addressOf("x") } }] };

  it.each([
    { of: "update x", want: "outside" },
    { of: "no-op y", want: "passive" },
    { of: "resource x", want: "value" },
    { of: "ephemeral e", want: "outside" },
    { of: "provider p", want: "outside" },
    { of: "check k", want: "passive" },
    { of: "barrier b", want: "barrier" },
    { of: "local a", want: "value" },
    { of: "local landform_check_1", want: "outside" },
    { of: "local landform_check_1", plan: { confirmedChecks: ["local.landform_check_1"] }, want: "passive" },
    { of: "trigger x", plan: invoking, want: "outside" },
    { of: "trigger y", plan: invoking, want: "passive" },
  ])("of $of is $want", ({ of, plan, want }) => {
    const { steps } = rolloutOf({ ...withChanges(plain, "update x, no-op y"), after: { [of]: "" }, plan });
    expect(steps[of].role).toEqual({ kind: want });
  });
});

describe("the phase", () => {
  it.each([
    {
      of: "a change that follows a member is the closing one, and not the last gate",
      setup: withChanges(checked, "update x"),
      after: { "update x": "update n[0]" },
      want: { "update x": "n closing" },
    },
    {
      of: "a value is that of its last input",
      setup: plain,
      after: { "local a": "update n[0]" },
      want: { "local a": "n wave 1" },
    },
    {
      of: "a check that two rules list closes the first rollout",
      setup: { changes: `${checked.changes}, update w[0]`, rules: [rule("n", 1, "data.c"), rule("w", 1, "data.c")] },
      want: { "read data.c": "n closing" },
    },
    {
      of: "what all members have lost is the first wave of their own rollout",
      setup: {
        changes: `${each("update w", 2)}, ${nodes}, ${each("create f", 2)}`,
        lost: "f[0], f[1]",
        rules: [rule("w"), rule("n", 1, "f")],
      },
      want: { "create f[0]": "n wave 1", "create f[1]": "n wave 1", "update n[1]": "n wave 2" },
    },
  ])("of $of", expectPhases);
});

describe("a destruction outside the members", () => {
  const setup = withChanges(plain, "replace x, delete old, update y");

  it.each([
    {
      when: "is postponed until its successor is created",
      after: { "create x": "update n[1]" },
      want: { "destroy x": "n closing", "create x": "n closing" },
    },
    {
      when: "is postponed until the step behind a barrier",
      after: { "barrier b": "destroy old", "update y": "barrier b, update n[1]" },
      want: { "destroy old": "n closing" },
    },
    {
      when: "is postponed only until the first step that waits for it",
      after: { "update y": "destroy x, create x, update n[1]" },
      want: { "destroy x": "n wave 1", "create x": "n wave 1", "update y": "n closing" },
    },
    {
      when: "is not postponed if a member needs it",
      after: { "local a": "destroy old, update n[1]", "update n[0]": "local a" },
      want: { "destroy old": "n wave 1", "local a": "n wave 2" },
    },
    { when: "is not postponed if nothing waits for it", want: { "destroy old": "n wave 1" } },
  ])("$when", (row) => expectPhases({ ...row, setup }));
});

function expectPhases({ setup, after, want }) {
  const { steps, phaseNames } = rolloutOf({ ...setup, after });
  expect(Object.fromEntries(Object.keys(want).map((name) => [name, phaseNames[steps[name].phase]]))).toEqual(want);
}

describe("the earliest phase", () => {
  const changes = `${each("replace n", 2)}, read data.c, update x, delete old`;

  it.each([
    { of: "update x", after: { "update x": "create n[1]" }, want: "n wave 2" },
    { of: "update x", after: { "update x": "destroy n[1]" }, want: "any" },
    { of: "update x", after: { "update x": "read data.c" }, want: "n closing" },
    { of: "destroy old", after: { "destroy old": "read data.c" }, want: "any" },
    { of: "destroy old", after: { "destroy old": "destroy n[1]" }, want: "n wave 2" },
    { of: "destroy old", after: { "destroy old": "barrier b", "barrier b": "destroy n[1]" }, want: "n wave 2" },
    { of: "destroy old", after: { "destroy old": "update x", "update x": "destroy n[1]" }, want: "any" },
  ])("of $of with $after is $want", ({ of, after, want }) => {
    const { steps, phaseNames } = rolloutOf({ ...checked, changes, after });
    expect(phaseNames[steps[of].earliest] ?? "any").toBe(want);
  });
});

it("creates a lost object early if what it depends on changes only in other members", () => {
  const { fleets } = rolloutOf({
    changes: `update n[0], no-op n[1], update n[2], ${each("create f", 3)}`,
    lost: each("f", 3),
    rules: [rule("n", 1, "f")],
    waves: ["n[0]", "n[1]", "n[2]"],
  });
  expect(namesOf(earlyCreations(fleets[0], { dependenciesOf: () => ["test_object.n"] }))).toBe("f[1]");
});

it("lists steps in the order of the plan's changes, whatever they wait for", () => {
  const { timetable } = rolloutOf({ changes: nodes, after: { "update n[0]": "update n[1]" } });
  expect(inGraphOrder(timetable.steps).map(({ vertex }) => vertex.name)).toEqual(["update n[0]", "update n[1]"]);
});
