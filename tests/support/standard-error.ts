import process from "node:process";
import { expect, onTestFinished, vi } from "vitest";

/** Fail the current test if this process writes to standard error during the rest of it, as a library's warning would. */
export function forbidStandardError(): void {
  // Vitest's console does not write to the process's stream, and Node prints a warning only on a later tick.
  const spies = [
    vi.spyOn(console, "warn"),
    vi.spyOn(console, "error"),
    vi.spyOn(process, "emitWarning"),
    vi.spyOn(process.stderr, "write"),
  ];
  onTestFinished(() => {
    const written = spies.flatMap(({ mock }) => mock.calls.map(([text]) => String(text)));
    for (const spy of spies) spy.mockRestore();
    expect(written.join(""), "standard error").toBe("");
  });
}
