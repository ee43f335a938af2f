import { describe, expect, it } from "vitest";
import { counted, rolloutRule, TestFleet } from "../../../testing/fleet-fixture.js";

const nodes = counted("n", "value = var.v");
const rule = rolloutRule("test_object.n");
/** Give the plan other waves, as another release might have saved them. */
const withWaves = (...waves: number[][]) => ({
  edit: (plan) => ({
    ...plan,
    rollouts: plan.rollouts.map((rollout) => ({
      ...rollout,
      waves: waves.map((keys) => ({
        members: keys.map((key) => ({ address: `test_object.n[${key}]`, standing: "sound" })),
      })),
    })),
  }),
});

describe("the apply of a saved plan", () => {
  it("follows the plan's waves, and skips one without a member", async () => {
    const fleet = await TestFleet.create(nodes, rule);
    expect((await fleet.roll("2", withWaves([2], [7], [0], [1]))).log).toBe("| update n2 | update n0 | update n1");
  });

  it("refuses a wave that is too large", async () => {
    const fleet = await TestFleet.create(nodes, rule);
    expect(await fleet.roll("2", withWaves([0], [1, 2]))).toMatchObject({
      log: "",
      diagnostics: expect.stringContaining("would change 2 existing members at once"),
    });
  });

  it("refuses waves in which a member would take a name too early", async () => {
    const main = 'resource "test_object" "n" {\n count = 3\n name = "n${count.index - var.v}"\n fixed = var.v\n}';
    const fleet = await TestFleet.create(main, rule);
    expect(await fleet.roll("2", withWaves([2], [1], [0]))).toMatchObject({
      log: "",
      diagnostics: expect.stringMatching(/^error: .*would take a name/m),
    });
  });

  it("announces each wave with its members", async () => {
    const fleet = await TestFleet.create(nodes, rolloutRule("test_object.n", 2));
    const events = [];
    await fleet.roll("2", { context: { onEvent: (event) => event.kind === "waveStart" && events.push(event) } });
    const wave = { kind: "waveStart", label: "test_object.n", count: 2 };
    expect(events).toEqual([
      { ...wave, number: 1, members: ["test_object.n[0]", "test_object.n[1]"] },
      { ...wave, number: 2, members: ["test_object.n[2]"] },
    ]);
  });

  it("starts no wave if it is asked to stop while it stores the state", async () => {
    const fleet = await TestFleet.create(nodes, rule);
    const request = new AbortController();
    const store = async () => {
      if (fleet.cloud.log.includes("update n0")) request.abort();
      return [];
    };
    expect((await fleet.roll("2", { store, context: { drain: request.signal } })).log).toBe("| update n0");
  });
});
