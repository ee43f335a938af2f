import { formatCount } from "@landform/diagnostics";
import { isDestructive } from "../review/item-kinds.js";
import type { ReviewItem } from "../review/review-items.js";
import { counted } from "../review/totals.js";
import { abridgedDiff } from "./abridged-diff.js";
import { collapsedDiff, withShortLines } from "./markdown-text.js";

/** Whole lines of a summary, which are kept or left out together. Those with a lower rank are kept first. */
export interface SummaryPart {
  readonly text: string;
  readonly rank: number;
}

export const ranks = { total: 0, headline: 1, title: 2, error: 3, destructive: 4, warning: 5, note: 5, other: 6 };

/** Diffs that are collapsed together. */
export interface Fold {
  /** HTML, for the number of diffs that are shown. */
  title(shown: number): string;
  readonly diffs: readonly Diff[];
}

interface Diff {
  readonly item: ReviewItem;
  /** In the `diff` syntax. */
  text(): string;
}

/** Kept free for the closing note about what was left out. */
const noteLength = 600;
/** A diff that does not fit is skipped in favour of smaller ones, until less than this is left. */
const smallestDiff = 300;
/** A diff that takes more of the room than this is abridged, so that it does not displace all others. */
const largestShare = 0.5;

/** The summary, then the folds, in fewer than `maxLength` characters. A closing note counts what did not fit, and ends with `advice`. */
export function fitMarkdown(
  parts: readonly SummaryPart[],
  folds: readonly Fold[],
  maxLength: number,
  advice: string,
): string {
  const room = maxLength - noteLength;
  const kept = partsThatFit(parts, room);
  const summary = kept.map(({ text }) => text).join("\n");
  const texts = diffsThatFit(folds, room - summary.length);
  const sections = folds.flatMap(({ title, diffs }) => {
    const shown = diffs.flatMap((diff) => texts.get(diff) ?? []);
    return shown.length === 0 ? [] : [collapsedDiff(title(shown.length), shown.join("\n\n"))];
  });
  const missing = folds.flatMap(({ diffs }) => diffs.filter((diff) => !texts.has(diff)));
  return `${[summary, ...sections, ...leftOutNote(lineCount(parts) - lineCount(kept), missing, advice)].join("\n\n")}\n`;
}

function partsThatFit(parts: readonly SummaryPart[], room: number): readonly SummaryPart[] {
  const kept = new Set<SummaryPart>();
  let left = room;
  for (const part of parts.toSorted((a, b) => a.rank - b.rank)) {
    if (part.text.length < left) kept.add(part);
    // Going on would put entries under the heading of another plan or action.
    else if (part.text.startsWith("\n")) break;
    else continue;
    left -= part.text.length + 1;
  }
  return parts.filter((part) => kept.has(part));
}

/** Destructive changes come first. Among them, and then among the others, each block gets one diff before any gets two. */
function diffsThatFit(folds: readonly Fold[], room: number): ReadonlyMap<Diff, string> {
  const candidates = folds
    .flatMap((fold) =>
      [...Map.groupBy(fold.diffs, ({ item }) => `${item.kind} ${item.block}`).values()].flatMap((alike) =>
        alike.map((diff, turn) => ({ fold, diff, turn })),
      ),
    )
    .sort(
      (a, b) => Number(isDestructive(b.diff.item.kind)) - Number(isDestructive(a.diff.item.kind)) || a.turn - b.turn,
    );
  const texts = new Map<Diff, string>();
  const opened = new Set<Fold>();
  let left = room;
  for (const { fold, diff } of candidates) {
    if (left < smallestDiff) break;
    const text = textWithin(diff, room * largestShare, candidates.length);
    // Backticks in a diff lengthen the fences of its fold.
    const frame = opened.has(fold) ? "" : fold.title(fold.diffs.length - 1);
    const length = (opened.has(fold) && !text.includes("```") ? text : collapsedDiff(frame, text)).length + 2;
    if (length > left) continue;
    texts.set(diff, text);
    opened.add(fold);
    left -= length;
  }
  return texts;
}

/** An abridged diff shares `room` with the other diffs, but gets at least this part of it. */
const leastShare = 0.1;

function textWithin(diff: Diff, room: number, diffCount: number): string {
  const whole = diff.text();
  const text = whole.length > room ? withShortLines(whole) : whole;
  return text.length > room ? abridgedDiff(diff.item, room * Math.max(leastShare, 1 / diffCount)) : text;
}

function lineCount(parts: readonly SummaryPart[]): number {
  return parts.flatMap(({ text }) => text.split("\n")).filter((line) => line !== "").length;
}

function leftOutNote(entries: number, missing: readonly Diff[], advice: string): readonly string[] {
  const kinds = Array.from(
    Map.groupBy(missing, ({ item }) => item.kind),
    ([kind, items]) => `${kind}: ${formatCount(items.length)}`,
  );
  const parts = [
    ...(entries > 0 ? [`${counted(entries, "line")} of the summary`] : []),
    ...(missing.length > 0 ? [`${counted(missing.length, "diff")} (${kinds.join(", ")})`] : []),
  ];
  return parts.length === 0 ? [] : [`**Left out for length:** ${parts.join(" and ")}. ${advice}`];
}
