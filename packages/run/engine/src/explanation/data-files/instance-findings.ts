import { memoize } from "@landform/diagnostics";
import type { FileUse } from "../use.js";
import { entriesIn } from "./data-entries.js";
import type { FileRead } from "./file-reads.js";
import { best, candidateAt, type Finding, hasWords, type Selection, wordsOf } from "./selections.js";

/** An instance of `for_each`. */
export interface KeyedInstance {
  readonly key: string;
  /** The keys that `for_each` has now. */
  readonly keys: ReadonlySet<string>;
}

/**
 * The file or row for which an instance comes or goes. None is certain, because the code that makes the keys can have
 * changed instead.
 */
export function instanceFindings(
  uses: readonly FileUse[],
  selections: () => readonly Selection[],
  instance: KeyedInstance,
): readonly Finding[] {
  const files = uses.flatMap((use) => fileNamedAfter(instance, use));
  if (files.length > 0) return files;
  const { key, keys } = instance;
  const entries = selections().flatMap(({ use, entry }) =>
    entriesIn(entry).map((each) => ({
      use,
      entry: each,
      text: each.tree.kind === "scalar" ? each.tree.text : each.path.at(-1),
    })),
  );
  const sharedWords = (text: string): number => wordsOf(key).filter((word) => hasWords(text, word)).length;
  if (keys.has(key)) {
    const inKey = best(
      entries.filter(({ text }) => hasWords(key, text)),
      ({ text = "" }) => text.length + (key.endsWith(text) ? key.length : 0),
    );
    // The rest of a key often comes from the name of the file.
    return best(inKey, ({ use }) => Number(isNamedIn(key, use.read.path))).map(({ use, entry }) => ({
      ...candidateAt(use, entry),
      evidence: "key",
    }));
  }
  const ranked = entries.map(({ use, text }) => ({ use, score: sharedWords(`${use.read.path} ${text}`) }));
  const likeliestFirst = new Set(ranked.sort((a, b) => b.score - a.score).map(({ use }) => use));
  // A deleted file is not read any more, so only the pattern can stand for it.
  const patterns = uses.filter(
    ({ read }) => read.kind === "listing" && !read.names.some((name) => isNamedIn(key, name)),
  );
  return [...patterns, ...likeliestFirst].map((use) => candidateAt(use));
}

function isNamedIn(key: string, path: string): boolean {
  return hasWords(key, path.slice(path.lastIndexOf("/") + 1).replace(/\.\w+$/, ""));
}

/** The file of a listing that has the instance's name, or would have it if the other instances are named after files. */
function fileNamedAfter({ key, keys }: KeyedInstance, use: FileUse): readonly Finding[] {
  const { read } = use;
  if (read.kind !== "listing") return [];
  const { withExtension, baseOf, filesByPath, filesByBase, keysArePaths, isNamedAfterFiles } = namingOf(read)(keys);
  const at = (name: string): Finding => ({ ...candidateAt(use), filename: read.folder + name });
  const existing = (keysArePaths ? filesByPath.get(withExtension(key)) : filesByBase.get(baseOf(key))) ?? [];
  if (existing.length > 0) return existing.map((name) => ({ ...at(name), ...(keys.has(key) && { evidence: "key" }) }));
  if (keys.has(key) || !isNamedAfterFiles) return [];
  const fixedStart = read.path.replace(/[^/]*[*?[{].*/, "");
  const filename = keysArePaths && keys.size > 0 ? read.folder + withExtension(key) : fixedStart + baseOf(key);
  return [{ ...candidateAt(use), filename, evidence: "missing" }];
}

/** How the keys of a `for_each` relate to the files of a listing. */
const namingOf = memoize(({ path, names }: Extract<FileRead, { readonly kind: "listing" }>) => {
  const extension = /\.\w+$/.exec(path)?.[0] ?? "";
  const withExtension = (name: string): string => (name.endsWith(extension) ? name : name + extension);
  const baseOf = (name: string): string => withExtension(name.slice(name.lastIndexOf("/") + 1));
  const [filesByPath, filesByBase] = [Map.groupBy(names, (name) => name), Map.groupBy(names, baseOf)];
  return memoize((keys: ReadonlySet<string>) => ({
    withExtension,
    baseOf,
    filesByPath,
    filesByBase,
    keysArePaths: [...keys].every((key) => filesByPath.has(withExtension(key))),
    isNamedAfterFiles: names.length === 0 ? keys.size === 0 : [...keys].some((key) => filesByBase.has(baseOf(key))),
  }));
});
