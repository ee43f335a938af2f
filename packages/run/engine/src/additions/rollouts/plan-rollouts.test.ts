import { formatAbsResourceInstance } from "@landform/addrs";
import { describe, expect, it } from "vitest";
import { terraform } from "../../testing/engine-fixture.js";
import { clusterCheck, counted, rolloutRule, single, TestFleet } from "../../testing/fleet-fixture.js";
import { formatValue } from "../../testing/format-plan.js";

const nodes = counted("n", "fixed = var.v", "2");
const rule = (size = 1, ...listed: string[]) => rolloutRule("test_object.n", size, listed);

describe("a member that invokes an action", () => {
  const trigger = "lifecycle {\n action_trigger {\n events = [after_update]\n actions = [action.test_notify.x]\n}\n}";
  const invoking = (name: string) => `action "test_notify" "x" {}\n${counted(name, `value = var.v\n ${trigger}`, "2")}`;
  const rolled = async (main: string, rules: string) => {
    const fleet = new TestFleet({ "main.tf": main, "landform.hcl": rules });
    const context = { dialect: { ...terraform, version: "1.14.0" } };
    await fleet.roll("1", { context });
    return fleet.roll("2", { context });
  };

  it("is applied as usual and in silence if there is one wave and no check", async () => {
    expect(await rolled(invoking("n"), rule(2))).toMatchObject({ waves: [], diagnostics: "" });
  });

  it("is refused in a later rollout too, and the plan then has no waves", async () => {
    expect(await rolled(nodes + invoking("w"), rule() + rolloutRule("test_object.w"))).toMatchObject({
      waves: [],
      log: "",
      diagnostics: expect.stringContaining("test_object.w[0] invokes an action"),
    });
  });
});

it("reports no dependent block beside a conflict, from which it may follow", async () => {
  const main =
    single("image", "fixed = var.v") +
    counted("n", "fixed = test_object.image.id", "2") +
    counted("a", "value = test_object.n[count.index].id", "2");
  const fleet = await TestFleet.create(main, rule());
  expect((await fleet.roll("2")).diagnostics.match(/^error: .*/gm)).toEqual([
    expect.stringContaining("test_object.image would have to be destroyed"),
  ]);
});

describe("a replaced object is gone during the waves", () => {
  const follows = 'fixed = join(",", test_object.n[*].id)';

  it.each([
    { when: "it follows the only wave", size: 2, body: follows, want: ["test_object.x"] },
    { when: "it is unrelated to the only wave", size: 2, body: "fixed = var.v", want: [] },
  ])("if $when: $want", async ({ size, body, want }) => {
    const fleet = await TestFleet.create(nodes + single("x", body), rule(size));
    expect((await fleet.roll("2")).plan?.rollouts?.[0]?.goneDuringWaves).toEqual(want);
  });

  it("unless it is created first", async () => {
    const x = single("x", 'fixed = join(",", test_object.n[*].result)\n lifecycle { create_before_destroy = true }');
    const fleet = await TestFleet.create(counted("n", "value = var.v", "2") + x, rule());
    const { plan, log } = await fleet.roll("2");
    expect([log, plan?.rollouts?.[0]?.goneDuringWaves]).toEqual(["| update n0 | update n1, create x, destroy x", []]);
  });
});

it("plans a second read of a check in address order, with the first result as its expected one", async () => {
  const main = counted("n", "", "2") + counted("a", "value = var.v", "2") + clusterCheck;
  const fleet = await TestFleet.create(main, rule(1, "test_object.a", "data.*"));
  const { plan } = await fleet.roll("2");
  const [read] = plan.changes;
  expect({ ...read, address: formatAbsResourceInstance(read.address) }).toMatchObject({
    address: "data.test_data.cluster",
    reason: "read_because_dependency_pending",
    requiredReplace: [],
  });
  expect(formatValue(read.change.after)).toContain("data of cluster");
  expect([...plan.priorState.resources.keys()].sort()).toEqual(["test_object.a", "test_object.n"]);
});

it("refuses a check that does not depend on the members, although one of their blocks has no change", async () => {
  const main = `${nodes}${counted("a", "", "2")}data "test_data" "c" { name = "c" }`;
  const fleet = await TestFleet.create(main, rule(1, "test_object.a", "data.*"));
  expect((await fleet.roll("2")).diagnostics).toContain("this apply would not read it");
});

describe("a sibling that lists its peers", () => {
  const rolled = async (body: string) => {
    const main = (own: string) => nodes + counted("a", `value = test_object.n[*].id\n ${own}`, "2");
    const fleet = await TestFleet.create(main(""), rule(1, "test_object.a"));
    return fleet.roll("2", { files: { "main.tf": main(body) } });
  };

  it("has only the list outdated, and no other argument that refers to a member", async () => {
    const { diagnostics } = await rolled("secret = test_object.n[count.index].name");
    expect(diagnostics).toContain("\n\n  test_object.a[0]: value\n\n");
  });

  it("reports an argument that fails as an ordinary apply does", async () => {
    const { diagnostics } = await rolled("secret = tonumber(test_object.n[count.index].id)");
    expect(diagnostics).toMatch(/^error: \S+ Invalid function argument/);
  });
});
