import { parsePattern } from "@landform/addrs";
import { dynamicUnknown, nullValue, string } from "@landform/cty";
import { describe, expect, it } from "vitest";
import {
  addressOf,
  changeOf,
  each,
  listOf,
  nameOf,
  namesOf,
  planOf,
  rule,
  short,
} from "../../../../../../../tests/support/rollout-notation.js";
import { valueOfData } from "../../../testing/value-of-data.js";
import { assessFleets } from "./assess-fleets.js";
import { withDroppedReads } from "./dropped-reads.js";
import { describeFailedUpdate, mayHaveTakenEffect } from "./failed-updates.js";
import { findFleets, memberAddress } from "./fleets.js";
import { countMembers, partlySelected } from "./left-out.js";
import { lostByLeavingMembers } from "./lost-by-leaving.js";

describe("the members", () => {
  const fleetsOf = (changes: string, ...rules: object[]) => findFleets(rules, listOf(changes).map(changeOf));

  it.each([
    { label: "module.m", of: "module.m[0].module.k[1].n", want: "module.m[0]" },
    { label: "*.n", of: "n[1]", want: "test_object.n[1]" },
    { label: "data.test_data.h", of: "data.h[1]", want: undefined },
  ])("of $label have $of in $want", ({ label, of, want }) => {
    expect(memberAddress(parsePattern(label), addressOf(of))).toBe(want);
  });

  it("name their parts without their own address", () => {
    const [{ members }] = fleetsOf("update module.m[0].module.k[1].n[2]", rule("module.m"));
    expect(members).toMatchObject([{ key: '["0"]', parts: [{ block: "k.test_object.n", keys: '["1","2"]' }] }]);
  });

  it("belong only to the first rule that matches them", () => {
    const fleets = fleetsOf("update n[0], update n[1]", rule("n[0]"), rule("n"));
    expect(fleets.map(({ members }) => namesOf(members))).toEqual(["n[0]", "n[1]"]);
  });

  it("own the instances of a check that has never been read, and no object with another key", () => {
    const [fleet] = fleetsOf(
      `${each("update n", 2)}, ${each("read data.h", 2)}, update f[2]`,
      rule("n", 1, "f, data.h"),
    );
    const parts = fleet.members.map((member) => namesOf(member.parts.map(({ change }) => change)));
    expect([parts, fleet.checks, fleet.ambiguous]).toEqual([["n[0], data.h[0]", "n[1], data.h[1]"], [], []]);
  });
});

describe("a plan that leaves objects out", () => {
  const targets = ["test_object.x"];
  const nodes = { changes: each("update n", 2), rules: [rule("n", 1, "f, g, data.h")] };
  const modules = { changes: "update module.m[0].n, update module.m[1].n", rules: [rule("module.m")] };

  it.each([
    { ...nodes, unplanned: "n[2], other[3]", plan: { targets }, count: 3, partly: "" },
    { ...nodes, unplanned: "n[2]", plan: { excludes: targets }, count: 3, partly: "" },
    { ...nodes, unplanned: "n[2], g[1]", plan: {}, count: 2, partly: "" },
    { ...nodes, unplanned: "g[1]", plan: { targets }, count: 2, partly: "n[1]" },
    { ...nodes, unplanned: "other[0], data.h[1]", plan: { targets }, count: 2, partly: "" },
    { ...modules, unplanned: "module.m[1].f", plan: { targets }, count: 2, partly: "module.m[1]" },
  ])("such as $unplanned, with $plan, has $count members and splits $partly", ({ count, partly, ...setup }) => {
    const plan = planOf(setup);
    const [fleet] = assessFleets(plan);
    expect([countMembers(fleet, plan), namesOf(partlySelected(fleet, plan))]).toEqual([count, partly]);
  });
});

describe("a leaving member is recorded to have lost", () => {
  const nodes = "no-op n[0], no-op n[1], delete n[2]";

  it.each([
    {
      what: "a sibling that all have lost",
      changes: `${nodes}, ${each("create f", 2)}`,
      lost: `${each("f", 3)}, other`,
      want: ["f[2]"],
    },
    {
      what: "no sibling that another still has",
      changes: `${nodes}, no-op f[0], create f[1]`,
      lost: "f[1], f[2]",
      want: [],
    },
    {
      what: "an object of its module that all have lost",
      changes: "no-op module.m[0].n, create module.m[0].f, delete module.m[1].n",
      lost: "module.m[0].f, module.m[1].f",
      rules: [rule("module.m")],
      want: ["module.m[1].f"],
    },
    {
      what: "what an earlier apply has recorded as lost, unless it is back",
      changes: nodes,
      unplanned: "f[1]",
      records: { "f[1]": "lostByAll", "f[2]": "lostByAll, serving", "n[3]": "begun" },
      want: ["f[2]"],
    },
  ])("$what", ({ want, ...setup }) => {
    const plan = planOf({ rules: [rule("n", 1, "f")], ...setup });
    expect(lostByLeavingMembers(assessFleets(plan)[0], plan).map(short)).toEqual(want);
  });
});

it("adds a deletion only for a stored result that is neither kept nor read again", () => {
  const plan = planOf({ changes: "read data.h[0]", unplanned: "data.h[1]", lost: "data.h[2]" });
  expect(withDroppedReads(plan).map((each) => `${each.change.action} ${nameOf(each)}`)).toEqual([
    "read data.h[0]",
    "delete data.h[2]",
  ]);
});

describe("a failed update may have taken effect", () => {
  it.each([
    { before: { tags: { a: "1" } }, after: { tags: { a: "2" } }, now: { tags: { a: "1" } }, want: false },
    { before: { tags: { a: "1" } }, after: { tags: { a: "2" } }, now: { tags: null }, want: true },
    { before: { tags: { a: nullValue(string) } }, after: { tags: { a: "2" } }, now: { tags: {} }, want: false },
  ])("if $before is now $now: $want", ({ before, after, now, want }) => {
    const record = describeFailedUpdate({ before: valueOfData(before), after: valueOfData(after) }, undefined);
    expect(mayHaveTakenEffect(record, valueOfData(now))).toBe(want);
  });

  it.each([
    { config: { a: "1", b: "2" }, want: [["b"]] },
    { config: { a: dynamicUnknown, b: null }, want: [["a"]] },
  ])("only at the unknown values that its arguments change: $want", ({ config, want }) => {
    const change = {
      before: valueOfData({ a: "1", b: "1" }),
      after: valueOfData({ a: dynamicUnknown, b: dynamicUnknown }),
    };
    expect(describeFailedUpdate(change, valueOfData(config)).paths).toEqual(want);
  });
});
