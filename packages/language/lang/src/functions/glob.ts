import { limits } from "@landform/diagnostics";
import { toolOf } from "@landform/dialect";
import type { Dialect } from "@landform/hcl";
import { escapeRegExp } from "./escape-regexp.js";
import { type DirectoryEntry, type FileAccess, isFileProblem } from "./file-access.js";

/** A step of a pattern between slashes. */
type Segment =
  /** With `isListed`, the directory must list exactly this name, also where the file system ignores letter case. */
  | { readonly kind: "literal"; readonly name: string; readonly isListed: boolean }
  | { readonly kind: "wildcard"; readonly regexp: RegExp }
  | { readonly kind: "anyDepth" }
  /** What must come before the mistake is noticed; undefined behind a wildcard, also of another step, where it never is. */
  | { readonly kind: "malformed"; readonly start: string | undefined };

/**
 * The paths that match a clean pattern, files and others alike, in no certain order; `undefined` where the pattern is
 * malformed. `*`, `?`, `[…]` and `{…,…}` match within a step, `**` as a whole step any number of directories. Links are
 * followed. OpenTofu also takes `!` for negation in `[…]`, slashes and braces in `{…}`, and any number of `**` in a row
 * for one; Terraform passes over links to nowhere below a last `**`, and notices what is malformed only when it compares
 * a name with it. `tooMany`: the search has listed more entries than the limit.
 */
export function findMatches(
  pattern: string,
  files: FileAccess,
  dialect: Dialect,
): ReadonlySet<string> | "tooMany" | undefined {
  const alternatives = toolOf(dialect) === "tofu" ? expandBraces(pattern) : expandInSteps(pattern);
  if (alternatives === undefined) return undefined;
  const matches = new Set<string>();
  const mistakes = new Set<Segment>();
  const listings: Listings = { byDirectory: new Map(), entryCount: 0 };
  for (const alternative of alternatives) {
    const segments = parseSegments(alternative, pattern, dialect);
    if (segments === undefined) return undefined;
    // Two slashes start the name of a share on Windows.
    const [root = ""] = /^\/*/.exec(alternative) ?? [];
    walk({ files, dialect, matches, mistakes, segments, listings }, root, 0);
    if (listings.entryCount > limits.filesetEntries) return "tooMany";
  }
  return mistakes.size > 0 ? undefined : matches;
}

interface Search {
  readonly files: FileAccess;
  readonly dialect: Dialect;
  readonly matches: Set<string>;
  /** Malformed segments that were noticed. */
  readonly mistakes: Set<Segment>;
  readonly segments: readonly Segment[];
  readonly listings: Listings;
}

/** `**` and each choice in braces visit the same directories again. */
interface Listings {
  readonly byDirectory: Map<string, readonly DirectoryEntry[]>;
  entryCount: number;
}

function entriesOf({ files, listings }: Search, directory: string): readonly DirectoryEntry[] {
  const known = listings.byDirectory.get(directory);
  if (known !== undefined) return known;
  const entries = files.list(directory || ".");
  listings.byDirectory.set(directory, entries);
  // Following a link visits one more entry.
  listings.entryCount += entries.length + entries.filter(({ kind }) => kind === "link").length;
  return entries;
}

/** `directory` is "", or ends with a slash. */
function walk(search: Search, directory: string, position: number): void {
  const { files, matches, segments } = search;
  const segment = segments[position];
  if (segment === undefined || search.listings.entryCount > limits.filesetEntries) return;
  const isLast = position === segments.length - 1;
  if (segment.kind === "literal") {
    const path = directory + segment.name;
    if ((isLast || segment.isListed) && isFileProblem(files.kindOf(path))) return;
    if (segment.isListed && !entriesOf(search, directory).some(({ name }) => name === segment.name)) return;
    if (isLast) matches.add(path);
    else walk(search, `${path}/`, position + 1);
    return;
  }
  if (segment.kind === "anyDepth" && !isLast) walk(search, directory, position + 1);
  for (const entry of entriesOf(search, directory)) {
    const path = directory + entry.name;
    const followed = () => (entry.kind === "link" ? files.kindOf(path) : entry.kind);
    if (segment.kind === "anyDepth") {
      const kind = followed();
      const isPassedOver = toolOf(search.dialect) !== "tofu" && isFileProblem(kind);
      if (isLast && !isPassedOver) matches.add(path);
      if (kind === "directory") walk(search, `${path}/`, position);
    } else if (segment.kind === "malformed") {
      const { start } = segment;
      if (start !== undefined && entry.name.length > start.length && entry.name.startsWith(start)) {
        search.mistakes.add(segment);
      }
    } else if (segment.regexp.test(entry.name)) {
      if (isLast) matches.add(path);
      else if (followed() === "directory") walk(search, `${path}/`, position + 1);
    }
  }
}

/** Each step by itself: braces do not reach over slashes, and no choice is `**`. */
function expandInSteps(pattern: string): readonly string[] {
  let alternatives: readonly string[] = [""];
  for (const [index, step] of pattern.split("/").entries()) {
    const expanded = step === "**" ? [step] : (expandFlatBraces(step) ?? [step]);
    const separator = index === 0 ? "" : "/";
    alternatives = alternatives.flatMap((head) => expanded.map((tail) => head + separator + tail));
  }
  return alternatives;
}

/**
 * One pattern for each choice, where the first closing brace ends the choices, whatever stands between: of
 * `{a,{b,c}}.*` remain `a}.*`, `{b}.*` and `c}.*`.
 */
function expandFlatBraces(step: string): readonly string[] | undefined {
  const open = findOutside(step, 0, "{");
  if (open === undefined) return undefined;
  if (open === step.length)
    return [step === "**" ? "*" : step.replace(/\\.|\}/gs, (text) => (text === "}" ? "\\}" : text))];
  const choices = /^((?:\\.|[^\\}])*)\}/su.exec(step.slice(open + 1))?.[1];
  if (choices === undefined) return undefined;
  const expanded: string[] = [];
  for (const choice of choices.match(/(?<=^|,)(?:\\.|[^\\,])*/gsu) ?? []) {
    const rest = expandFlatBraces(step.slice(0, open) + choice + step.slice(open + choices.length + 2));
    if (rest === undefined) return undefined;
    expanded.push(...rest);
  }
  return expanded;
}

/** One pattern for each choice from the braces. */
function expandBraces(pattern: string): readonly string[] | undefined {
  const open = findOutside(pattern, 0, "{}");
  if (open === undefined) return undefined;
  if (open === pattern.length) return [pattern];
  if (pattern[open] === "}") return undefined;
  const choices: string[] = [];
  let start = open + 1;
  let depth = 0;
  let position = start;
  for (;;) {
    const next = findOutside(pattern, position, depth === 0 ? "{,}" : "{}");
    if (next === undefined || next === pattern.length) return undefined;
    if (pattern[next] === "{") depth++;
    else if (depth > 0) depth--;
    else {
      choices.push(pattern.slice(start, next));
      start = next + 1;
      if (pattern[next] === "}") break;
    }
    position = next + 1;
  }
  const expanded: string[] = [];
  for (const choice of choices) {
    const rest = expandBraces(pattern.slice(0, open) + choice + pattern.slice(start));
    if (rest === undefined) return undefined;
    expanded.push(...rest);
  }
  return expanded;
}

/**
 * The first of `characters` from `start` on that is neither escaped nor in a class; the length of the pattern if there
 * is none. `undefined` for a class or escape that does not end.
 */
function findOutside(pattern: string, start: number, characters: string): number | undefined {
  let position = start;
  while (position < pattern.length) {
    const character = pattern.charAt(position);
    if (characters.includes(character)) return position;
    if (character === "\\") position++;
    else if (character === "[") {
      const end = classEnd(pattern, position);
      if (end === undefined) return undefined;
      position = end;
    }
    position++;
  }
  return position > pattern.length ? undefined : position;
}

/** Where the "]" of the class that starts at `start` is. */
function classEnd(pattern: string, start: number): number | undefined {
  let position = start + 1;
  while (position < pattern.length && pattern[position] !== "]") position += pattern[position] === "\\" ? 2 : 1;
  return position < pattern.length ? position : undefined;
}

/**
 * For each of the `count` steps of an alternative of `pattern`, whether a plain name there is compared with a directory's
 * entries and not just opened. Terraform compares names from braces and the one after `**`. OpenTofu compares all names
 * behind the first special character, except those from braces.
 */
function listedSteps(pattern: string, count: number, dialect: Dialect): readonly boolean[] {
  const written = pattern.replaceAll(/\{[^{}]*\}/g, "{}").split("/");
  const firstSpecial = written.findIndex((step) => /[*?[{]/.test(step));
  const firstBraces = written.findIndex((step) => step.includes("{"));
  return Array.from({ length: count }, (_, index) => {
    // A choice with slashes has added steps.
    const at = index < firstBraces ? index : Math.max(firstBraces, index + written.length - count);
    const hasBraces = /[{}]/.test(written[at] ?? "");
    if (toolOf(dialect) !== "tofu") return hasBraces || written[at - 1] === "**";
    return firstSpecial >= 0 && at > firstSpecial && !hasBraces;
  });
}

function parseSegments(alternative: string, pattern: string, dialect: Dialect): readonly Segment[] | undefined {
  const segments: Segment[] = [];
  const steps = alternative.split("/");
  const listed = listedSteps(pattern, steps.length, dialect);
  for (const [index, step] of steps.entries()) {
    if (step === "") continue;
    const isRepeated = step === "**" && segments.at(-1)?.kind === "anyDepth" && toolOf(dialect) !== "tofu";
    const segment = parseSegment(isRepeated ? "*" : step, listed[index] === true, dialect);
    if (segment === undefined && toolOf(dialect) === "tofu") return undefined;
    const isNoticed = !segments.some(({ kind }) => kind === "wildcard");
    segments.push(segment ?? { kind: "malformed", start: isNoticed ? beforeMistake(step) : undefined });
  }
  return segments;
}

function beforeMistake(step: string): string | undefined {
  const [start = ""] = /^[^*?[{\\]*/.exec(step) ?? [];
  return /[*?]/.test(step.charAt(start.length)) ? undefined : start;
}

function parseSegment(step: string, isListed: boolean, dialect: Dialect): Segment | undefined {
  if (step === "**") return { kind: "anyDepth" };
  if (toolOf(dialect) !== "tofu" && findOutside(step, 0, "{") !== step.length) return undefined;
  if (!/[*?[\\]/.test(step)) return { kind: "literal", name: step, isListed: isListed && !/^\.\.?$/.test(step) };
  let source = "";
  for (let position = 0; position < step.length; position++) {
    const character = step.charAt(position);
    if (character === "*") source += ".*";
    else if (character === "?") source += ".";
    else if (character === "[") {
      const end = classEnd(step, position);
      const content = end === undefined ? undefined : classSource(step.slice(position + 1, end), dialect);
      if (end === undefined || content === undefined) return undefined;
      source += content;
      position = end;
    } else {
      if (character === "\\") position++;
      if (position >= step.length) return undefined;
      const point = String.fromCodePoint(step.codePointAt(position) ?? 0);
      source += escapeRegExp(point);
      position += point.length - 1;
    }
  }
  return { kind: "wildcard", regexp: new RegExp(`^${source}$`, "su") };
}

/** `undefined` where the class is empty or a range incomplete. */
function classSource(content: string, dialect: Dialect): string | undefined {
  const isNegated = content.startsWith("^") || (toolOf(dialect) === "tofu" && content.startsWith("!"));
  const members = [...content.slice(isNegated ? 1 : 0).matchAll(/\\?(.)(?:-(\\?)(.))?/gsu)];
  if (members.length === 0) return undefined;
  let source = "";
  for (const [text, first = "", , last] of members) {
    if (text === "-" || (last === undefined && text.endsWith("\\"))) return undefined;
    if (last !== undefined && (last.codePointAt(0) ?? 0) < (first.codePointAt(0) ?? 0)) continue;
    source += escapeRegExp(first) + (last === undefined ? "" : `-${escapeRegExp(last)}`);
  }
  return source === "" ? (isNegated ? "." : "[^\\s\\S]") : `[${isNegated ? "^" : ""}${source}]`;
}
