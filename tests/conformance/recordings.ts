import { readFileSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import type { Diagnostic } from "@landform/diagnostics";
import { type ExactObject, isArray, isExactObject, parseExactJson } from "./exact-json.js";

const testdata = fileURLToPath(new URL("testdata", import.meta.url));
export const vectorsDirectory = path.join(testdata, "vectors");
export const providerRecordings = path.join(testdata, "providers");

export function vectorsText(name: string): string {
  return readFileSync(path.join(vectorsDirectory, `${name}.json`), "utf8");
}

/** The cases of one file, with exact numbers. */
export function readVectors(name: string): readonly ExactObject[] {
  const cases = parseExactJson(vectorsText(name));
  return isArray(cases) ? cases.filter(isExactObject) : [];
}

/** Diagnostics as the recordings have them in text: `Error: SUMMARY`, one a line. */
export function headingsOf(diagnostics: readonly Diagnostic[]): string {
  return diagnostics
    .map(({ severity, summary }) => `${severity === "error" ? "Error" : "Warning"}: ${summary}`)
    .join("\n");
}

/** A diagnostic as the recordings of HCL have it. */
export function recordOf({ severity, summary, subject, context }: Diagnostic): unknown {
  const positions = (range: typeof subject) => range && { start: range.start, end: range.end };
  return { severity, summary, subject: positions(subject), ...(context && { context: positions(context) }) };
}
