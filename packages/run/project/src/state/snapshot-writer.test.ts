import { expect, it, vi } from "vitest";
import { finish, pass, startApply } from "../../../../../tests/support/journaled-apply.js";
import { recoverySettings } from "./journal/recovery-settings.js";

/** An apply whose journal is in its snapshots, just after the first of them. */
async function applyWith(megabytes, env = {}) {
  const { value: settings } = await recoverySettings({ env, declinesRecovery: false });
  const apply = await startApply({ store: { sideObjects: undefined }, settings });
  await apply.play("create a");
  expect(apply.manager.storedBytes).toBe(apply.server.state.length);
  vi.spyOn(apply.manager, "storedBytes", "get").mockReturnValue(megabytes * 1e6);
  return apply;
}

it.each([
  { megabytes: 1, env: {}, seconds: 2 },
  { megabytes: 4, env: {}, seconds: 4 },
  { megabytes: 50, env: {}, seconds: 10 },
  { megabytes: 50, env: { LANDFORM_SNAPSHOT_INTERVAL: "2" }, seconds: 2 },
])("saves a state of $megabytes MB after $seconds seconds with $env", async ({ megabytes, env, seconds }) => {
  const { play, serial } = await applyWith(megabytes, env);
  await play("a=1, end a");
  await pass(seconds * 1000 - 200);
  expect(serial()).toBe(4);
  await pass(400);
  expect(serial()).toBe(5);
});

it("stores an intent in a large state before its change starts, without the longer wait", async () => {
  const { play } = await applyWith(50);
  const started = performance.now();
  expect(await play("a=1, end a, create b")).toEqual({ running: "create b" });
  expect(performance.now() - started).toBeLessThan(1500);
});

it("repeats a failed write of a large state without the longer wait", async () => {
  const { snapshot, faults, serial } = await applyWith(50);
  faults.writeErrors = [{ severity: "error", summary: "Failed to save state", detail: "" }];
  await snapshot();
  faults.writeErrors = undefined;
  await pass(2200);
  expect(serial()).toBeGreaterThan(4);
});

it("proves once that an unchanged state can be written, and returns the failure", async () => {
  const { snapshots, manager, faults, serial } = await startApply({ settings: { remoteJournal: "off" } });
  const { state } = manager;
  const prove = () => finish(snapshots.writeProven(() => state));
  faults.writeErrors = [{ severity: "error", summary: "Failed to save state", detail: "" }];
  expect(await prove()).toEqual(faults.writeErrors);
  faults.writeErrors = undefined;
  expect(await prove()).toEqual([]);
  const proven = serial();
  await prove();
  expect([proven > 3, serial()]).toEqual([true, proven]);
});
