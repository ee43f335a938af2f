import { isBuiltin } from "node:module";
import path from "node:path";
import type { Disk } from "./disk.js";
import { isPrivate } from "./private-files.js";
import { isPath, packageName } from "./resolve.js";

export interface InstalledPackage {
  /** Relative, with forward slashes. The packages in its own `node_modules` are not among them. */
  readonly files: readonly string[];
  /** The names of the packages that it declares or visibly imports, sorted. They need not be installed. */
  readonly needs: readonly string[];
  /** Whether it looks for a file in the working directory, as dotenv does. */
  readonly seeksFiles: boolean;
  /** Whether its native code is only for other systems than Linux on x64. */
  readonly isForeign: boolean;
}

const imported = /(?:\brequire(?:\.resolve)?\(|\bimport\s*\(?|\bfrom)\s*["'`]((?:@[\w.-]+\/)?[\w.-]+)["'`/]/g;
const commentLine = /^[ \t]*(?:\/\/|\*[ \t]).*/gm;
/** What these import is for the package's authors, although the user may have it too. */
const forDevelopment =
  /(?:^|\/)(?:_*(?:tests?|spec|examples?|bench(?:marks?)?|docs?|fixtures?)_*(?:\/|\.[cm]?js$)|\.|(?:gulp|grunt)file)|^(?:bin|scripts)\/|^[^/]*\.conf(?:ig)?\.|\.(?:test|spec)\./i;
const namesWorkingFile = /\b(?:join|resolve)\)?\(process\.cwd\(\),\s*["'`](?!package\.json|node_modules)\.?\w/;

export function readPackage(directory: string, disk: Disk): InstalledPackage {
  const files = disk.filesBelow(directory, (name) => name !== "node_modules" && !isPrivate(name));
  const manifest = disk.manifest(directory);
  const lists = ["dependencies", "optionalDependencies", "peerDependencies", "peerDependenciesMeta"];
  const needs = new Set(lists.flatMap((list) => Object.keys(Object(manifest[list]))));
  let seeksFiles = false;
  for (const name of files.filter((each) => /\.[cm]?js$/.test(each) && !forDevelopment.test(each))) {
    const text = disk.read(path.join(directory, name)).bytes.toString("latin1").replaceAll(commentLine, "");
    for (const [, found = ""] of text.matchAll(imported))
      if (!isPath(found) && !isBuiltin(found) && found !== manifest.name) needs.add(packageName(found));
    seeksFiles ||= namesWorkingFile.test(text);
  }
  const addOns = files
    .filter((name) => name.endsWith(".node"))
    .map((name) => disk.read(path.join(directory, name)).bytes);
  const isForeign =
    excludes(manifest.os, "linux") || excludes(manifest.cpu, "x64") || (addOns.length > 0 && !addOns.some(isForLinux));
  return { files, needs: [...needs].sort(), seeksFiles, isForeign };
}

/** For `os` and `cpu` in a `package.json`. */
function excludes(list: unknown, name: string): boolean {
  if (!Array.isArray(list) || list.includes(name)) return false;
  return list.includes(`!${name}`) || list.some((each) => !/^!|^any$|^wasm/.test(String(each)));
}

/** An ELF file for x86-64. */
function isForLinux(addOn: Buffer): boolean {
  return addOn.toString("latin1", 0, 4) === "\x7fELF" && addOn[18] === 0x3e;
}
