import { describe, expect, it } from "vitest";
import { each, namesOf, planOf, rule } from "../../../../../../../tests/support/rollout-notation.js";
import { assessFleets } from "./assess-fleets.js";
import { changesAtOnce, hasManySuspects, rollingFleets } from "./waves.js";

const rules = [rule("n", 1, "f, data.*")];
const modules = [rule("module.m", 1, "f")];
const fleetOf = (setup) => assessFleets(planOf({ rules, ...setup }))[0];

describe("the first member", () => {
  const addsFiles = `${each("no-op n", 2)}, ${each("create f", 2)}`;
  const inModules = (...changes: string[]) =>
    [0, 1].flatMap((key) => changes.map((change) => change.replace(" ", ` module.m[${key}].`))).join(", ");

  it.each([
    { when: "all members get a new part", changes: addsFiles, want: "sound extends" },
    { when: "that part is added while a member is new", changes: `${addsFiles}, create n[2]`, want: "sound builds" },
    {
      when: "that part is added while a member is damaged",
      changes: `${addsFiles}, replace n[2]`,
      tainted: "n[2]",
      want: "sound builds",
    },
    { when: "all members have lost a part", changes: addsFiles, lost: each("f", 2), want: "sound builds" },
    {
      when: "it may be down and gets a new part",
      changes: addsFiles,
      records: { "n[0]": "unread" },
      want: "unfinished builds",
    },
    {
      when: "only a new member has the part that it lacks",
      changes: "no-op n[0], no-op n[1], create n[2], create f[0], create f[2]",
      want: "unfinished builds",
    },
    {
      when: "it is created, and its sibling exists",
      changes: "create n[0], no-op n[1], update f[0]",
      want: "new builds",
    },
    {
      when: "its module gets a second object",
      changes: inModules("no-op a", "create b"),
      rules: modules,
      want: "sound extends",
    },
    {
      when: "its module's only object is created, beside a read",
      changes: inModules("create a", "read data.h"),
      rules: modules,
      want: "new builds",
    },
    {
      when: "one object of its module is lost and the other has never existed",
      changes: `${inModules("create a", "create b")}, ${each("update f", 2)}`,
      lost: "module.m[0].a, module.m[1].a",
      rules: modules,
      want: "new builds",
    },
    {
      when: "it is imported and updated",
      changes: each("update n", 2),
      plan: { previousRunState: planOf({ changes: "no-op n[1]" }).previousRunState },
      want: "sound disturbs",
    },
  ])("is $want if $when", ({ want, ...setup }) => {
    const [{ health, work }] = fleetOf(setup).members;
    expect(`${health.kind} ${work}`).toBe(want);
  });

  it("is disturbed by a sibling's update although its module has only a data source", () => {
    expect(fleetOf({ changes: "read module.m[0].data.h, update f[0]", rules: modules }).members[0].work).toBe(
      "disturbs",
    );
  });
});

describe("a cluster", () => {
  const changes = `${each("update n", 2)}, read data.c, read data.d`;

  it.each([
    { size: 3, records: {}, want: false },
    { size: 3, records: { "data.d": "failedRead" }, want: true },
    { size: 2, records: { "data.d": "failedRead" }, want: false },
  ])("of two with rollout = $size and the records $records changes at once: $want", ({ size, records, want }) => {
    expect(changesAtOnce(fleetOf({ changes, records, rules: [rule("n", size, "data.*")] }))).toBe(want);
  });

  it.each([
    { has: "one tainted member", changes: each("replace n", 3), tainted: "n[0]", want: false },
    { has: "two tainted members", changes: each("replace n", 3), tainted: "n[0], n[1]", want: true },
    { has: "a tainted and a new member", changes: "replace n[0], create n[1]", tainted: "n[0]", want: false },
  ])("with $has has more suspects than a wave of one explains: $want", ({ want, ...setup }) => {
    expect(hasManySuspects(fleetOf(setup))).toBe(want);
  });
});

describe("the waves", () => {
  it.each([
    {
      rule: "take interrupted members together, whatever their damage",
      changes: each("update n", 3),
      records: { "n[0]": "begun", "n[1]": "begun, failedUpdate" },
      rules: [rule("n", 2)],
      want: "n[0], n[1] | n[2]",
    },
    {
      rule: "take any suspect before a damaged member that was found in service",
      changes: each("update n", 2),
      records: { "n[0]": "failedUpdate, serving", "n[1]": "unread" },
      want: "n[1] | n[0]",
    },
    {
      rule: "give a member in service that only gets a lost part no wave of its own",
      changes: `no-op n[0], update n[1], update n[2], ${each("create f", 3)}`,
      lost: each("f", 3),
      want: "n[0], n[1] | n[2]",
    },
  ])("$rule", ({ want, ...setup }) => {
    const [{ waves }] = rollingFleets([fleetOf(setup)]);
    expect(waves.map(namesOf).join(" | ")).toBe(want);
  });
});
