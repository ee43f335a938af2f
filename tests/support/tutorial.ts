import { expect } from "vitest";
import { read } from "../manual/repository.js";
import type { Sandbox } from "./sandbox.js";

/** Do what the tutorial says: write its files, run its commands, and expect the lines that it shows. */
export async function followTutorial(box: Sandbox, run: (line: string, code?: number) => Promise<string>) {
  const steps =
    /^```(?<language>\w+)\n(?<text>.*?)^```|^In `(?<file>\S+)`, replace `(?<from>\S+)` with `(?<to>\S+)`/gms;
  const found = [...read("docs/getting-started/tutorial.md").matchAll(steps)].map(({ groups = {} }) => groups);
  let output = "";
  for (const [index, { language, text = "", file, from = "", to = "" }] of found.entries()) {
    const lines = text.trimEnd().split("\n");
    if (file !== undefined) box.write({ [file]: box.read(file).replace(from, to) });
    else if (language === "text") for (const line of lines) expect(output).toContain(line);
    else if (language !== "sh") box.write({ [lines[0]?.split(" ")[1] ?? ""]: text });
    else {
      const code = found[index + 1]?.text?.startsWith("Error") ? 1 : 0;
      output = "";
      for (const line of lines) output += await run(line.replace(/^landform /, ""), code);
    }
  }
  expect(output).toContain("Destroy complete!");
}
