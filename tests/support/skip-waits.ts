import { syncBuiltinESMExports } from "node:module";
import timers from "node:timers/promises";
import { onTestFinished, vi } from "vitest";

/** In this test, `setTimeout` of `node:timers/promises` ends at once. The result collects its delays, in milliseconds. */
export function skipWaits(): readonly number[] {
  const delays: number[] = [];
  const spy = vi.spyOn(timers, "setTimeout").mockImplementation(async (delayMs, value) => {
    delays.push(delayMs);
    return value;
  });
  syncBuiltinESMExports();
  onTestFinished(() => {
    spy.mockRestore();
    syncBuiltinESMExports();
  });
  return delays;
}
