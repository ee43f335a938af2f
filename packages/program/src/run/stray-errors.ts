import { watchStrayFailures } from "@landform/typescript";
import { type Collector, shared } from "../api/shared.js";

/** Await `run`. What the program of `collector` throws or rejects outside of it goes to `fail`. */
export async function withStrayErrors<T>(
  collector: Collector,
  fail: (error: unknown) => void,
  run: () => Promise<T>,
): Promise<T> {
  const stopWatching = watchStrayFailures({ isCurrent: () => shared.scopes.getStore()?.collector === collector, fail });
  try {
    return await run();
  } finally {
    stopWatching();
  }
}
