import { readdir, stat } from "node:fs/promises";
import path from "node:path";
import { escapeRegExp } from "@landform/diagnostics";
import { type FetchProblem, fetchProblem } from "./fetch-problem.js";

/**
 * The path that `subdirectory` stands for in a package: in each of its steps `*`, `?` and `[a-z]` are for any text, any
 * character and some characters (Go's `filepath.Match`). Just one path must fit.
 */
export async function expandSubdirectory(
  packageDirectory: string,
  subdirectory: string,
): Promise<string | FetchProblem> {
  let found: readonly string[] = ["."];
  for (const step of subdirectory.split("/")) {
    const pattern = patternOf(step);
    if (pattern === undefined) return fetchProblem("syntax error in pattern");
    const next = found.map((directory) => stepsInto(path.join(packageDirectory, directory), step, pattern));
    found = (await Promise.all(next)).flatMap((names, index) =>
      names.map((name) => path.join(found[index] ?? "", name)),
    );
  }
  const [first] = found;
  if (first === undefined) return fetchProblem(`subdir ${JSON.stringify(subdirectory)} not found`);
  if (found.length > 1) return fetchProblem(`subdir ${JSON.stringify(subdirectory)} matches multiple paths`);
  return first;
}

async function stepsInto(directory: string, step: string, pattern: RegExp): Promise<readonly string[]> {
  if (!/[*?[\\]/.test(step)) {
    const isThere = await stat(path.join(directory, step)).catch(() => undefined);
    return isThere === undefined ? [] : [step];
  }
  const names = await readdir(directory).catch(() => []);
  return names.filter((name) => pattern.test(name)).sort();
}

/** Undefined if the step is a malformed pattern. */
function patternOf(step: string): RegExp | undefined {
  let source = "";
  for (const [token, members] of step.matchAll(/\[((?:\\.|[^\]\\])*)\]|\\?./gsu)) {
    const part = members === undefined ? tokenSource(token) : classSource(members);
    if (part === undefined) return undefined;
    source += part;
  }
  return new RegExp(`^${source}$`, "su");
}

function tokenSource(token: string): string | undefined {
  if (token === "*") return ".*";
  if (token === "?") return ".";
  return token === "[" || token === "\\" ? undefined : literalSource(token);
}

/** A hyphen must be escaped unless it forms a range. A reversed range matches nothing. */
function classSource(content: string): string | undefined {
  const negation = content.startsWith("^") ? "^" : "";
  const members = [...content.slice(negation.length).matchAll(/(\\.|[^-])(?:-(\\.|[^-]))?|-/gsu)];
  if (members.length === 0 || members.some(([text]) => text === "-")) return undefined;
  const ranges = members
    .map(([, first = "", last = first]) => [first, last] as const)
    .filter(([first, last]) => codeOf(first) <= codeOf(last));
  return `[${negation}${ranges.map((range) => range.map(literalSource).join("-")).join("")}]`;
}

function literalSource(token: string): string {
  return escapeRegExp(token.replace(/^\\/, ""));
}

function codeOf(token: string): number {
  return token.codePointAt(token.startsWith("\\") ? 1 : 0) ?? 0;
}
