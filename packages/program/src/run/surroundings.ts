// The variables of a package cannot be compared between a plan and its apply, but what it has taken them from can.
import { createHash } from "node:crypto";
import { readdirSync, readFileSync, statSync } from "node:fs";
import path from "node:path";
import { type Loader, realPathOf } from "@landform/typescript";
import type { Program } from "./program.js";

/** These differ between any two jobs, and decide no result. */
const incidental =
  /^(?:AWS_(?:ACCESS|SECRET|SESSION)_\w+|CI|\w*COLOR\w*|DEBUG\w*|HOME|PATH|PWD|TERM\w*|TE?MP\w*|USER\w*)$/;
const maxBytes = 1_000_000;

/** A digest of each variable and file that a function for the engine may depend on without capturing it. */
export function surroundingsOf(
  { computations }: Program,
  moduleDirectory: string,
  loader: Loader,
): Readonly<Record<string, string>> {
  const { fileChanges, isolation } = loader;
  const usesPackage = computations.some(({ usesHiddenState, isCheck }) => usesHiddenState === true && isCheck !== true);
  const later = computations.some(({ callback }) => callback !== undefined) ? filesLoadedLater(loader) : [];
  const directory = realPathOf(moduleDirectory);
  const found = new Map<string, string>();
  for (const [name, value] of usesPackage ? isolation.reads : [])
    if (!incidental.test(name)) found.set(name, digestOf(`${value}`));
  for (const file of [...(usesPackage ? fileChanges.read : []), ...later]) {
    const key = path
      .relative(directory, file)
      .replaceAll(path.sep, "/")
      .replace(/^.*\/(?=node_modules\/)/, "");
    // What a package builds when it is installed differs between machines.
    if (!found.has(key) && (!key.startsWith("node_modules/") || /\.(?:[cm]?[jt]s|json)$/.test(key)))
      found.set(key, digestOf(contentOf(file)));
  }
  return Object.fromEntries(found);
}

/** The files that `import()` and `require` name in the user's code and that have not been loaded, and what those import. */
function filesLoadedLater({ fileChanges, modules }: Loader): readonly string[] {
  const files = new Set([...modules.sourceFiles].filter(isOwn));
  const loaded = new Set([...files, ...fileChanges.read]);
  for (const file of files) {
    if (!isOwn(file) || !/\.[cm]?[jt]sx?$/.test(file)) continue;
    const pattern = loaded.has(file)
      ? /\b(?:import|require)\(\s*["'`]([^"'`$]*)/g
      : /\b(?:from|import|require)[\s(]*["'`]([^"'`$]*)/g;
    for (const [, specifier = ""] of contentOf(file).matchAll(pattern))
      for (const each of filesNamed(specifier, file, modules)) files.add(each);
  }
  return [...files].filter((file) => !loaded.has(file));
}

/** `specifier` may be only the constant start of a computed one. */
function filesNamed(specifier: string, importer: string, modules: Loader["modules"]): readonly string[] {
  try {
    if (/^\..*\/$/.test(specifier)) {
      const directory = path.resolve(path.dirname(importer), specifier);
      return readdirSync(directory).flatMap((name) =>
        /\.[cm]?[jt]s$/.test(name) ? realPathOf(path.join(directory, name)) : [],
      );
    }
    const file = modules.resolve(specifier, importer);
    const [root] = /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(file) ?? [];
    return path.isAbsolute(file) ? [file, ...(root === undefined ? [] : [`${root}/package.json`])] : [];
  } catch {
    return [];
  }
}

function isOwn(file: string): boolean {
  return !file.includes("/node_modules/");
}

function contentOf(file: string): string {
  try {
    const stats = statSync(file);
    return stats.isFile() && stats.size < maxBytes ? readFileSync(file, "utf8").replaceAll("\r\n", "\n") : "";
  } catch {
    return "";
  }
}

/** Too short to confirm a guess of a secret. */
function digestOf(text: string): string {
  return createHash("sha256").update(text).digest("base64url").slice(0, 3);
}
