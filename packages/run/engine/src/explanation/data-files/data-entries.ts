import { groupBy, memoize } from "@landform/diagnostics";
import { type DataTree, documentIn, treeOfLines, treeOfText } from "./data-tree.js";

/** A part of a tree. In its `path`, an element that has a name goes by that, because providers reorder such lists. */
export interface Entry {
  readonly path: readonly string[];
  readonly tree: DataTree;
}

export interface AddedEntry extends Entry {
  /** Set for a document or script that replaces another. */
  readonly oldText?: string | undefined;
}

/** The scalars of two values. Texts that differ are among `added`, and so are the new scalars inside them. */
export interface Differences {
  readonly added: AddedEntry[];
  readonly removed: Entry[];
  readonly kept: Entry[];
}

export function childrenOf({ path, tree }: Entry): readonly Entry[] {
  return Array.from(tree.parts, ([key, part]) => childAt({ path, tree }, key, part));
}

export function childAt({ path, tree }: Entry, key: string, part: DataTree): Entry {
  const step = tree.kind === "map" ? key : (nameOf(part) ?? (tree.kind === "set" ? "" : key));
  return { path: [...path, step], tree: part };
}

/** `entry` and all that it contains. */
export function entriesIn(entry: Entry): readonly Entry[] {
  return [entry, ...childrenOf(entry).flatMap(entriesIn)];
}

export function scalarsIn(entry: Entry): readonly Entry[] {
  return entriesIn(entry).filter(({ tree }) => tree.kind === "scalar" && tree.text !== undefined);
}

/** How many steps of two paths are equal, if they are aligned at their ends. */
export function agreement(a: readonly string[], b: readonly string[]): number {
  return a.filter((step, at) => step === b[b.length - a.length + at]).length;
}

export function differencesOf(before: DataTree, after: DataTree): Differences {
  const found: Differences = { added: [], removed: [], kept: [] };
  compare({ path: [], tree: before }, { path: [], tree: after }, found);
  return found;
}

function compare(old: Entry | undefined, next: Entry | undefined, found: Differences): void {
  const record = (list: Entry[], entry: Entry | undefined): void => {
    for (const scalar of entry ? scalarsIn(entry) : []) list.push(scalar);
  };
  if (old && next && contentOf(old.tree) === contentOf(next.tree)) record(found.kept, next);
  else if (old && next && old.tree.kind !== "scalar" && old.tree.kind === next.tree.kind) {
    for (const [before, after] of pairs(old, next)) compare(before, after, found);
  } else {
    const inner = old && next && decoded(old.tree, next.tree);
    if (inner) {
      found.added.push({ ...next, oldText: old.tree.text });
      compare({ path: old.path, tree: inner[0] }, { path: next.path, tree: inner[1] }, found);
    } else {
      record(found.added, next);
      record(found.removed, old);
    }
  }
}

/** Two texts as data, or as lines if their data is equal or there is none. */
function decoded(old: DataTree, next: DataTree): readonly [DataTree, DataTree] | undefined {
  const [before, after] = [old, next].map(({ text = "" }) => documentIn(text));
  if (before === undefined || after === undefined) return undefined;
  const [left, right] = [treeOfText(before), treeOfText(after)];
  if (left.kind === right.kind && left.kind !== "lines" && contentOf(left) !== contentOf(right)) return [left, right];
  return after.includes("\n") ? [treeOfLines(before), treeOfLines(after)] : undefined;
}

type Pair = readonly [Entry | undefined, Entry | undefined];

/** Members are paired by key. Elements are paired if they are equal, from both ends first, and then by name or in order. */
function pairs(old: Entry, next: Entry): readonly Pair[] {
  const paired: Pair[] = [];
  let [before, after] = [[...childrenOf(old)], [...childrenOf(next)]];
  const pairBy = (keyOf: (entry: Entry) => string | undefined): void => {
    const candidates = groupBy(before, keyOf);
    after = after.filter((entry) => {
      const other = candidates.get(keyOf(entry))?.shift();
      if (other) paired.push([other, entry]);
      return other === undefined;
    });
    before = [...candidates.values()].flat();
  };
  if (next.tree.kind === "map") pairBy(({ path }) => path.at(-1));
  else {
    const lastOf = (entries: readonly Entry[]) => entries.slice(-1).map(({ tree }) => contentOf(tree))[0];
    while (before.length > 0 && lastOf(before) === lastOf(after)) paired.push([before.pop(), after.pop()]);
    pairBy(({ path, tree }) => `${path.at(-1)} ${contentOf(tree)}`);
    pairBy(({ tree }) => contentOf(tree));
    pairBy(({ tree }) => nameOf(tree));
    pairBy(() => "");
  }
  return [...paired, ...before.map((each): Pair => [each, undefined]), ...after.map((each): Pair => [undefined, each])];
}

function nameOf({ parts }: DataTree): string | undefined {
  return parts.get("name")?.text;
}

/** Equal for equal data. An empty member counts as absent, as it does for many providers. */
const contentOf = memoize(({ kind, text, parts }: DataTree): string => {
  if (kind === "scalar") return text ? JSON.stringify(text) : "";
  const filled = [...parts].flatMap(([key, part]) => (contentOf(part) === "" ? [] : `${key}:${contentOf(part)}`));
  return filled.length === 0 ? "" : `{${filled.sort().join()}}`;
});
