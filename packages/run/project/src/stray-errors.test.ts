import process from "node:process";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { StrayErrors, withStrayErrors } from "./stray-errors.js";

const error = (detail) => ({ severity: "error", summary: "Provider failed", detail });
const errors = (details) => Array.from(details, error);

/** The warnings that Node emits from now on, and what is written to the standard error. */
function watchWarnings(listeners = 1) {
  // Node holds back the test runner's messages unless their listeners are still counted.
  const count = (event) => (event === "warning" ? listeners : process.listeners(event).length);
  const spies = [
    vi.spyOn(process, "emitWarning").mockReturnValue(),
    vi.spyOn(process.stderr, "write").mockReturnValue(true),
    vi.spyOn(process, "listenerCount").mockImplementation(count),
  ];
  onTestFinished(() => {
    for (const spy of spies) spy.mockRestore();
  });
  return () => ({ emitted: spies[0].mock.calls.flat(), written: spies[1].mock.calls.flat() });
}

describe("an operation", () => {
  // Each letter is an error.
  it.each([
    ["", "", ""],
    ["", "a", "a"],
    ["", "abab", "ab"],
    ["xy", "a", "xya"],
    ["xa", "ab", "xab"],
  ])("with the errors %j and the stray errors %j reports %j", async (own, stray, want) => {
    const strayErrors = new StrayErrors();
    const result = await withStrayErrors({ providerSetup: { strayErrors } }, async () => ({
      areTaken: errors(stray).every((each) => strayErrors.add(each)),
      diagnostics: errors(own),
    }));
    expect(result).toEqual({ areTaken: true, diagnostics: errors(want) });
  });

  it("gets an error that comes just after its end", async () => {
    const stray = new StrayErrors();
    const result = await stray.during(async () => {
      setImmediate(() => stray.add(error("a")));
      return { diagnostics: [] };
    });
    expect(result).toEqual({ diagnostics: errors("a") });
  });

  it("shares errors with the others that are running", async () => {
    const stray = new StrayErrors();
    const running = [1, 2].map(() => stray.during(async () => ({ diagnostics: [] })));
    stray.add(error("a"));
    expect(await Promise.all(running)).toEqual([{ diagnostics: errors("a") }, { diagnostics: errors("a") }]);
  });

  it("takes no errors once it has thrown", async () => {
    const stray = new StrayErrors();
    await expect(stray.during(() => Promise.reject(new Error("bug")))).rejects.toThrow("bug");
    expect(stray.add(error("a"))).toBe(false);
  });

  it("runs in a project without source providers", async () => {
    const result = { diagnostics: errors("a") };
    expect(await withStrayErrors({ providerSetup: {} }, async () => result)).toBe(result);
  });
});

describe("an error that nothing has claimed", () => {
  it("is collected once during tests, and is a warning after them", async () => {
    const [stray, warnings] = [new StrayErrors(), watchWarnings()];
    const result = await stray.collectUnclaimed(async () => {
      for (const each of errors("aba")) stray.addUnclaimed(each);
      setImmediate(() => stray.addUnclaimed(error("c")));
      return "passed";
    });
    stray.addUnclaimed(error("d"));
    expect(result).toEqual({ value: "passed", diagnostics: errors("abc") });
    expect(warnings()).toEqual({ emitted: ["d"], written: [] });
  });

  it("is printed with its place if nobody listens for warnings", () => {
    const warnings = watchWarnings(0);
    new StrayErrors().addUnclaimed({ ...error("a"), subject: { filename: "provider.ts", start: { line: 3 } } });
    expect(warnings()).toEqual({ emitted: [], written: ["Warning: provider.ts:3: a\n"] });
  });
});
