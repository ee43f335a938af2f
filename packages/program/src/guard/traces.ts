// A diagnostic gets its line from the error's stack trace, which Node cuts off after ten frames.

/** The frames that are running, to be added to a later trace. */
export function traceHere(): string {
  return (new Error("start").stack ?? "").replace(/^.*/, "");
}

/** Run `action`. The trace of its error also has `frames`, by default those of the caller. */
export function withCallersLine<Result>(action: () => Result, frames?: string): Result {
  try {
    return action();
  } catch (error) {
    if (error instanceof Error) Reflect.set(error, "stack", `${error.stack}${frames ?? traceHere()}`);
    throw error;
  }
}
