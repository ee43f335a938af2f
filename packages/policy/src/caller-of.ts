/** The line of the stack trace for the code that has called `callee`, which must be running. Native functions are skipped. */
export function callerOf(callee: (...args: never[]) => unknown): string {
  const trace: { stack?: string } = {};
  Error.captureStackTrace(trace, callee);
  return trace.stack?.split("\n").find((line, index) => index > 0 && !line.endsWith("(<anonymous>)")) ?? "";
}

/** The same for the innermost caller whose file does not match `skipped`. */
export function callerOutside(callee: (...args: never[]) => unknown, skipped: RegExp): string {
  const trace: { stack?: string } = {};
  Error.captureStackTrace(trace, callee);
  return trace.stack?.split("\n").find((line) => /:\d+:\d+\)?$/.test(line) && !skipped.test(line)) ?? "";
}

/** Whether the running proxy trap `trap` answers other code's request for descriptors. `Object.keys` also calls it. */
export function isAskedForDescriptor(trap: (...args: never[]) => unknown): boolean {
  const trace: { stack?: string } = {};
  Error.captureStackTrace(trace, trap);
  const [, builtIn = "", caller] = trace.stack?.split("\n") ?? [];
  return /getOwnPropertyDescriptors? \(<anonymous>\)$/.test(builtIn) && caller === outsideCaller();
}

/** The innermost line of the stack trace that is not of this package, which may itself be installed in `node_modules`. */
export function outsideCaller(): string {
  const frames = (new Error().stack ?? "").split("\n").filter((line) => /:\d+:\d+\)?$/.test(line));
  const [, ownDirectory = ""] = /at (?:.*? \()?(.*[\\/])/.exec(frames[0] ?? "") ?? [];
  return frames.find((line) => !line.includes(ownDirectory)) ?? "";
}
