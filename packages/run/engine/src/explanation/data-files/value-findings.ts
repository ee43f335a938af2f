// A plan has no earlier version of a data file. A line is found by looking for what is new in the attribute.
import { groupBy } from "@landform/diagnostics";
import { existence } from "../../evaluate/selector.js";
import type { FileUse } from "../use.js";
import { type AddedEntry, agreement, type Differences, type Entry, entriesIn, scalarsIn } from "./data-entries.js";
import { documentIn, treeOfLines } from "./data-tree.js";
import { best, candidateAt, type Finding, hasWords, type Selection, wordsOf } from "./selections.js";
import { templateLineOf } from "./template-lines.js";

/** A view has room for only a few places, so no more new values than this are looked for. */
const mostValues = 20;

/** The places that show the change of an attribute. Empty if there are none. */
export function valueFindings(selections: readonly Selection[], differences: Differences): readonly Finding[] {
  const present = selections.filter(({ use, isAbsent }) => !isAbsent && use.selector.at(-1) !== existence);
  const lines = newLines(present, differences);
  if (lines.length > 0) return lines;
  // An attribute that is the text of a file, or its digest, has changed with the file.
  return present.flatMap((selection): readonly Finding[] => {
    const { use } = selection;
    const { read } = use;
    if (read.kind !== "file" || read.text === undefined) return [];
    const isCopy = differences.added.some(({ tree: { text = "" } }) => [text, documentIn(text)].includes(read.text));
    if (!isCopy) return [];
    const inText = newLines([{ ...selection, entry: { path: [], tree: treeOfLines(read.text) } }], differences);
    if (inText.length > 0 || read.template !== undefined) return inText;
    const place = candidateAt(use, placeOfRemoval(selection, differences));
    return [{ ...place, evidence: "changed", isCertain: use.doubt === undefined }];
  });
}

/** For each file that a value is most directly made from, its likeliest place. */
export function valueCandidates(selections: readonly Selection[], differences: Differences): readonly Finding[] {
  const givesValue = ({ use }: Selection): number => Number(!use.isChoice && use.selector.at(-1) !== existence);
  const reaching = best(best(selections, givesValue), ({ entry, isAbsent }) =>
    Number(!isAbsent || entry.path.length > 0),
  );
  return [...groupBy(reaching, ({ use }) => use.read.path).values()].flatMap((inFile) => {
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

function newLines(selections: readonly Selection[], { added, removed, kept }: Differences): readonly Finding[] {
  const scalars = selections
    .filter(({ entry: { tree } }) => tree.kind !== "lines" || tree.parts.size > 1)
    .flatMap(({ use, entry }) =>
      scalarsIn(entry).map((each): Scalar => ({ ...each, use, isSelected: each === entry })),
    );
  // The lines of a YAML block are indented in the file, and not in the value.
  const textOf = ({ tree }: Entry): string => tree.text?.trim().toLowerCase() ?? "";
  const [inFiles, unchanged] = [groupBy(scalars, textOf), groupBy(kept, textOf)];
  const selected = scalars.filter(({ isSelected }) => isSelected);
  return added.slice(0, mostValues).flatMap((change) => {
    const text = textOf(change);
    const old = best(removed, ({ path }) => agreement(path, change.path))[0]?.tree.text;
    const isInside = (each: Scalar): boolean => hasWords(text, textOf(each)) && !hasWords(old, textOf(each));
    const having = inFiles.get(text) ?? (documentIn(text) === undefined ? selected.filter(isInside) : []);
    const fit = ({ path }: Scalar): number => agreement(path, change.path);
    // The same text may also stand where nothing has changed, as `true` often does.
    const lead = (each: Scalar): number =>
      fit(each) -
      (unchanged.get(textOf(each)) ?? []).reduce((most, { path }) => Math.max(most, agreement(each.path, path)), -1);
    const likeliest = best(
      having.filter((each) => text !== "" && lead(each) >= (fit(each) > 0 ? 0 : 1)),
      (each) => 2 * fit(each) + Number(!each.use.isChoice),
    );
    const isOnlyOne = new Set(likeliest.map(({ use, tree }) => `${use.read.path}:${tree.line}`)).size === 1;
    return likeliest.flatMap((each): Finding | readonly [] => {
      const { use, isSelected, tree } = each;
      const isTraced = use.doubt === undefined && (isSelected || fit(each) > 0);
      const isCertain = isOnlyOne && isTraced && lead(each) > 0 && tree.text !== old;
      const finding = { ...candidateAt(use, each), evidence: "new-value", isCertain } as const;
      if (use.read.kind !== "file") return finding;
      if (use.read.template === undefined) {
        const line = newLineInBlock(use.read.text ?? "", tree.line, change);
        return line === undefined ? finding : { ...finding, line };
      }
      const source = templateLineOf(use.read.template, use.read.text ?? "", tree.line);
      const fresh = wordsOf(text).filter((word) => !wordsOf(old).includes(word));
      const isLiteral = (word: string): boolean => hasWords(source?.literal, word);
      const isWhole = isLiteral(text) || fresh.every(isLiteral);
      const telling = isWhole ? fresh : fresh.filter((word) => !hasWords(each.path.join(" "), word));
      if (source === undefined || ![text, ...telling].some(isLiteral)) return [];
      // The line may be as it was, and appear only because a variable has changed.
      if (!source.isCertain || !isWhole) return candidateAt(use, each);
      return { ...finding, isCertain: isCertain && fresh.every(isLiteral) };
    });
  });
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
  const collections = entriesIn(entry).filter(({ tree }) => tree.kind !== "scalar");
  const fit = ({ path }: Entry): number => agreement(path, gone?.path.slice(0, -1) ?? []);
  const [only, other] = best(collections, fit);
  return only && other === undefined && fit(only) === only.path.length ? only : entry;
}
