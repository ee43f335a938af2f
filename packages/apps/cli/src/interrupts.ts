import process from "node:process";
import { startDetached } from "@landform/system";
import { showsText } from "./views/output-mode.js";
import type { ViewContext } from "./views/view-context.js";

/** Turns the first Ctrl-C into a graceful stop, and the second into a forced one. */
export interface Interrupts {
  /** Aborts at the first interrupt: start nothing new, let running calls end. */
  readonly graceful: AbortSignal;
  /** Aborts at the second: save what is known and leave. */
  readonly forced: AbortSignal;
  /** Run `work`, and print a message if it is interrupted. */
  during<T>(work: () => Promise<T>): Promise<T>;
  /** The result of `work`, or "abandoned" at the second interrupt. */
  unlessForced<T>(work: Promise<T>): Promise<T | "abandoned">;
  /** Stop listening. After a second interrupt, this also ensures that the process exits soon. */
  dispose(): void;
}

const messages = {
  changing: {
    first:
      "Interrupt received.\nWaiting for running operations, so that their results are saved.\nGracefully shutting down...",
    second: "Two interrupts received. Stopping now: changes in progress may be missing from the state.",
  },
  reading: { first: "Interrupt received. Stopping...", second: "Two interrupts received. Stopping now." },
};

const signals = ["SIGINT", "SIGTERM"] as const;

/** A command that is only `reading` objects and states has nothing to save, so its messages do not speak of that. */
export function watchInterrupts(context: ViewContext, activity: keyof typeof messages = "changing"): Interrupts {
  const { first, second } = messages[activity];
  const { terminal, jsonLog } = context;
  const say = (text: string, write = terminal.out): void => {
    jsonLog?.message(text);
    if (showsText(context)) write(`\n${text}\n`);
  };
  const graceful = new AbortController();
  const forced = new AbortController();
  const onSignal = (): void => {
    if (!graceful.signal.aborted) {
      say(first, activity === "reading" ? terminal.err : terminal.out);
      graceful.abort();
      return;
    }
    if (forced.signal.aborted) return;
    say(second, terminal.err);
    forced.abort();
  };
  for (const signal of signals) process.on(signal, onSignal);
  return {
    graceful: graceful.signal,
    forced: forced.signal,
    async during(work) {
      const announce = (): void => say("Stopping operation...");
      graceful.signal.addEventListener("abort", announce, { once: true });
      try {
        return await work();
      } finally {
        graceful.signal.removeEventListener("abort", announce);
      }
    },
    unlessForced: (work) => {
      const abandoned = new Promise<"abandoned">((resolve) => {
        if (forced.signal.aborted) resolve("abandoned");
        else forced.signal.addEventListener("abort", () => resolve("abandoned"), { once: true });
      });
      return Promise.race([work, abandoned]);
    },
    dispose: () => {
      if (forced.signal.aborted) startExitWatchdog();
      for (const signal of signals) process.off(signal, onSignal);
    },
  };
}

/**
 * Make sure that this process ends soon: exiting waits for system calls that hang (a pipe nobody reads, a dead network
 * disk), so a child that outlives us for a moment kills what is left.
 */
function startExitWatchdog(): void {
  if (process.platform === "win32") return;
  startDetached("/bin/sh", ["-c", `sleep 1; kill -9 ${process.pid}`], { env: process.env }).unref();
}
