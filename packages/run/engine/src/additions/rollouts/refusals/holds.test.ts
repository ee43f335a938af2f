import { describe, expect, it } from "vitest";
import { clusterCheck, counted, rolloutRule, single, TestFleet } from "../../../testing/fleet-fixture.js";

const nodes = counted("n", "value = var.v");
const rule = (size = 1, ...listed: string[]) => rolloutRule("test_object.n", size, listed);
const summariesOf = ({ diagnostics }) =>
  diagnostics.match(/^(error|warning(?!: Resource targeting|: Applied changes)): [^;]*/gm) ?? [];
const held = ["error: Rollout of test_object.n is held"];
const mayBeDown = ["warning", "error"].map((severity) => `${severity}: A member of test_object.n may be down`);
const provisioner = (when: string) => `provisioner "local-exec" {\n when = ${when}\n command = "run"\n}\n`;
const postcondition = 'lifecycle {\n postcondition {\n condition = self.name != ""\n error_message = "No."\n}\n}';

describe("after a failed update, a retry", () => {
  const follows = (argument: string) => `${argument} = test_object.n[count.index].result`;

  it.each([
    { sibling: "is replaced with a provisioner", body: `${follows("fixed")}\n${provisioner("create")}`, want: [] },
    { sibling: "is updated with a postcondition", body: `${follows("value")}\n${postcondition}`, want: [] },
    {
      sibling: "is updated without its provisioner",
      body: `${follows("value")}\n${provisioner("create")}`,
      want: held,
    },
    {
      sibling: "has only a destroy-time provisioner",
      body: `${follows("fixed")}\n${provisioner("destroy")}`,
      want: held,
    },
    { sibling: "has a postcondition and no change", body: postcondition, want: held },
  ])("gives $want if a sibling $sibling", async ({ body, want }) => {
    const fleet = await TestFleet.create(nodes + counted("c", body), rule(1, "test_object.c"));
    await fleet.roll("2", { failing: ["update n1"] });
    expect(summariesOf(await fleet.roll("2"))).toEqual(want);
  });

  it.each([
    { failing: "update n1", when: "by the apply" },
    { failing: "update n2", when: "by the plan" },
  ])("leaves the decision to the cluster's check, which is read $when", async ({ failing }) => {
    const fleet = await TestFleet.create(nodes + clusterCheck, rule(1, "data.*"));
    await fleet.roll("2", { failing: [failing] });
    expect((await fleet.roll("2")).diagnostics).toBe("");
  });

  it.each([
    { targets: ["test_object.n[1]"], log: "", want: [] },
    { targets: ["test_object.n[1]", "test_object.n[2]"], log: "", want: held },
    { targets: ["test_object.n[2]"], log: "| update n2", want: [] },
  ])("with the targets $targets gives $want", async ({ targets, log, want }) => {
    const fleet = await TestFleet.create(nodes, rule());
    await fleet.roll("2", { failing: ["update n1"] });
    const rolled = await fleet.roll("2", { request: { targets } });
    expect([rolled.log, summariesOf(rolled)]).toEqual([log, want]);
  });

  it("is held although a check exists, if an exclusion leaves that out", async () => {
    const fleet = await TestFleet.create(nodes + clusterCheck, rule(1, "data.*"));
    await fleet.roll("2", { failing: ["update n1"] });
    expect(summariesOf(await fleet.roll("2", { request: { excludes: ["data.test_data.cluster"] } }))).toEqual(held);
  });

  it("repairs the rest of the failed wave, and then fails", async () => {
    const fleet = await TestFleet.create(counted("n", "value = var.v", "2"), rule(2));
    await fleet.roll("2", { failing: ["update n0", "update n1"] });
    const files = { "main.tf": counted("n", 'value = count.index == 0 ? var.v : "fixed"', "2") };
    const rolled = await fleet.roll("2", { files });
    expect([rolled.log, summariesOf(rolled)]).toEqual(["update n1", mayBeDown]);
  });

  it("is not held if all members change at once", async () => {
    const fleet = await TestFleet.create(nodes, rule());
    await fleet.roll("2", { failing: ["update n1"] });
    expect((await fleet.roll("2", { files: { "landform.hcl": rule(4) } })).log).toBe("update n2");
  });

  it("does not repeat its warning as an error if the apply fails anyway", async () => {
    const fleet = await TestFleet.create(nodes, rule());
    await fleet.roll("2", { failing: ["update n2"] });
    const rolled = await fleet.roll("2", { files: { "main.tf": nodes + single("t", "") }, failing: ["create t"] });
    expect(summariesOf(rolled)).toEqual([mayBeDown[0], expect.stringContaining("Creation failed")]);
  });

  it.each([
    { failing: "update n1", targets: "-target='test_object.n[1]'" },
    {
      failing: "update a1",
      targets: "-target='test_object.n[1]' -target='test_object.a[1]' -target='test_object.b[1]'",
    },
  ])("names the targets that confirm $failing", async ({ failing, targets }) => {
    const main = nodes + counted("a", "value = var.v") + counted("b", "");
    const fleet = await TestFleet.create(main, rule(1, "test_object.a", "test_object.b"));
    await fleet.roll("2", { failing: [failing] });
    expect((await fleet.roll("2")).diagnostics.split(" apply ").at(-1)).toBe(targets);
  });
});

it("a failed deletion holds no revert if no provisioner has stopped anything", async () => {
  const fleet = await TestFleet.create(counted("n", `fixed = var.v\n${provisioner("create")}`), rule());
  await fleet.roll("2", { failing: ["destroy n1"] });
  expect((await fleet.roll("1")).diagnostics).toBe("");
});
