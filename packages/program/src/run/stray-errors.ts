import process from "node:process";
import { claimException } from "@landform/typescript";
import { type Collector, shared } from "../api/shared.js";

const running = new Map<Collector, (error: unknown) => void>();

/** Await `run`. What the program of `collector` throws or rejects outside of it goes to `fail`. */
export async function withStrayErrors<T>(
  collector: Collector,
  fail: (error: unknown) => void,
  run: () => Promise<T>,
): Promise<T> {
  if (running.size === 0) {
    process.on("uncaughtExceptionMonitor", onException);
    // A rejection that the host listens for is no exception, and the program would go on without that work.
    if (process.listenerCount("unhandledRejection") > 0) process.on("unhandledRejection", report);
  }
  running.set(collector, fail);
  try {
    return await run();
  } finally {
    running.delete(collector);
    if (running.size === 0) process.off("uncaughtExceptionMonitor", onException).off("unhandledRejection", report);
  }
}

function onException(error: unknown): void {
  if (report(error)) claimException();
}

/** Whether the error is that of a running program. */
function report(error: unknown): boolean {
  const scope = shared.scopes.getStore();
  const fail = scope && running.get(scope.collector);
  fail?.(error);
  return fail !== undefined;
}
