import { afterEach, beforeEach, vi } from "vitest";

/** In this file's tests, time passes only through `pass` and `timed`. */
export function useFakeClock(): void {
  beforeEach(() => {
    const now = new Date("2030-01-01T00:00:00Z");
    vi.useFakeTimers({ now, toFake: ["setTimeout", "clearTimeout", "setInterval", "Date", "performance"] });
    // At zero, a duration and a time would be the same number.
    vi.advanceTimersByTime(3_600_000);
    vi.spyOn(AbortSignal, "timeout").mockImplementation(abortedAfter);
  });
  afterEach(() => {
    vi.useRealTimers();
    vi.restoreAllMocks();
  });
}

export const pass = (seconds: number) => vi.advanceTimersByTimeAsync(seconds * 1000);

export const sleep = (seconds: number) => new Promise((resolve) => setTimeout(resolve, seconds * 1000));

export function abortedAfter(delayMs: number): AbortSignal {
  const controller = new AbortController();
  setTimeout(() => controller.abort(), delayMs);
  return controller.signal;
}

/** Let time pass until `work` has ended. */
export async function timed<T>(work: Promise<T>): Promise<{ result: T; seconds: number }> {
  const started = performance.now();
  let hasEnded = false;
  const outcome = work
    .then((result) => ({ result, seconds: (performance.now() - started) / 1000 }))
    .finally(() => {
      hasEnded = true;
    });
  // The caller gets the rejection below.
  outcome.catch(() => {});
  await pass(0);
  for (let timers = 0; !hasEnded; timers++) {
    if (timers === 200) throw new Error("The work does not end.");
    await vi.advanceTimersToNextTimerAsync();
  }
  return outcome;
}
