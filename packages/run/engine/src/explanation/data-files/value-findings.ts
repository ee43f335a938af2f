// A plan has no earlier version of a data file. A line is found by looking for what is new in the attribute.
import { existence } from "../../evaluate/selector.js";
import type { FileUse } from "../use.js";
import { type AddedEntry, agreement, type Differences, type Entry, entriesIn, hasText } from "./data-entries.js";
import { type DataTree, documentIn, treeOfLines } from "./data-tree.js";
import { best, candidateAt, type Finding, hasWords, type Selection, wordsOf } from "./selections.js";
import { templateLineOf } from "./template-lines.js";
import { stepsPerText, type WorkBudget } from "./work-budget.js";

/** The places that show the change of an attribute. Empty if there are none. */
export function valueFindings(
  selections: readonly Selection[],
  differences: Differences,
  budget: WorkBudget,
): readonly Finding[] {
  const present = selections.filter(({ use, isAbsent }) => !isAbsent && use.selector.at(-1) !== existence);
  const lines = newLines(present, differences, budget);
  if (lines.length > 0 || budget.isExhausted) return lines;
  // An attribute that is the text of a file, or its digest, has changed with the file.
  return present.flatMap((selection): readonly Finding[] => {
    const { use } = selection;
    const { read } = use;
    if (read.kind !== "file" || read.text === undefined) return [];
    const isCopy = differences.added.some(({ tree: { text = "" } }) => [text, documentIn(text)].includes(read.text));
    if (!isCopy) return [];
    const inText = newLines([{ ...selection, entry: { path: [], tree: treeOfLines(read.text) } }], differences, budget);
    if (inText.length > 0 || read.template !== undefined) return inText;
    const place = candidateAt(use, placeOfRemoval(selection, differences));
    return [{ ...place, evidence: "changed", isCertain: use.doubt === undefined && !use.isFallback }];
  });
}

/** For each file that a value is most directly made from, its likeliest place. */
export function valueCandidates(selections: readonly Selection[], differences: Differences): readonly Finding[] {
  const givesValue = ({ use }: Selection): number => Number(!use.isChoice && use.selector.at(-1) !== existence);
  const reaching = best(best(selections, givesValue), ({ entry, isAbsent }) =>
    Number(!isAbsent || entry.path.length > 0),
  );
  return [...Map.groupBy(reaching, ({ use }) => use.read.path).values()].flatMap((inFile) => {
    const deepest = best(inFile, ({ entry }) => entry.path.length);
    const isOnePlace = new Set(deepest.map(({ entry }) => entry.tree.line)).size === 1;
    return deepest
      .slice(0, 1)
      .map((each) => candidateAt(each.use, isOnePlace ? placeOfRemoval(each, differences) : undefined));
  });
}

interface Scalar extends Entry {
  readonly use: FileUse;
  /** The trace leads to this very value, and not only to a collection around it. */
  readonly isSelected: boolean;
}

/** Ignores indentation, which the lines of a YAML block have in the file and not in the value. */
function searchText({ text = "" }: DataTree): string {
  return text.trim().toLowerCase();
}

function newLines(
  selections: readonly Selection[],
  { added, removed, kept }: Differences,
  budget: WorkBudget,
): readonly Finding[] {
  const searched = selections.filter(({ entry: { tree } }) => tree.kind !== "lines" || tree.parts.size > 1);
  const textOf = ({ tree }: Entry): string => searchText(tree);
  const wanted = new Set([...added, ...searched.map(({ entry }) => entry)].map(textOf));
  const scalarsIn = (entry: Entry) => entriesIn(entry, (tree) => hasText(tree) && wanted.has(searchText(tree)));
  const scalars = searched.flatMap(({ use, entry }) =>
    scalarsIn(entry).map(({ path, tree }): Scalar => ({ path, tree, use, isSelected: tree === entry.tree })),
  );
  const [inFiles, unchanged] = [Map.groupBy(scalars, textOf), Map.groupBy(kept.flatMap(scalarsIn), textOf)];
  const selected = scalars.filter(({ isSelected }) => isSelected);
  const costOf = (change: AddedEntry): number =>
    (inFiles.get(textOf(change))?.length ?? selected.length * stepsPerText) +
    (change.replaced?.text === undefined ? removed.length : 0);
  if (!budget.spend(added.reduce((sum, change) => sum + costOf(change), 0))) return [];
  return added.flatMap((change) => {
    const text = textOf(change);
    if (text === "" || budget.isExhausted) return [];
    const old = change.replaced?.text ?? best(removed, ({ path }) => agreement(path, change.path))[0]?.tree.text;
    const isInside = (each: Scalar): boolean => hasWords(text, textOf(each)) && !hasWords(old, textOf(each));
    const having = inFiles.get(text) ?? (documentIn(text) === undefined ? selected.filter(isInside) : []);
    const likeliest = bestMatches(having, change, unchanged, budget);
    const isOnlyOne = new Set(likeliest.map(({ use, tree }) => `${use.read.path}:${tree.line}`)).size === 1;
    return likeliest.flatMap((match) => {
      const { use, isSelected, tree, fit, lead } = match;
      const isTraced = use.doubt === undefined && (isSelected || fit > 0);
      const isCertain = isOnlyOne && isTraced && lead > 0 && tree.text !== old && !use.isFallback && !tree.isAliased;
      return budget.spend(costOfLocating(use, change)) ? locate(match, change, old, isCertain) : [];
    });
  });
}

interface Match extends Scalar {
  /** The `agreement` of its path with that of the change. */
  readonly fit: number;
  /** By how much it fits the change better than any value that is as it was. */
  readonly lead: number;
}

/** Those of `scalars` that fit `change` best. The same text may also stand where nothing has changed, as `true` often does. */
function bestMatches(
  scalars: readonly Scalar[],
  change: Entry,
  unchanged: ReadonlyMap<string, readonly Entry[]>,
  budget: WorkBudget,
): readonly Match[] {
  const byFit = Map.groupBy(scalars, ({ path }) => agreement(path, change.path));
  for (const [fit, alike] of [...byFit].sort(([a], [b]) => b - a)) {
    const matches = alike.flatMap((each): Match | readonly [] => {
      const others = unchanged.get(searchText(each.tree)) ?? [];
      if (!budget.spend(others.length)) return [];
      const lead = fit - others.reduce((most, { path }) => Math.max(most, agreement(each.path, path)), -1);
      return lead >= (fit > 0 ? 0 : 1) ? { fit, lead, ...each } : [];
    });
    if (matches.length > 0) return best(matches, ({ use }) => Number(!use.isChoice));
  }
  return [];
}

/** A line of a template or of a YAML block takes a pass over the file. */
function costOfLocating({ read }: FileUse, { oldText }: AddedEntry): number {
  const takesPass = read.kind === "file" && (read.template !== undefined || oldText !== undefined);
  return stepsPerText + (takesPass ? (read.text?.length ?? 0) : 0);
}

/** The line of the file for `match`. Empty if a template only passes the new value on. */
function locate(match: Match, change: AddedEntry, old: string | undefined, isCertain: boolean): Finding | readonly [] {
  const { use, tree, path } = match;
  const candidate = candidateAt(use, match);
  const finding = { ...candidate, evidence: "new-value", isCertain } as const;
  if (use.read.kind !== "file") return finding;
  if (use.read.template === undefined) {
    const line = newLineInBlock(use.read.text ?? "", tree.line, change);
    return line === undefined ? finding : { ...finding, line };
  }
  const source = templateLineOf(use.read.template, use.read.text ?? "", tree.line);
  const text = searchText(change.tree);
  const oldWords = new Set(wordsOf(old));
  const fresh = wordsOf(text).filter((word) => !oldWords.has(word));
  const isLiteral = (word: string): boolean => hasWords(source?.literal, word);
  const isWhole = isLiteral(text) || fresh.every(isLiteral);
  const telling = isWhole ? fresh : fresh.filter((word) => !hasWords(path.join(" "), word));
  if (source === undefined || ![text, ...telling].some(isLiteral)) return [];
  // The line may be as it was, and appear only because a variable has changed.
  if (!source.isCertain || !isWhole) return candidate;
  return { ...finding, isCertain: isCertain && fresh.every(isLiteral) };
}

/** The first new line of a text that `file` has as a YAML block, below the line `header`. Undefined if lines were only deleted. */
function newLineInBlock(file: string, header: number, { tree, oldText }: AddedEntry): number | undefined {
  if (oldText === undefined || tree.text === undefined) return undefined;
  const [before, after] = [oldText.split("\n"), tree.text.split("\n")];
  const isShorter = after.length < before.length;
  const known = new Set(before);
  const at = after.findIndex((line, index) => (isShorter ? !known.has(line) : line !== before[index]));
  // A folded or quoted text has other line breaks in the file.
  const isThere = at >= 0 && file.split(/\r\n?|\n/)[header + at]?.trim() === after[at]?.trim();
  return isThere ? header + at + 1 : undefined;
}

/** The one collection of the selection that a removed value was in, or else the selection itself. */
function placeOfRemoval({ entry }: Selection, { removed: [gone] }: Differences): Entry {
  const collections = entriesIn(entry, ({ kind }) => kind !== "scalar");
  const fit = ({ path }: Entry): number => agreement(path, gone?.path.slice(0, -1) ?? []);
  const [only, other] = best(collections, fit);
  return only && other === undefined && fit(only) === only.path.length ? only : entry;
}
