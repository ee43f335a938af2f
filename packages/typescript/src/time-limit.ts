import { AsyncLocalStorage } from "node:async_hooks";
import process from "node:process";
import vm from "node:vm";
import { isRecord } from "@landform/diagnostics";

export class TimeLimitError extends Error {}

/** The code waits, and nothing is left in the process that could wake it. */
export class StuckError extends TimeLimitError {}

interface Run {
  deadline: number;
}

const currentRun = new AsyncLocalStorage<Run>();
/** Includes runs that timed out, whose loops may still wake up. */
let unfinishedRuns = 0;
const waitingRuns = new Set<() => void>();

/** Throws if the calling code belongs to a run that is out of time. */
export function checkTimeLimit(): void {
  const run = currentRun.getStore();
  if (run !== undefined && performance.now() > run.deadline) throw new TimeLimitError();
}

/** Await `action`, or throw a `TimeLimitError` after `timeoutMs`, or as soon as it is stuck. */
export async function withTimeLimit<T>(action: () => T | Promise<T>, timeoutMs: number): Promise<T> {
  const run = { deadline: performance.now() + timeoutMs };
  let timer: NodeJS.Timeout | undefined;
  let onIdle = (): void => {};
  const expired = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new TimeLimitError()), timeoutMs).unref();
    // Only a new task makes Node go on, and announce the next time that it is idle.
    onIdle = () => void setImmediate(() => reject(new StuckError()));
  });
  if (waitingRuns.add(onIdle).size === 1) process.on("beforeExit", stopWaitingRuns);
  unfinishedRuns++;
  let isFinished = true;
  try {
    const result = await Promise.race([currentRun.run(run, () => interruptible(action, timeoutMs)), expired]);
    // The code may have caught the error that stopped its loop.
    if (performance.now() > run.deadline) throw new TimeLimitError();
    return result;
  } catch (error) {
    isFinished = !(error instanceof TimeLimitError);
    throw error;
  } finally {
    clearTimeout(timer);
    waitingRuns.delete(onIdle);
    if (waitingRuns.size === 0) process.off("beforeExit", stopWaitingRuns);
    if (isFinished) finish(run);
  }
}

function stopWaitingRuns(): void {
  for (const stop of waitingRuns) stop();
}

function finish(run: Run): void {
  run.deadline = Number.POSITIVE_INFINITY;
  // On Node 20, tracking the context slows down every promise of the process.
  if (--unfinishedRuns === 0) currentRun.disable();
}

/** Lets a loop's own check come first, because that knows the line. */
const graceMs = 250;

/** One for all runs: a context is costly to make, and each one slows down every change of Node's promise hooks. */
let caller: { readonly context: vm.Context; readonly script: vm.Script } | undefined;

/** V8 interrupts the synchronous part, also in code that is not instrumented. */
function interruptible<T>(action: () => T, timeoutMs: number): T {
  caller ??= { context: vm.createContext(), script: new vm.Script("action()") };
  const { context, script } = caller;
  context.action = action;
  try {
    return script.runInContext(context, { timeout: Math.ceil(timeoutMs) + graceMs, displayErrors: false });
  } catch (error) {
    throw isRecord(error) && error.code === "ERR_SCRIPT_EXECUTION_TIMEOUT" ? new TimeLimitError() : error;
  } finally {
    context.action = undefined;
  }
}
