import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { sleep } from "../../../../../../tests/support/fake-clock.js";
import { withEphemeralEvents } from "./ephemeral-events.js";

describe("the events of a call", () => {
  beforeEach(() => {
    vi.useFakeTimers();
    // At zero, a duration and a time would be the same number.
    vi.advanceTimersByTime(1000);
  });
  afterEach(() => vi.useRealTimers());

  const about = { address: "the address", action: "renew" };

  function start(work: () => Promise<string>) {
    const events: object[] = [];
    const instance = { address: about.address, block: { emit: (event) => events.push(event) } };
    const answer = withEphemeralEvents(instance, "renew", { work, hasFailed: (text) => text === "refused" });
    return { events, answer };
  }

  it.each([
    { result: "renewed", kind: "ephemeralDone" },
    { result: "refused", kind: "ephemeralFailed" },
  ])("report progress every ten seconds, and end with $kind", async ({ result, kind }) => {
    const { events, answer } = start(() => sleep(25).then(() => result));
    await vi.advanceTimersByTimeAsync(60_000);
    expect(await answer).toBe(result);
    expect(events).toEqual([
      { kind: "ephemeralStart", ...about },
      { kind: "ephemeralProgress", ...about, elapsedMs: 10_000 },
      { kind: "ephemeralProgress", ...about, elapsedMs: 20_000 },
      { kind, ...about, elapsedMs: 25_000 },
    ]);
  });

  it("stop if the call throws", async () => {
    const { answer } = start(() => Promise.reject(new Error("broken")));
    await expect(answer).rejects.toThrow("broken");
    expect(vi.getTimerCount()).toBe(0);
  });
});
