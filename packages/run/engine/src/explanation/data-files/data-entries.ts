import { memoize } from "@landform/diagnostics";
import { type DataTree, documentIn, treeOfLines } from "./data-tree.js";
import { type TreeCache, treeOfText } from "./parse-tree.js";

/** A part of a tree. In its `path`, an element that has a name goes by that, because providers reorder such lists. */
export interface Entry {
  readonly path: readonly string[];
  readonly tree: DataTree;
}

export interface AddedEntry extends Entry {
  /** What was at this path before. */
  readonly replaced?: DataTree | undefined;
  /** Set for a document or script that replaces another. */
  readonly oldText?: string | undefined;
}

/** The scalars of two values. Texts that differ are among `added`, and so are the new scalars inside them. */
export interface Differences {
  readonly added: AddedEntry[];
  readonly removed: Entry[];
  /** Unlike the others, these can be whole collections. */
  readonly kept: Entry[];
}

export function childrenOf({ path, tree }: Entry): readonly Entry[] {
  return Array.from(tree.parts, ([key, part]) => childAt({ path, tree }, key, part));
}

export function childAt({ path, tree }: Entry, key: string, part: DataTree): Entry {
  const step = tree.kind === "map" ? key : (nameOf(part) ?? (tree.kind === "set" ? "" : key));
  return { path: [...path, step], tree: part };
}

/** `entry` and all that it contains, as far as they are wanted. */
export function entriesIn(entry: Entry, isWanted: (tree: DataTree) => boolean = () => true): readonly Entry[] {
  const found: Entry[] = [];
  const visit = (each: Entry): void => {
    if (isWanted(each.tree)) found.push(each);
    each.tree.parts.forEach((part, key) => {
      if (part.parts.size > 0 || isWanted(part)) visit(childAt(each, key, part));
    });
  };
  visit(entry);
  return found;
}

export function hasText({ kind, text }: DataTree): boolean {
  return kind === "scalar" && text !== undefined;
}

/** How many steps of two paths are equal, if they are aligned at their ends. */
export function agreement(a: readonly string[], b: readonly string[]): number {
  let equal = 0;
  for (let back = Math.min(a.length, b.length); back > 0; back--)
    if (a[a.length - back] === b[b.length - back]) equal++;
  return equal;
}

export function differencesOf(before: DataTree, after: DataTree, files: TreeCache): Differences {
  const found: Differences = { added: [], removed: [], kept: [] };
  const compare = (old: Entry | undefined, next: Entry | undefined): void => {
    if (old && next && isEqual(old.tree, next.tree)) found.kept.push(next);
    else if (old && next && old.tree.kind !== "scalar" && old.tree.kind === next.tree.kind) {
      for (const pair of (next.tree.kind === "map" ? pairMembers : pairElements)(old, next)) compare(pair[0], pair[1]);
    } else {
      const inner = old && next && decoded(old.tree, next.tree, files);
      if (inner) {
        found.added.push({ ...next, replaced: old.tree, oldText: old.tree.text });
        compare({ path: old.path, tree: inner[0] }, { path: next.path, tree: inner[1] });
      } else {
        for (const each of next ? entriesIn(next, hasText) : []) found.added.push({ replaced: old?.tree, ...each });
        for (const each of old ? entriesIn(old, hasText) : []) found.removed.push(each);
      }
    }
  };
  compare({ path: [], tree: before }, { path: [], tree: after });
  return found;
}

/** Two texts as data, or as lines if their data is equal or there is none. */
function decoded(old: DataTree, next: DataTree, files: TreeCache): readonly [DataTree, DataTree] | undefined {
  const [before, after] = [old, next].map(({ text = "" }) => documentIn(text));
  if (before === undefined || after === undefined) return undefined;
  const [left, right] = [treeOfText(before), files.get(after) ?? treeOfText(after)];
  if (left.kind === right.kind && left.kind !== "lines" && !isEqual(left, right)) return [left, right];
  return after.includes("\n") ? [treeOfLines(before), treeOfLines(after)] : undefined;
}

type Pair = readonly [Entry | undefined, Entry | undefined];

function pairMembers(old: Entry, next: Entry): readonly Pair[] {
  const memberOf = (entry: Entry, key: string): Entry | undefined => {
    const part = entry.tree.parts.get(key);
    return part && childAt(entry, key, part);
  };
  const keys = new Set([...next.tree.parts.keys(), ...old.tree.parts.keys()]);
  return Array.from(keys, (key) => [memberOf(old, key), memberOf(next, key)]);
}

/** Elements are paired if they are equal, from both ends first, and then by name or in order. */
function pairElements(old: Entry, next: Entry): readonly Pair[] {
  const paired: Pair[] = [];
  let [before, after] = [[...childrenOf(old)], [...childrenOf(next)]];
  const pairBy = (keyOf: (entry: Entry) => string | undefined): void => {
    const candidates = Map.groupBy(before, keyOf);
    after = after.filter((entry) => {
      const other = candidates.get(keyOf(entry))?.shift();
      if (other) paired.push([other, entry]);
      return other === undefined;
    });
    before = [...candidates.values()].flat();
  };
  while (before.length > 0 && after.length > 0 && isEqual(before.at(-1)?.tree, after.at(-1)?.tree))
    paired.push([before.pop(), after.pop()]);
  pairBy(({ path, tree }) => `${path.at(-1)} ${contentOf(tree)}`);
  pairBy(({ tree }) => contentOf(tree));
  pairBy(({ tree }) => nameOf(tree));
  pairBy(() => "");
  return [...paired, ...before.map((each): Pair => [each, undefined]), ...after.map((each): Pair => [undefined, each])];
}

function nameOf({ parts }: DataTree): string | undefined {
  return parts.get("name")?.text;
}

/** An empty member counts as absent, as it does for many providers. */
function isEqual(a: DataTree | undefined, b: DataTree | undefined): boolean {
  if (a === undefined || b === undefined || a.kind !== b.kind)
    return (a ? contentOf(a) : "") === (b ? contentOf(b) : "");
  if (a.kind === "scalar") return (a.text ?? "") === (b.text ?? "");
  for (const key of a.parts.keys()) if (!isEqual(a.parts.get(key), b.parts.get(key))) return false;
  for (const key of b.parts.keys()) if (!a.parts.has(key) && !isEqual(undefined, b.parts.get(key))) return false;
  return true;
}

/** A key under which to group trees for which `isEqual` holds. */
const contentOf = memoize(({ kind, text, parts }: DataTree): string => {
  if (kind === "scalar") return text ? JSON.stringify(text) : "";
  const filled = [...parts].flatMap(([key, part]) => (contentOf(part) === "" ? [] : `${key}:${contentOf(part)}`));
  return filled.length === 0 ? "" : `{${filled.sort().join()}}`;
});
