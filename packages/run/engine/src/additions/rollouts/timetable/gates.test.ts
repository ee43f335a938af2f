import { describe, expect, it } from "vitest";
import { each, namesOf, rolloutOf, rule } from "../../../../../../../tests/support/rollout-notation.js";
import { readsOf } from "./phases.js";

const rules = [rule("n", 1, "data.*")];
const withChecks = (count: number) => `${each("update n", count)}, ${each("read data.h", count)}`;

describe("the gates of a rollout", () => {
  const checked = (changes: string) => `${changes}, read data.c`;
  const begun = { "n[0]": "begun", "n[1]": "begun" };

  it.each([
    { when: "it has no checks", changes: each("update n", 2), want: {} },
    {
      when: "all members are in service",
      changes: checked(each("update n", 2)),
      want: { "n gate 1": "data.c", "n gate 2": "data.c", "n last gate": "data.c" },
    },
    {
      when: "one member is suspect",
      changes: checked(each("replace n", 2)),
      tainted: "n[0]",
      want: { "n gate 2": "data.c", "n last gate": "data.c" },
    },
    {
      when: "a wave has both a suspect and a member in service",
      changes: checked(each("replace n", 2)),
      tainted: "n[0]",
      waves: ["n[0], n[1]"],
      want: { "n gate 1": "data.c", "n last gate": "data.c" },
    },
    {
      when: "more members are suspect than a wave has, and the first wave also creates one",
      changes: checked(`${each("replace n", 2)}, create n[2]`),
      tainted: "n[0], n[1]",
      want: { "n gate 1": "repair: data.c", "n gate 2": "repair: data.c", "n last gate": "data.c" },
    },
    {
      when: "more members were interrupted than a wave has",
      changes: checked(each("update n", 2)),
      records: begun,
      want: { "n gate 2": "repair: data.c", "n last gate": "data.c" },
    },
    {
      when: "a later wave repairs one member and creates another, and the last only creates one",
      changes: checked(`${each("update n", 2)}, create n[2], create n[3]`),
      records: begun,
      waves: ["n[0]", "n[1], n[2]", "n[3]"],
      want: { "n gate 2": "repair: data.c", "n last gate": "data.c" },
    },
    {
      when: "an interrupted member has a check, and its wave also creates a member",
      changes: checked(`${withChecks(2)}, create n[2]`),
      records: { "n[0]": "begun" },
      waves: ["n[0], n[2]", "n[1]"],
      want: {
        "n gate 1": "repair: data.c, data.h[1]",
        "n follow-up 1": "repair: data.h[0]",
        "n gate 2": "data.c",
        "n last gate": "data.c",
      },
    },
    {
      when: "suspects have checks",
      changes: withChecks(2),
      tainted: "n[0], n[1]",
      want: { "n gate 1": "repair: data.h[0], data.h[1]", "n gate 2": "repair: data.h[1]" },
    },
  ])("if $when", ({ want, ...setup }) => {
    expect(gatesOf({ rules, ...setup })).toEqual(want);
  });

  it("read eight other members: the last changed ones, and then the later ones", () => {
    const gates = gatesOf({ rules, changes: withChecks(12) });
    const keysAt = (gate: string) => gates[gate].match(/\d+/g).join(" ");
    expect(["n gate 1", "n gate 4", "n gate 12"].map(keysAt)).toEqual([
      "0 1 2 3 4 5 6 7 8 9 10 11",
      "1 0 4 5 6 7 8 9",
      "9 8 7 6 5 4 3 2",
    ]);
  });

  /** The checks that each gate reads. */
  function gatesOf(setup) {
    const { timetable, phaseNames } = rolloutOf(setup);
    const describeGate = (gate) => `${gate.guardsRepair ? "repair: " : ""}${namesOf(readsOf(gate))}`;
    return Object.fromEntries(
      timetable.phases.flatMap((phase, at) => (phase.kind === "gate" ? [[phaseNames[at], describeGate(phase)]] : [])),
    );
  }
});

describe("the inputs of a cluster's check", () => {
  const changes = `${each("update n", 2)}, create n[2], update w[0], create x, create y, update z`;
  const rolloutWith = (after) =>
    rolloutOf({
      changes: `${changes}, read data.c, read data.d, read data.a, read data.b, read module.m.data.h, update module.m.n`,
      rules: [rule("n", 1, "data.c"), rule("w", 1, "data.d"), rule("module.m")],
      after,
    });

  it.each([
    { what: "a provider", after: { "read data.c": "provider p" }, want: ["provider p"] },
    { what: "an ephemeral resource", after: { "read data.c": "ephemeral e" }, want: ["ephemeral e"] },
    { what: "no update", after: { "read data.c": "update z" }, want: [] },
    { what: "no new member", after: { "read data.c": "create n[2]" }, want: [] },
    {
      what: "a new object, but not what its block refers to",
      after: { "read data.c": "resource x", "resource x": "create x, expansion x", "expansion x": "create y" },
      want: ["create x, unless it comes later"],
    },
    {
      what: "what the block of a data source refers to",
      after: { "read data.c": "resource data.e", "resource data.e": "local a", "local a": "create y" },
      want: ["create y, unless it comes later"],
    },
  ])("make the first gate wait for $what", ({ after, want }) => {
    const { timetable, phaseNames } = rolloutWith(after);
    const needs = Array.from(timetable.gates.needs, ([{ vertex }, { phase, isOnlyOrder }]) => [
      phaseNames[phase],
      isOnlyOrder ? `${vertex.name}, unless it comes later` : vertex.name,
    ]);
    expect(needs).toEqual(want.map((need) => ["n gate 2", need]));
  });

  it.each([
    { after: { "read data.c": "read data.a", "read data.a": "read data.b" }, want: "data.c, data.a, data.b" },
    { after: { "read data.c": "read data.d" }, want: "data.c, data.d" },
    { after: { "read data.c": "read module.m.data.h" }, want: "data.c" },
  ])("are read with it, unless they belong to a member: $want", ({ after, want }) => {
    const { timetable, phaseNames } = rolloutWith(after);
    const reads = timetable.gates.reads.get(timetable.phases[phaseNames.indexOf("n gate 2")]);
    expect(namesOf(Array.from(reads, ({ vertex }) => vertex.change))).toBe(want);
  });
});
