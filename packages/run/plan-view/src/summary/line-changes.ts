import { formatCount } from "@landform/diagnostics";
import { type DiffLine, hiddenValue } from "../diff/diff-node.js";
import { shown, transition } from "./brief-values.js";
import { importance } from "./importance.js";

/** An edited line, or a run of added or removed lines. */
export interface LineChange {
  /** In the new text, from 1. */
  readonly line: number;
  readonly change: string;
  readonly rank: number;
}

export function lineChanges(lines: readonly DiffLine[]): readonly LineChange[] {
  const hunks: (readonly LineChange[])[] = [];
  let [kept, removed, added]: [string[], string[], string[]] = [[], [], []];
  let line = 1;
  for (const [action, text] of [...lines, ["no-op", ""] as const]) {
    if (action !== "no-op") {
      (action === "delete" ? removed : added).push(text);
      continue;
    }
    if (removed.length + added.length > 0) {
      hunks.push(hunkChanges(removed, added, line, kept));
      line += added.length;
      [kept, removed, added] = [[], [], []];
    }
    kept.push(text);
    line++;
  }
  return hunks.flat();
}

/** `above` has the unchanged lines before the hunk. Where the sides differ in length, only lines that start alike are paired. */
function hunkChanges(
  removed: readonly string[],
  added: readonly string[],
  line: number,
  above: readonly string[],
): readonly LineChange[] {
  const edits: LineChange[] = [];
  for (const [at, next] of added.entries()) {
    const old = removed[at];
    if (old === undefined || (removed.length !== added.length && firstWord(old) !== firstWord(next))) break;
    edits.push(edit(old, next, line + at));
  }
  const rest = (sign: "+" | "-", lines: readonly string[]) =>
    run(sign, lines.slice(edits.length), line + edits.length, removed.length > 0 && added.length > 0 ? [] : above);
  return [...edits, ...rest("-", removed), ...rest("+", added)];
}

function edit(old: string, next: string, line: number): LineChange {
  if (old !== next && squeezed(old) === squeezed(next))
    return { line, change: transition(old, next), rank: importance.formatting };
  return { line, change: transition(squeezed(old), squeezed(next)), rank: rankOf([old, next], importance.changed) };
}

const mostSingleLines = 3;

function run(sign: "+" | "-", lines: readonly string[], line: number, above: readonly string[]): readonly LineChange[] {
  const rank = sign === "+" ? importance.added : importance.removed;
  if (lines.length <= mostSingleLines)
    return lines.map((text, at) => ({
      line: sign === "+" ? line + at : line,
      change: `${sign} ${shown(squeezed(text))}`,
      rank: rankOf([text], rank),
    }));
  // A block that starts like its neighbour is found from its first distinct line on, so move back to its start.
  let shift = 0;
  while (shift < lines.length && above.at(-1 - shift) === lines.at(-1 - shift) && above.at(-1 - shift)?.trim()) shift++;
  const block = [...above.slice(above.length - shift), ...lines.slice(0, lines.length - shift)];
  const text = block.map(squeezed).join("\n").trim();
  return [
    {
      line: line - shift,
      change: `${sign} ${shown(text)} (${formatCount(lines.length)} lines)`,
      rank: rankOf(lines, rank),
    },
  ];
}

function rankOf(lines: readonly string[], rankOfCode: number): number {
  if (lines.every((text) => text === hiddenValue)) return importance.hidden;
  return lines.every((text) => /^\s*(?:#|$)/.test(text)) ? importance.formatting : rankOfCode;
}

function squeezed(text: string): string {
  return text.trim().replace(/\s+/g, " ");
}

function firstWord(text: string): string | undefined {
  return /\w+/.exec(text)?.[0];
}
