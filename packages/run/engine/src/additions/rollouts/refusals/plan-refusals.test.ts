import { describe, expect, it } from "vitest";
import {
  addressOf,
  changeOf,
  each,
  planOf,
  rolloutOf,
  rule,
  short,
} from "../../../../../../../tests/support/rollout-notation.js";
import { loadFiles, terraform } from "../../../testing/engine-fixture.js";
import { assessFleets } from "../members/assess-fleets.js";
import { changesMember, hasStuckMember } from "../plan-rollouts.js";
import { findHold } from "./holds.js";
import { overlappingLabel, taintedByRound, unsupportedFeature } from "./plan-refusals.js";

const nodes = each("update n", 2);
const firstSentence = (diagnostic) => diagnostic && short(diagnostic.detail).split(/[,.] /)[0];

describe("waves are refused", () => {
  const invoking = (name: string) => ({ invocations: [{}, { trigger: { resource: addressOf(name) } }] });

  it.each([
    { plan: {}, want: undefined },
    { plan: { doubtedObjects: [{ address: addressOf("x") }] }, want: "The plan cannot tell whether x exists" },
    {
      plan: { changes: [changeOf("update y"), { ...changeOf("create x"), condition: "objectIsGone" }] },
      want: "The plan cannot tell whether x exists",
    },
    { plan: invoking("n[1]"), want: "The change of n[1] invokes an action" },
    { plan: invoking("x"), want: undefined },
  ])("with $want", ({ plan, want }) => {
    const rollout = rolloutOf({ changes: nodes });
    expect(firstSentence(unsupportedFeature(rollout.fleets[0], { ...rollout.plan, ...plan }))).toBe(want);
  });

  it("if a round taints one part of each member", () => {
    const setup = { changes: `${nodes}, ${each("update f", 2)}`, rules: [rule("n", 1, "f")] };
    const plan = planOf(setup);
    const { priorState } = planOf({ ...setup, tainted: each("f", 2) });
    const deferred = plan.changes.map((change) => ({ change }));
    expect(taintedByRound({ ...plan, priorState, deferred }).map(firstSentence)).toEqual([
      "The replacement of n[0] is deferred to a later round",
    ]);
  });
});

describe("a label that overlaps an earlier one", () => {
  const inModule = (verb: string) => each(`${verb} module.m.n`, 2);
  const nested = [rule("module.m"), rule("module.m.n")];

  it.each([
    { changes: inModule("update"), rules: nested, want: "module.m.n[0] is also part of the rollout of module.m" },
    { changes: inModule("create"), rules: nested, want: undefined },
    { changes: nodes, rules: [rule("n"), rule("n")], want: undefined },
    { changes: nodes, rules: [rule("n", 2), rule("n[0]")], want: undefined },
  ])("gives $want for $changes", ({ want, ...setup }) => {
    const [first, second] = assessFleets(planOf(setup));
    expect(firstSentence(overlappingLabel(second, [first]))).toBe(want);
  });
});

it.each([
  { changes: "no-op n[0], no-op n[1], no-op f[0], update f[1]", want: true },
  { changes: "no-op n[0], no-op n[1], update x", want: false },
])("$changes changes a member: $want", ({ changes, want }) => {
  expect(changesMember([rule("n", 1, "f")], planOf({ changes }).changes)).toBe(want);
});

describe("after a failed change", () => {
  const provisioner = (when: string) => `provisioner "local-exec" {\n when = ${when}\n command = "run"\n}\n`;
  const main = `resource "test_object" "n" {\n${provisioner("create")}${provisioner("destroy")}}`;
  const contextOf = async () => ({ config: await loadFiles({ "main.tf": main }), dialect: terraform });
  const failed = { changes: "update n[0], no-op n[1], no-op f[0]", records: { "n[1]": "failedUpdate" } };
  const held = "error: The last change of n[1] has failed";

  it.each([
    { when: "it is an update", ...failed, want: held },
    { when: "it is a deletion between two provisioners", ...failed, records: { "n[1]": "failedDeletion" }, want: held },
    { when: "it has only begun", ...failed, records: { "n[1]": "begun" }, want: undefined },
    { when: "a target names it and only pulls in another", ...failed, targets: ["test_object.n[1]"], want: undefined },
    { when: "a target also names a part of another", ...failed, targets: ["test_object.n"], want: held },
  ])("the rollout gives $want if $when", async ({ targets = [], want, ...setup }) => {
    const plan = planOf({ ...setup, rules: [rule("n", 1, "f")], plan: { targets } });
    const hold = findHold(assessFleets(plan)[0], plan, await contextOf());
    expect(hold && `${hold.severity}: ${firstSentence(hold)}`).toBe(want);
  });

  it("of a sibling, the targets name a module once, and not its objects", async () => {
    const plan = planOf({
      changes: "no-op module.m[0].n, no-op f[0]",
      rules: [rule("module.m", 1, "f")],
      records: { "f[0]": "failedUpdate" },
    });
    const { detail } = findHold(assessFleets(plan)[0], plan, await contextOf());
    expect(detail.split(" apply ").at(-1)).toBe("-target='module.m[0]' -target='test_object.f[0]'");
  });

  it.each([
    { records: {}, want: false },
    { records: failed.records, want: true },
  ])("a member with the records $records is stuck: $want", async ({ records, want }) => {
    expect(hasStuckMember(planOf({ ...failed, records }), await contextOf())).toBe(want);
  });
});
