import type { Diagnostic } from "@landform/diagnostics";
import { expect, it } from "vitest";

/** Collects our explanations while a file of vectors runs, each with the first input that caused it. */
export class ExplanationSnapshot {
  readonly #inputs = new Map<string, string>();

  add(input: unknown, diagnostics: readonly Pick<Diagnostic, "summary" | "detail">[]): void {
    for (const { summary, detail } of diagnostics) {
      const text = `${summary}\n${detail}`
        .replaceAll(process.cwd(), ".")
        .replaceAll(/\/\S*\bbin\//g, "BIN/")
        .trimEnd();
      if (!this.#inputs.has(text)) this.#inputs.set(text, JSON.stringify(input).slice(0, 120));
    }
  }

  /** Declare the test that compares them with `__snapshots__/NAME.txt`. It must follow the tests that call `add`. */
  itMatches(name: string): void {
    it("explains the problems as in the snapshot", async () => {
      const entries = Array.from(this.#inputs, ([text, input]) => `> ${input}\n${text}\n`);
      await expect(entries.join("\n")).toMatchFileSnapshot(`__snapshots__/${name}.txt`);
    });
  }
}
