import { describe, expect, it } from "vitest";
import { terraform } from "../../../testing/engine-fixture.js";
import { counted, rolloutRule, single, TestFleet } from "../../../testing/fleet-fixture.js";

const nodes = counted("n", "fixed = var.v");
const rule = (...listed: string[]) => rolloutRule("test_object.n", 1, listed);
const cluster = `data "test_data" "c" {\n name = "cluster"\n depends_on = [test_object.n]\n}\n`;
const modules = { "m/main.tf": `variable "v" {}\n${nodes}`, "c/main.tf": 'data "test_data" "c" { name = "c" }' };

const cases = [
  {
    name: "an upstream object that is destroyed first",
    main: single("image", "fixed = var.v") + counted("n", "fixed = test_object.image.id"),
    says: /test_object.image would have to be destroyed.*create_before_destroy = true/s,
  },
  {
    name: "a dependent block with several instances",
    main: nodes + counted("a", "fixed = test_object.n[count.index].id"),
    says: /test_object.a depends on the members, and 3 .*rollout_with/,
  },
  {
    name: "a list that the old members wait for",
    main:
      counted("n", "fixed = var.v\n lifecycle { create_before_destroy = true }") +
      single("list", "value = test_object.n[*].id"),
    says: /test_object.list has to wait for all members.*Give each member its own instance/,
  },
  {
    name: "a trigger outside the member",
    main: single("t", "value = var.v") + counted("n", "lifecycle { replace_triggered_by = [test_object.t] }"),
    says: /test_object.n\[0\] is replaced because of test_object.t,/,
  },
  {
    name: "a trigger in another member",
    main: counted("t", "value = var.v") + counted("n", "lifecycle { replace_triggered_by = [test_object.t[0]] }"),
    rules: rule("test_object.t"),
    says: /test_object.n\[1\] is replaced because of test_object.t\[0\],/,
  },
  {
    name: "a name that a later member holds",
    main: `resource "test_object" "n" {\n count = 3\n name = "n\${count.index + var.v}"\n fixed = var.v\n}`,
    says: /test_object.n\[0\] would take a name that test_object.n\[1\] holds/,
  },
  {
    name: "a check that planning reads",
    main: `${nodes}data "test_data" "c" { name = "cluster" }`,
    rules: rule("data.test_data.c"),
    says: /data.test_data.c is in rollout_with, but this apply would not read it.*depends_on/,
  },
  {
    name: "a check that the targets leave out",
    main: nodes + cluster,
    rules: rule("data.test_data.c"),
    options: { request: { targets: ["test_object.n"] } },
    says: /would not read it.*-target/,
  },
  {
    name: "a check that needs a new dependent of the members",
    main:
      nodes +
      counted("list", "value = test_object.n[*].id", 'var.v == "1" ? 0 : 1') +
      'data "test_data" "c" { name = join(",", test_object.list[*].id) }',
    rules: rule("data.test_data.c"),
    says: /A health check needs test_object.list\[0\]/,
  },
  {
    name: "a rollout that depends on a later one",
    main: nodes + counted("w", "value = test_object.n[*].id"),
    rules: rolloutRule("test_object.w") + rule(),
    says: /test_object.w\[0\] depends on the rollout of test_object.n, which comes later/,
  },
  {
    name: "a sibling whose key two members have",
    main: nodes + counted("n2", "fixed = var.v") + counted("a", "value = var.v"),
    rules: rolloutRule("test_object.n*", 1, ["test_object.a"]),
    says: /test_object.a\[0\] is in rollout_with, but several members have its key/,
  },
  {
    name: "a rollout within a member of another",
    main: `module "m" {\n source = "./m"\n v = var.v\n}`,
    rules: rolloutRule("module.m") + rolloutRule("module.m.test_object.n"),
    says: /module.m.test_object.n\[0\] is also part of the rollout of module.m,/,
  },
  {
    name: "a whole block of siblings as a trigger",
    main: counted("t", "value = var.v") + counted("n", "lifecycle { replace_triggered_by = [test_object.t] }"),
    rules: rule("test_object.t"),
    says: /test_object.n\[0\] is replaced because of test_object.t\[1\],/,
  },
  {
    name: "a second rule with smaller waves for the same members",
    main: nodes,
    rules: rolloutRule("test_object.n", 2) + rolloutRule("*.n"),
    says: /test_object.n\[0\] is also part of the rollout of test_object.n,/,
  },
  {
    name: "an object between a rollout and a later one",
    main: nodes + single("list", "value = test_object.n[*].id") + counted("w", "value = test_object.list.result"),
    rules: rolloutRule("test_object.w") + rule(),
    says: /main.tf:\S+ Cannot roll out test_object.w; The members need test_object.list, which depends on the rollout of test_object.n,/,
  },
  {
    name: "a read of all members that each sibling needs",
    main: nodes + cluster + counted("a", "value = data.test_data.c.result"),
    rules: rule("test_object.a"),
    says: /data.test_data.c has to wait for all members.*so that each wave reads it/,
  },
  {
    name: "a provider of the siblings that all members configure",
    main: `${nodes}provider "test" {\n alias = "b"\n region = join("", test_object.n[*].id)\n}\n${counted("a", "provider = test.b\n value = var.v")}`,
    rules: rule("test_object.a"),
    says: /provider\S+\.b has to wait for all members.*Take the objects that use it out/,
  },
  {
    name: "a check that an exclusion leaves out",
    main: nodes + cluster,
    rules: rule("data.test_data.c"),
    options: { request: { excludes: ["data.test_data.c"] } },
    says: /would not read it.*-exclude/,
  },
  {
    name: "a check in a check block",
    main: `${nodes}check "up" {\n${cluster} assert {\n condition = var.v != ""\n error_message = "No."\n}\n}`,
    rules: rule("data.test_data.c"),
    says: /data.test_data.c is in rollout_with, but the failures of a check block stop nothing/,
  },
  {
    name: "a listed module whose only check planning reads",
    main: `${nodes}module "c" { source = "./c" }`,
    rules: rule("module.c"),
    says: /module.c.data.test_data.c is in rollout_with, but this apply would not read it/,
  },
  {
    name: "a named check that planning reads, beside a pending one",
    main: `${nodes}${cluster}data "test_data" "early" { name = "early" }`,
    rules: rule("data.*"),
    says: /data.test_data.early is in rollout_with, but this apply would not read it/,
  },
  {
    name: "deferred changes",
    main: `${nodes}resource "test_suffix" "s" { keepers = var.v }\nresource "test_disk" "late" { count = length(test_suffix.s.id) }`,
    options: { request: { allowDeferral: true } },
    says: /test_disk.late\[\*\] is deferred to a later round/,
  },
  {
    name: "members that a round would taint",
    main:
      single("t", "value = var.v") +
      counted("late", "", "test_object.t.result") +
      counted("n", "depends_on = [test_object.late]\n lifecycle { replace_triggered_by = [test_object.t] }"),
    options: { request: { allowDeferral: true } },
    says: /test_object.n\[0\] is deferred to a later round, but its trigger is not/,
  },
  {
    name: "an action of a member",
    main: `action "test_notify" "x" {}\n${counted("n", "value = var.v\n lifecycle {\n action_trigger {\n events = [after_update]\n actions = [action.test_notify.x]\n}\n}")}`,
    options: { context: { dialect: { ...terraform, version: "1.14.0" } } },
    says: /test_object.n\[0\] invokes an action/,
  },
];

describe("a plan with several waves", () => {
  it.each(cases)("is refused for $name", async ({ main, rules = rule(), options, says }) => {
    const fleet = new TestFleet({ "main.tf": main, "landform.hcl": rules, ...modules });
    const first = { ...options, request: { allowDeferral: true } };
    for (let round = 0; round < 2; round++) await fleet.roll("1", first);
    const { plan, diagnostics, log } = await fleet.roll("2", options);
    expect(diagnostics).toMatch(says);
    expect(diagnostics.match(/^error: /gm)).toHaveLength(1);
    expect([plan?.errored, log]).toEqual([true, ""]);
  });
});

describe("a plan with one wave", () => {
  it.each(cases.slice(0, 7))("is applied despite $name", async ({ main, rules = rule() }) => {
    const fleet = await TestFleet.create(main, rules.replace("rollout = 1", "rollout = 3"));
    expect((await fleet.roll("2")).diagnostics).not.toMatch(/^error: /m);
  });
});

it("rolls once a deleted upstream block has the rule that its refusal names", async () => {
  const main = single("old", "") + counted("n", "fixed = var.v\n depends_on = [test_object.old]", "2");
  const fleet = await TestFleet.create(main, rule());
  const { diagnostics } = await fleet.roll("2", { files: { "main.tf": counted("n", "fixed = var.v", "2") } });
  const files = { "landform.hcl": rule() + diagnostics.split("\n").at(-1) };
  expect(await fleet.roll("2", { files })).toMatchObject({
    log: "| destroy n0, create n0 | destroy n1, create n1, destroy old",
    diagnostics: "",
  });
});
