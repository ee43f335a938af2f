import type { Diagnostic, SourceRange, WithDiagnostics } from "@landform/diagnostics";
import { LocatedError } from "./modules/imported-names.js";
import { StuckError, TimeLimitError, withTimeLimit } from "./time-limit.js";
import { InvalidSyntaxError } from "./transpile.js";
import type { SourceLine, UserFiles } from "./user-files.js";

export interface RunOptions {
  /** Starts the diagnostic's sentence: `The policy "keep-databases"`. */
  readonly what: string;
  readonly timeoutMs: number;
  /** How long the compiler may take besides, before `action` first waits. */
  readonly compilingMs?: number;
  /** The files that a failure may point at. */
  readonly files?: UserFiles;
}

/** Call a user's function. If it throws, rejects or runs out of time, the result is one error and no value. */
export async function runUserCode<T>(
  action: () => T | Promise<T>,
  options: RunOptions,
): Promise<WithDiagnostics<T | undefined>> {
  try {
    return { value: await withTimeLimit(action, options.timeoutMs, options.compilingMs), diagnostics: [] };
  } catch (thrown) {
    return { value: undefined, diagnostics: [describeFailure(thrown, options)] };
  }
}

/** Whether `thrown` says that a file has invalid syntax, or imports a name that is not exported. */
export function isInvalidCode(thrown: unknown): boolean {
  return thrown instanceof LocatedError || thrown instanceof InvalidSyntaxError;
}

function describeFailure(thrown: unknown, { what, timeoutMs, files }: RunOptions): Diagnostic {
  const message = describeThrown(thrown);
  if (thrown instanceof InvalidSyntaxError) {
    const subject = files?.add(thrown.file).rangeOfLine(thrown.line);
    return problem("Invalid TypeScript syntax", `${what} cannot be compiled: ${thrown.message}`, subject);
  }
  const [frame, ...callers] = thrown instanceof Error ? (files?.linesIn(thrown.stack ?? "") ?? []) : [];
  const place = thrown instanceof LocatedError ? files?.lineOf(thrown.file, thrown.line) : frame;
  const subject = place?.file.rangeOfLine(place.line);
  if (thrown instanceof StuckError) {
    const detail = `${what} waits for a promise that can never settle, because nothing is left to run. Look for a path that calls neither resolve nor reject, or an event that has already passed.`;
    return problem("TypeScript code cannot finish", detail, subject);
  }
  if (thrown instanceof TimeLimitError) {
    const detail = `${what} did not finish within ${timeoutMs / 1000} s and was stopped. Look for an endless loop, a promise that never settles, a timer that is not cleared, or a connection that is not closed.`;
    return problem("TypeScript code timed out", detail, subject);
  }
  const repeated = /^TypeError: Cannot redefine property: (.+)$/.exec(message)?.[1];
  if (repeated !== undefined && /\bexport\s*\*\s*from\b/.test(place?.file.text ?? "")) {
    const detail = `${what} has a file that gets "${repeated}" from two "export *". Choose one, as in: export { ${repeated} } from "./file.js".`;
    return problem("Ambiguous export", detail, subject);
  }
  const missing = /^Cannot find (?:module|package) '(.+?)'/.exec(message)?.[1];
  if (missing === undefined)
    return problem("TypeScript code failed", `${what} failed: ${message}${listCallers(place, callers)}`, subject);
  const detail = `${what} imports "${missing}", which cannot be found. Correct the name, or install the package.`;
  return problem("Import not found", detail, place?.file.rangeOfLine(lineOfImport(place, missing)));
}

/** The other lines of the user's on the stack, innermost first. */
function listCallers(place: SourceLine | undefined, callers: readonly SourceLine[]): string {
  const format = ({ file, line }: SourceLine): string => `  ${file.name} line ${line}`;
  const lines = new Set(callers.map(format));
  if (place !== undefined) lines.delete(format(place));
  return lines.size === 0 ? "" : `\n\nCalled from:\n${[...lines].join("\n")}`;
}

/** An import below other statements runs before them, so its frame has an earlier line. */
function lineOfImport({ file, line }: SourceLine, specifier: string): number {
  const start = file.startOfLine(line);
  const offset = file.text.slice(start).search(new RegExp(`["']${RegExp.escape(specifier)}["']`));
  return offset < 0 ? line : file.lineAt(start + offset);
}

function describeThrown(thrown: unknown): string {
  if (thrown instanceof Error) return thrown.name === "Error" ? thrown.message : `${thrown.name}: ${thrown.message}`;
  return typeof thrown === "object" && thrown !== null ? "it threw an object that is not an Error." : String(thrown);
}

function problem(summary: string, detail: string, subject: SourceRange | undefined): Diagnostic {
  return { severity: "error", summary, detail, ...(subject && { subject }) };
}
