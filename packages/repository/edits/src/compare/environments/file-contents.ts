import { readFileSync } from "node:fs";
import { type SourceFile, sourceFile, variablesIn } from "@landform/analysis";

/** The variables or backend arguments that a file sets. Empty if it cannot be read. */
export function namesSetBy(file: string, content?: Uint8Array): readonly string[] {
  const parsed = content ? sourceFile(file, content) : load(file);
  return parsed ? [...variablesIn(parsed).keys()] : [];
}

/** Whether a file cannot be opened or parsed, as when it is encrypted. */
export function isUnreadable(file: string): boolean {
  return load(file)?.syntaxProblems.length !== 0;
}

/** Whether a backend file names one state. One that does not, such as a file with only a bucket, can serve many roots. */
export function namesOneState(file: string): boolean {
  return namesSetBy(file).some((name) => ["key", "prefix", "path"].includes(name));
}

function load(file: string): SourceFile | undefined {
  try {
    return sourceFile(file, readFileSync(file));
  } catch {
    return undefined;
  }
}
