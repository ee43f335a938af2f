import { expect, it } from "vitest";
import { counted, rolloutRule, TestFleet } from "../../testing/fleet-fixture.js";

const create = () => TestFleet.create(counted("node", "value = var.v"), rolloutRule("test_object.node"));

it("starts with the member whose update was killed without a journal", async () => {
  const fleet = await create();
  const stored = [];
  const store = async (snapshot) => {
    stored.push(snapshot());
    return [];
  };
  await fleet.roll("2", { store });
  fleet.state = stored[1];
  expect((await fleet.roll("3")).waves).toEqual([
    "damaged test_object.node[1]",
    "sound test_object.node[0]",
    "sound test_object.node[2]",
  ]);
});

it("leaves no result behind when the apply ends", async () => {
  const fleet = await create();
  expect((await fleet.roll("2")).diagnostics).toBe("");
  expect(fleet.state.checkResults ?? []).toEqual([]);
});
