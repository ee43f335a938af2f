import type { DataPlace } from "@landform/plan";
import { anyKey, existence, keyOf, type Selector } from "../../evaluate/selector.js";
import type { FileUse } from "../use.js";
import { childAt, childrenOf, type Entry } from "./data-entries.js";
import { documentIn } from "./data-tree.js";
import { type TreeCache, treeOfCsv, treeOfText } from "./parse-tree.js";
import { templateLineOf } from "./template-lines.js";

/** A part of a data file that a trace has reached. */
export interface Selection {
  readonly use: FileUse;
  readonly entry: Entry;
  /** The file lacks the part, and `entry` is where it would be. */
  readonly isAbsent: boolean;
}

/** A place to name for a use. */
export interface Finding extends DataPlace {
  readonly use: FileUse;
  readonly isCertain: boolean;
}

export function selectionsOf(use: FileUse, cache: TreeCache): readonly Selection[] {
  const { read, decoder } = use;
  if (read.kind !== "file") return [];
  const { text = "", path } = read;
  const isCsv = decoder === "csvdecode" || (use.doubt !== undefined && path.endsWith(".csv"));
  const tree = cache.get(text) ?? (isCsv ? treeOfCsv(text) : treeOfText(documentIn(text) ?? text));
  cache.set(text, tree);
  const select = (entry: Entry, [step = existence, ...rest]: Selector): readonly Selection[] => {
    if (step === existence || (step === anyKey && rest[0] === existence)) return [{ use, entry, isAbsent: false }];
    const key = typeof step === "object" && entry.tree.kind === "list" ? step.position : keyOf(step);
    const part = entry.tree.parts.get(String(key));
    const parts = key === undefined ? childrenOf(entry) : part ? [childAt(entry, String(key), part)] : [];
    return parts.length === 0 ? [{ use, entry, isAbsent: true }] : parts.flatMap((each) => select(each, rest));
  };
  return select({ path: [], tree }, decoder === undefined ? [] : use.selector);
}

/** An entry as a mere candidate. The whole file has no line. */
export function candidateAt(use: FileUse, entry?: Entry): Finding {
  const { read } = use;
  const own = entry?.path.length ? entry.tree.line : undefined;
  const isRendered = own !== undefined && read.kind === "file" && read.template !== undefined;
  const line = isRendered ? templateLineOf(read.template ?? "", read.text ?? "", own)?.line : own;
  return { use, filename: read.path, isCertain: false, ...(line !== undefined && { line }) };
}

/** Those of `items` with the highest score. */
export function best<T>(items: readonly T[], scoreOf: (item: T) => number): readonly T[] {
  const scores = items.map(scoreOf);
  const highest = scores.reduce((a, b) => Math.max(a, b), Number.NEGATIVE_INFINITY);
  return items.filter((_, at) => scores[at] === highest);
}

export function wordsOf(text = ""): readonly string[] {
  return text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
}

/** Whether the words of `part` stand together in `text`. */
export function hasWords(text: string | undefined, part: string | undefined): boolean {
  return wordsOf(part).length > 0 && ` ${wordsOf(text).join(" ")} `.includes(` ${wordsOf(part).join(" ")} `);
}
