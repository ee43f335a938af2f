import { AsyncLocalStorage } from "node:async_hooks";
import process from "node:process";
import vm from "node:vm";
import { isRecord } from "@landform/diagnostics";

export class TimeLimitError extends Error {}

/** The code waits, and nothing is left in the process that could wake it. */
export class StuckError extends TimeLimitError {}

interface Run {
  deadline: number;
  /** How many tasks of landform's own have stopped the clock, and when the first did. */
  stops: number;
  stoppedAt: number;
}

const currentRun = new AsyncLocalStorage<Run>();
const waitingRuns = new Set<() => void>();

/** Throws if the calling code belongs to a run that is out of time. */
export function checkTimeLimit(): void {
  const run = currentRun.getStore();
  if (run !== undefined && timeLeft(run) < 0) throw new TimeLimitError();
}

/** Until the result is called, the time does not count for the calling code: landform compiles it, or builds something for it. */
export function stopClock(): () => void {
  const run = currentRun.getStore();
  let isStopped = true;
  if (run !== undefined && run.stops++ === 0) run.stoppedAt = performance.now();
  return () => {
    if (run !== undefined && isStopped && --run.stops === 0) run.deadline += performance.now() - run.stoppedAt;
    isStopped = false;
  };
}

function timeLeft({ deadline, stops, stoppedAt }: Run): number {
  return deadline - (stops > 0 ? stoppedAt : performance.now());
}

/** Await `action`, or throw a `TimeLimitError` after `timeoutMs`, or as soon as it is stuck. `compilingMs` may pass besides in its synchronous part. */
export async function withTimeLimit<T>(action: () => T | Promise<T>, timeoutMs: number, compilingMs = 0): Promise<T> {
  const run = { deadline: performance.now() + timeoutMs, stops: 0, stoppedAt: 0 };
  let timer: NodeJS.Timeout | undefined;
  let onIdle = (): void => {};
  const expired = new Promise<never>((_, reject) => {
    const wait = (): void => {
      const left = timeLeft(run);
      if (left <= 0) reject(new TimeLimitError());
      else timer = setTimeout(wait, left).unref();
    };
    timer = setTimeout(wait, timeoutMs).unref();
    // Only a new task makes Node go on, and announce the next time that it is idle.
    onIdle = () => void setImmediate(() => reject(new StuckError()));
  });
  if (waitingRuns.add(onIdle).size === 1) process.on("beforeExit", stopWaitingRuns);
  let isFinished = true;
  try {
    const result = await Promise.race([
      currentRun.run(run, () => interruptible(action, timeoutMs + compilingMs)),
      expired,
    ]);
    // The code may have caught the error that stopped its loop.
    if (timeLeft(run) < 0) throw new TimeLimitError();
    return result;
  } catch (error) {
    isFinished = !(error instanceof TimeLimitError);
    throw error;
  } finally {
    clearTimeout(timer);
    waitingRuns.delete(onIdle);
    if (waitingRuns.size === 0) process.off("beforeExit", stopWaitingRuns);
    if (isFinished) run.deadline = Number.POSITIVE_INFINITY;
  }
}

function stopWaitingRuns(): void {
  for (const stop of waitingRuns) stop();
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
