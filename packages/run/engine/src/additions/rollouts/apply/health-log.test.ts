import { describe, expect, it } from "vitest";
import {
  clusterCheck,
  counted,
  memberChecks,
  recordKinds,
  rolloutRule,
  single,
  TestFleet,
} from "../../../testing/fleet-fixture.js";

const nodes = counted("n", "fixed = var.v");
const updatedNodes = counted("n", "value = var.v");
const files = counted("f", "fixed = test_object.n[count.index].id");
const rule = (...listed: string[]) => rolloutRule("test_object.n", 1, listed);
const from = (wave: number, ...calls: string[]) => ({ failingFrom: { wave, calls } });
const targets = (...names: string[]) => ({ request: { targets: names.map((name) => `test_object.${name}`) } });
const postcondition = (condition: string) =>
  `lifecycle {\n postcondition {\n condition = ${condition}\n error_message = "No."\n}\n}`;

describe("a stopped apply records", () => {
  it.each([
    { what: "a failed update", main: updatedNodes, fails: "update n1", want: { "n[1]": "begun failedUpdate" } },
    { what: "a failed deletion", main: nodes, fails: "destroy n1", want: { "n[1]": "begun failedDeletion" } },
    { what: "a failed creation", main: nodes, fails: "create n1", want: { "n[1]": "begun failedCreation" } },
    {
      what: "no failure for an old object that has its successor",
      main: counted("n", "fixed = var.v\n lifecycle { create_before_destroy = true }"),
      fails: "destroy n1",
      want: { "n[1]": "begun" },
    },
    {
      what: "no failure for a condition, which the check results have",
      main: counted("n", `value = var.v\n ${postcondition('count.index != 1 || self.result == "1"')}`),
      fails: "nothing",
      want: { "n[1]": "begun" },
    },
    {
      what: "a failed update beside a condition that has passed",
      main: counted("n", `value = var.v\n ${postcondition('var.v != ""').replace("post", "pre")}`),
      fails: "update n1",
      want: { "n[1]": "begun failedUpdate" },
    },
    {
      what: "all begun parts of the member",
      main: nodes + files,
      listed: ["test_object.f"],
      fails: "create f1",
      want: { "n[1]": "begun", "f[1]": "begun failedCreation" },
    },
    {
      what: "the member's failed check",
      main: updatedNodes + memberChecks(),
      listed: ["data.*"],
      fails: "read h1",
      want: { "n[1]": "begun", "h[1]": "failedRead" },
    },
    {
      what: "the failed check of another member",
      main: updatedNodes + memberChecks(),
      listed: ["data.*"],
      fails: "read h0",
      want: { "h[0]": "failedRead" },
    },
    {
      what: "the failed check of the cluster",
      main: updatedNodes + clusterCheck,
      listed: ["data.*"],
      fails: "read cluster",
      want: { cluster: "failedRead" },
    },
    {
      what: "nothing for an object outside the members",
      main: updatedNodes + single("list", "value = test_object.n[*].result"),
      fails: "update list",
      want: {},
    },
  ])("$what", async ({ main, listed = [], fails, want }) => {
    const fleet = await TestFleet.create(main, rule(...listed));
    await fleet.roll("2", from(2, fails));
    expect(recordKinds(fleet.state)).toEqual(want);
  });

  it("that the cluster's check has failed after the last wave", async () => {
    const fleet = await TestFleet.create(updatedNodes + clusterCheck, rule("data.*"));
    await fleet.roll("2", from(3, "read cluster"));
    expect(recordKinds(fleet.state)).toEqual({ cluster: "failedRead" });
  });

  it("that a rebuilt member's check is unread", async () => {
    const fleet = await TestFleet.create(nodes + memberChecks(), rule("data.*"));
    fleet.lose("n1", "n2");
    await fleet.roll("1", { failing: ["create n2"] });
    expect(recordKinds(fleet.state)).toEqual({ "h[1]": "unread", "n[2]": "failedCreation" });
  });

  it("which files all members had lost, and which it has created early", async () => {
    const fleet = await TestFleet.create(nodes + counted("f", "") + files.replaceAll('"f', '"g'), rule("*.f", "*.g"));
    fleet.lose("f0", "f1", "f2", "g0", "g1", "g2");
    await fleet.roll("2", { failing: ["create g0", "create f2"] });
    expect(recordKinds(fleet.state)).toEqual({
      "n[0]": "begun",
      "f[0]": "begun",
      "g[0]": "begun failedCreation lostByAll",
      "f[1]": "changedAlone",
      "g[1]": "lostByAll serving",
      "f[2]": "lostByAll serving",
      "g[2]": "lostByAll serving",
    });
  });

  it("that the tainted members to come have passed their checks", async () => {
    const fleet = await TestFleet.create(nodes + memberChecks(), rule("data.*"));
    fleet.taint("n[0]", "n[1]");
    await fleet.roll("1", { failing: ["destroy n0"] });
    expect(recordKinds(fleet.state)).toEqual({ "n[0]": "begun failedDeletion", "n[1]": "serving" });
  });
});

describe("the state that is stored before each wave", () => {
  const storedBy = async (fleet: TestFleet, value: string, options = {}) => {
    const stored: object[] = [];
    const store = async (snapshot) => {
      stored.push(recordKinds(snapshot()));
      return [];
    };
    await fleet.roll(value, { store, ...options });
    return stored;
  };

  it("has the changing parts of that wave's member as begun", async () => {
    const fleet = await TestFleet.create(nodes + files + counted("same", "") + memberChecks(), rule("*.*", "data.*"));
    expect(await storedBy(fleet, "2")).toEqual(
      [0, 1, 2].map((key) => ({ [`n[${key}]`]: "begun", [`f[${key}]`]: "begun" })),
    );
  });

  it("has the check of a new member as unread, although its siblings change", async () => {
    const fleet = await TestFleet.create(
      counted("n", "fixed = var.v", "2") + memberChecks() + files.replace("3", "2"),
      rule("*.f", "data.*"),
    );
    fleet.lose("n1");
    expect(await storedBy(fleet, "2")).toEqual([{ "h[1]": "unread" }, { "n[0]": "begun", "f[0]": "begun" }]);
  });

  it("keeps the failure of the member that it tries again", async () => {
    const fleet = await TestFleet.create(nodes, rule());
    await fleet.roll("2", { failing: ["destroy n1"] });
    expect(await storedBy(fleet, "2")).toEqual([{ "n[1]": "begun failedDeletion" }, { "n[2]": "begun" }]);
  });
});

describe("a later apply", () => {
  it.each([
    { how: "planning has passed it", options: { failing: ["update n2"] } },
    { how: "a target leaves it out", options: targets("n[2]") },
  ])("stores no failed condition of an unchanged member if $how", async ({ options }) => {
    const main = (condition: string) => counted("n", `value = var.v\n ${postcondition(condition)}`);
    const fleet = await TestFleet.create(main('count.index != 1 || self.result == "1"'), rule());
    await fleet.roll("2");
    await fleet.roll("2", { files: { "main.tf": main('self.name != ""') }, ...options });
    expect(recordKinds(fleet.state)["n[1]"] ?? "").not.toContain("failedCondition");
  });

  it("keeps no record of a member whose only change was created early", async () => {
    const main = counted("n", "value = count.index < 2 ? var.v : null") + counted("f", "");
    const fleet = await TestFleet.create(main, rule("test_object.f"));
    fleet.taint("n[0]");
    fleet.lose("f0", "f1", "f2");
    await fleet.roll("2", { failing: ["create n0"] });
    expect(recordKinds(fleet.state)).toEqual({
      "n[0]": "begun failedCreation",
      "f[0]": "begun",
      "f[1]": "changedAlone",
    });
  });

  it("forgets the failure of a part that it has changed, but not that the member is unfinished", async () => {
    const fleet = await TestFleet.create(nodes + files, rule("test_object.f"));
    await fleet.roll("2", { failing: ["destroy n1"] });
    await fleet.roll("2", { failing: ["create f1"] });
    expect(recordKinds(fleet.state)).toEqual({ "n[1]": "begun", "f[1]": "begun failedCreation" });
  });

  it.each([
    { main: nodes, call: "destroy", want: "begun failedDeletion" },
    { main: updatedNodes, call: "update", want: "begun failedUpdate" },
  ])("keeps the failure of a member whose $call an interrupt prevents", async ({ main, call, want }) => {
    const fleet = await TestFleet.create(main, rolloutRule("test_object.n", 2));
    await fleet.roll("2", { failing: [`${call} n0`, `${call} n1`] });
    fleet.cloud.log.length = 0;
    const request = new AbortController();
    const onEvent = () => fleet.cloud.log.includes(`${call} n0`) && request.abort();
    await fleet.roll("3", { context: { signal: request.signal, onEvent, parallelism: 1 } });
    expect(recordKinds(fleet.state)["n[1]"]).toBe(want);
  });

  it("forgets a failed check that has passed since", async () => {
    const fleet = await TestFleet.create(nodes + clusterCheck, rule("data.*"));
    await fleet.roll("2", { failing: ["read cluster"] });
    await fleet.roll("2", { failing: ["destroy n0"] });
    expect(recordKinds(fleet.state)).toEqual({ "n[0]": "begun failedDeletion" });
  });

  it("keeps the records of the members that a target leaves out, and ends those of the others", async () => {
    const fleet = await TestFleet.create(nodes, rolloutRule("test_object.n", 2));
    await fleet.roll("2", { failing: ["destroy n0", "destroy n1"] });
    await fleet.roll("1", targets("n[0]"));
    expect(recordKinds(fleet.state)).toEqual({ "n[1]": "begun failedDeletion" });
  });

  it.each([
    { how: "a complete plan", options: {} },
    { how: "a target", options: targets("m") },
  ])("moves the records with their object in $how", async ({ options }) => {
    const fleet = await TestFleet.create(nodes, rule());
    await fleet.roll("2", { failing: ["destroy n1"] });
    const main = `${nodes.replace('"n" {', '"m" {')}moved {\n from = test_object.n\n to = test_object.m\n}`;
    const files = { "main.tf": main, "landform.hcl": rolloutRule("test_object.m") };
    const request = "request" in options ? { targets: ["test_object.m", "test_object.n"] } : {};
    await fleet.roll("2", { files, request, failing: ["destroy n1"] });
    expect(recordKinds(fleet.state)).toEqual({ "m[1]": "begun failedDeletion" });
  });

  it("drops the records of an object that is no member any more", async () => {
    const fleet = await TestFleet.create(nodes + files, rule("test_object.f"));
    await fleet.roll("2", { failing: ["destroy f1"] });
    await fleet.roll("2", { files: { "landform.hcl": rule(), "main.tf": nodes }, failing: ["destroy f1"] });
    expect(recordKinds(fleet.state)["f[1]"]).toBeUndefined();
  });

  it("marks only the changed part of a member that a target has split", async () => {
    const fleet = await TestFleet.create(nodes + files + counted("same", ""), rule("*.f", "*.same"));
    await fleet.roll("2", targets("n[2]", "same[2]"));
    expect(recordKinds(fleet.state)).toEqual({ "n[2]": "changedAlone" });
  });
});

describe("the record of a failed update", () => {
  it.each([
    { old: "{ a = 1, b = 2 }", next: "{ a = 1, b = 3 }", paths: ["value.b"] },
    { old: "{ a = 1 }", next: "{ b = 1 }", paths: ["value.a", "value.b"] },
    { old: "tomap({ a = 1, b = 2 })", next: "tomap({ a = 1, b = 3 })", paths: ["value.b"] },
    { old: "tolist([1, 2])", next: "tolist([1, 3])", paths: ["value.1"] },
    { old: "[1]", next: "[1, 2]", paths: ["value.1"] },
    { old: "toset([1, 2])", next: "toset([1, 3])", paths: ["value"] },
    { old: "null", next: "{ a = 1 }", paths: ["value"] },
    { old: "{ a = 1 }", next: "1", paths: ["value"] },
    { old: "{ a = 1 }", next: "sensitive({ a = 2 })", paths: [], changesHidden: true },
    { old: "sensitive({ a = 1 })", next: "{ a = 2 }", paths: [], changesHidden: true },
    { old: "{ a = sensitive(1) }", next: "1", paths: [], changesHidden: true },
    { old: "{ a = sensitive(1), b = 1 }", next: "{ a = sensitive(1), b = 2 }", paths: ["value.b"] },
  ])("has the paths $paths for $old to $next", async ({ old, next, paths, changesHidden = false }) => {
    const fleet = await TestFleet.create(counted("n", `value = ${old}`, "1"), rule());
    await fleet.roll("1", { files: { "main.tf": counted("n", `value = ${next}`, "1") }, failing: ["update n0"] });
    expect(fleet.state.records?.get("test_object.n[0]")?.at(-1)).toMatchObject({
      paths: paths.map((path) => path.split(".")),
      changesHidden,
    });
    expect((await fleet.roll("1")).diagnostics).toContain("may be down");
  });
});
