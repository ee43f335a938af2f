/** The line of the stack trace for the code that has called `callee`, which must be running. Native functions are skipped. */
export function callerOf(callee: (...args: never[]) => unknown): string {
  const trace: { stack?: string } = {};
  Error.captureStackTrace(trace, callee);
  return trace.stack?.split("\n").find((line, index) => index > 0 && !line.endsWith("(<anonymous>)")) ?? "";
}
