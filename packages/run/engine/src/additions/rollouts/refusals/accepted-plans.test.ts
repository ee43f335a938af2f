// Each case is one step away from a plan that is refused, warned of or changed.
import { needsApply } from "@landform/plan";
import { describe, expect, it } from "vitest";
import { clusterCheck, counted, rolloutRule, single, TestFleet } from "../../../testing/fleet-fixture.js";

const nodes = counted("n", "fixed = var.v");
const rule = (...listed: string[]) => rolloutRule("test_object.n", 1, listed);
const triggered = (triggers: string) => counted("n", `lifecycle { replace_triggered_by = [${triggers}] }`);
const added = 'var.v == "1" ? 0 : 3';
const lookup = 'data "test_data" "lookup" { name = "lookup" }\n';
const call = (body = "") => `module "m" {\n source = "./m"\n v = var.v\n ${body}\n}\n`;
const inModule = (code: string) => ({ "m/main.tf": `variable "v" {}\n${code}` });

it.each([
  {
    name: "a dependent block whose instances are only created",
    main: nodes + counted("a", "fixed = test_object.n[count.index].id", added),
  },
  { name: "an unrelated block with several instances", main: nodes + counted("a", "fixed = var.v") },
  {
    name: "an outside trigger that does not change",
    main:
      single("same", "") +
      counted("t", "value = var.v") +
      triggered("test_object.same, test_object.t[count.index].result"),
    rules: rule("test_object.t"),
  },
  {
    name: "a trigger's instance that does not change, beside others that do",
    main:
      counted("x", "value = count.index == 0 ? null : var.v") +
      counted("t", "value = var.v") +
      triggered("test_object.x[0], test_object.t[count.index]"),
    rules: rule("test_object.t"),
  },
  {
    name: "a trigger that replaces another object than a member",
    main: nodes + single("t", "value = var.v") + single("x", "lifecycle { replace_triggered_by = [test_object.t] }"),
  },
  {
    name: "a new sibling whose key two members have",
    main: counted("n", "fixed = var.v", "1") + counted("n2", "fixed = var.v", "2") + counted("a", "", added),
    rules: rolloutRule("test_object.n*", 1, ["test_object.a"]),
  },
  { name: "a second rule with larger waves for the same members", main: nodes, rules: rule() + rolloutRule("*.n", 2) },
  {
    name: "a second rule that allows all shared members at once",
    main: call("count = 3"),
    files: inModule(single("n", "fixed = var.v")),
    rules: rolloutRule("module.m") + rolloutRule("module.m.test_object.n", 3),
  },
  {
    name: "a check that is turned off",
    main: `${nodes}data "test_data" "c" {\n count = 0\n name = "c"\n}`,
    rules: rule("data.test_data.c"),
  },
  {
    name: "a data source that is not listed",
    main: nodes + lookup + clusterCheck,
    rules: rule("data.test_data.cluster"),
  },
  {
    name: "a lookup in a listed module with siblings",
    main: nodes + call("count = 3"),
    files: inModule(single("a", "value = var.v") + lookup),
    rules: rule("module.m"),
  },
  {
    name: "a lookup in a listed module with a pending read",
    main: nodes + call().replace("var.v", "test_object.t.result") + single("t", "value = var.v"),
    files: inModule(`${lookup}data "test_data" "c" { name = var.v }`),
    rules: rule("module.m"),
  },
])("rolls three members with $name", async ({ main, rules = rule(), files }) => {
  const fleet = await TestFleet.create(main, rules, files);
  const { waves, diagnostics } = await fleet.roll("2");
  expect([waves.length, diagnostics]).toEqual([3, ""]);
});

it("applies one wave as usual if its check cannot be read before, and warns", async () => {
  const list = counted("list", "value = test_object.n[*].id", 'var.v == "1" ? 0 : 1');
  const main = `${nodes}${list}data "test_data" "c" { name = join(",", test_object.list[*].id) }`;
  const fleet = await TestFleet.create(main, rolloutRule("test_object.n", 3, ["data.*"]));
  expect(await fleet.roll("2")).toMatchObject({
    waves: [],
    diagnostics: expect.stringMatching(/^warning: .*Health checks cannot be read before the change/),
  });
});

it("applies one wave as usual and in silence if changes are deferred", async () => {
  const main = nodes + single("t", "value = var.v") + counted("late", "", "test_object.t.result");
  const fleet = new TestFleet({ "main.tf": main, "landform.hcl": rolloutRule("test_object.n", 3) });
  const request = { allowDeferral: true };
  for (const _ of [1, 2]) await fleet.roll("1", { request });
  expect(await fleet.roll("2", { request })).toMatchObject({ waves: [], diagnostics: "" });
});

it.each([
  { who: "a person has tainted", trigger: "", size: 1 },
  { who: "fit into one wave", trigger: "lifecycle { replace_triggered_by = [test_object.t] }", size: 3 },
])("applies a round that defers members which $who", async ({ trigger, size }) => {
  const main =
    single("t", "value = var.v") +
    counted("late", "", "test_object.t.result") +
    counted("n", `depends_on = [test_object.late]\n ${trigger}`);
  const fleet = new TestFleet({ "main.tf": main, "landform.hcl": rolloutRule("test_object.n", size) });
  const request = { allowDeferral: true };
  for (const _ of [1, 2]) await fleet.roll("1", { request });
  if (trigger === "") fleet.taint("n[0]", "n[1]");
  expect(await fleet.roll("2", { request })).toMatchObject({
    log: "update t",
    diagnostics: expect.not.stringContaining("error: "),
  });
});

it("keeps conditional replacements in a plan that changes no member", async () => {
  const main =
    counted("n", "") +
    single("t", 'value = { v = var.v, same = "x" }') +
    single("x", "fixed = test_object.t.result.same");
  const fleet = await TestFleet.create(main, rule());
  expect((await fleet.roll("2")).log).toBe("update t");
});

it.each([
  { main: counted("n", "value = count.index == 2 ? var.v : null"), failing: "update n2", retry: "2", want: true },
  { main: counted("n", 'fixed = count.index == 2 ? var.v : ""'), failing: "destroy n2", retry: "1", want: false },
])("needs an apply without changes only if a member may be down: $failing", async ({ main, failing, retry, want }) => {
  const fleet = await TestFleet.create(main + counted("w", ""), rolloutRule("test_object.w") + rule());
  await fleet.roll("2", { failing: [failing] });
  const { plan } = await fleet.roll(retry);
  expect(plan && needsApply(plan)).toBe(want);
});

describe("a check that planning has read", () => {
  it("is read again if members only leave", async () => {
    const main = counted("n", "", 'var.v == "1" ? 3 : 1') + clusterCheck;
    const fleet = await TestFleet.create(main, rule("data.*"));
    expect((await fleet.roll("2")).log).toBe("read cluster | destroy n1, read cluster | destroy n2, read cluster");
  });

  it("is read again alone, and not with other data sources of the members", async () => {
    const other = clusterCheck.replaceAll("cluster", "other");
    const main = counted("n", "", "2") + counted("a", "value = var.v", "2") + clusterCheck + other;
    const fleet = await TestFleet.create(main, rule("test_object.a", "data.test_data.cluster"));
    expect((await fleet.roll("2")).log).toBe("read cluster | update a0, read cluster | update a1, read cluster");
  });
});
