// Decides by its path which roots a file is for, and whether it is only an example. All paths are absolute.

import path from "node:path";
import { ancestorsOf, isWithin } from "@landform/system";
import { wordsOfPath } from "./file-names.js";

/**
 * The root whose directory has the file, or else the nearest roots. Among those, the ones that its path names best win.
 * A file that `mayBeShared` goes to all of them, unless its path has the whole name of a root's folder.
 */
export function rootsOfFile(file: string, roots: readonly string[], mayBeShared: boolean): readonly string[] {
  const above = ancestorsOf(path.dirname(file));
  const owner = above.find((each) => roots.includes(each));
  if (owner !== undefined) return [owner];
  const base = above.find((each) => roots.some((root) => isWithin(root, each)));
  if (base === undefined) return [];
  const near = roots.filter((root) => isWithin(root, base));
  if (mayBeShared && !namesFolder(path.relative(base, file), near)) return near;
  const words = wordsOfPath(path.relative(base, file));
  const scoreOf = (root: string): number =>
    wordsOfPath(path.relative(base, root)).filter((word) => words.includes(word)).length;
  const best = Math.max(...near.map(scoreOf));
  return near.filter((root) => scoreOf(root) === best);
}

const exampleWord = /^(?:example|sample|template)s?$/;
const templateExtension = /\.(?:dist|tpl|tmpl|tftpl)$/;

/** Whether a whole folder name, or the last word of a part of the file's name, marks a file of this root as an example. */
export function isExample(file: string, directory: string): boolean {
  const folders = path.relative(directory, file).toLowerCase().split(path.sep);
  const name = folders.pop() ?? "";
  if (folders[0] === "tests" || templateExtension.test(name)) return true;
  // Ignore the root's own name, so that `mail-templates.tfvars` is not taken for a template.
  const rootName = isWithin(file, directory) ? undefined : path.basename(directory).toLowerCase();
  const isTelling = (part: string): boolean => part !== rootName;
  const parts = name.split(".").filter(isTelling);
  const lastWords = parts.flatMap((part) => part.split(/[-_]/).slice(-1));
  return [...folders.filter(isTelling), ...lastWords].some((word) => exampleWord.test(word));
}

/** Whether a path has the whole name of a folder that tells some of the roots from the others, as `prod` in `envs/prod/app`. */
function namesFolder(relative: string, roots: readonly string[]): boolean {
  const delimited = (text: string): string => `-${text.toLowerCase().replace(/[\\/._]/g, "-")}-`;
  return roots
    .flatMap(ancestorsOf)
    .filter((folder) => !roots.every((root) => isWithin(root, folder)))
    .map((folder) => path.basename(folder))
    .some((name) => wordsOfPath(name).length > 0 && delimited(relative).includes(delimited(name)));
}
