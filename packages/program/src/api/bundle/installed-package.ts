import { isBuiltin } from "node:module";
import path from "node:path";
import type { Disk } from "./disk.js";
import { type Architecture, architecturesOf } from "./native-code.js";
import { isPrivate } from "./private-files.js";
import { isPath, packageName } from "./resolve.js";

export interface InstalledPackage {
  readonly name: string;
  /** Relative, with forward slashes, and one after an empty directory. The packages in its own `node_modules` are not among them. */
  readonly files: readonly string[];
  /** The names of the packages that it declares or visibly imports, sorted. They need not be installed. */
  readonly needs: readonly string[];
  /** If it loads by a computed name: the texts near that which can be a package's name or the start of one. */
  readonly loadable: ReadonlySet<string>;
  /** Whether looking for the project's files is what it is for, as with dotenv. */
  readonly seeksFiles: boolean;
  /** Whether it may read the project's `package.json`. */
  readonly readsManifest: boolean;
  /** Whether it may take the path of another package's file from a computed name. */
  readonly computesPaths: boolean;
  /** What it may look for in the working directory. */
  readonly workingNames: readonly string[];
  readonly architectures: readonly Architecture[];
}

const imported = /(?:\brequire(?:\.resolve)?\(|\bimport\s*\(?|\bfrom)\s*["'`]((?:@[\w.-]+\/)?[\w.-]+)["'`/]/g;
const computedLoad = /(?<![\w$.])(?:require(?:\.resolve)?|import)\(\s*(?:[\w$]|`[\w@/-]*\$\{|["'][\w@/-]+["']\s*\+)/;
const quotedName = /["'`](@[\w.-]+\/[\w.-]*|\w[\w.-]*)(?=["'`/]|\$\{)/g;
/** As in `loadDriver("pg")`. */
const loadedName = /(?:[Ll]oad|[Rr]equire|[Ii]mport)\w*\(\s*["'`]((?:@[\w.-]+\/)?\w[\w.-]*)["'`/]/g;
const commentLine = /^[ \t]*(?:\/\/|\*[ \t]).*/gm;
/** What these import is for the package's authors, although the user may have it too. */
const forDevelopment =
  /(?:^|\/)(?:_*(?:tests?|spec|examples?|bench(?:marks?)?|docs?|fixtures?)_*(?:\/|\.[cm]?js$)|\.|(?:gulp|grunt)file)|^(?:bin|scripts)\/|^[^/]*\.conf(?:ig)?\.|\.(?:test|spec)\./i;
const namesWorkingFile = /\b(?:join|resolve)\)?\(process\.cwd\(\),\s*["'`](?!package\.json|node_modules)\.?\w/;
/** As in `resolve("views")`, `join(cwd, "config")` and `directory: "./migrations"`. */
const workingName =
  /(?:(?:cwd(?:\(\))?,|[Pp]ath\.resolve\(|[ (]resolve\()\s*["'`](?:\.\/)?|(?:[:=]|\|\||\?\?)\s*["'`]\.\/)(\.?\w[\w.-]*)\/?["'`]/g;
const commonName = /^(?:package\.json|tsconfig\.json|node_modules|src|lib|dist|build|bin|tests?|index\.\w+|\.git)$/;
/** These get the names from their caller, so their code shows none. */
const finders =
  /^(?:config|rc|c12|nconf|(?:cosmi|lil|un)config|dotenv(?:-.*)?|@dotenvx\/dotenvx|app-root-(?:path|dir)|find-(?:up(?:-simple)?|root|config)|(?:pkg|package)-dir(?:ectory)?)$/;

export function readPackage(directory: string, disk: Disk): InstalledPackage {
  const isSettings = (name: string): boolean => isPrivate(name) && /(?:^|\/)\.env\b|\.env$/.test(name);
  const all = disk.entriesBelow(directory, (name) => name !== "node_modules" && (!isPrivate(name) || isSettings(name)));
  const manifest = disk.manifest(directory);
  const name = directory.replace(/^.*[/\\]node_modules[/\\]/, "").replace("\\", "/");
  const texts = all
    .filter((each) => /\.[cm]?js$/.test(each) && !forDevelopment.test(each))
    .map((each) => disk.read(path.join(directory, each)).bytes.toString("latin1").replaceAll(commentLine, ""));
  const has = (pattern: RegExp): boolean => texts.some((text) => pattern.test(text));
  const found = (pattern: RegExp, where = texts): readonly string[] =>
    where.flatMap((text) => Array.from(text.matchAll(pattern), ([, first = ""]) => first));

  const lists = ["dependencies", "optionalDependencies", "peerDependencies", "peerDependenciesMeta"];
  const needs = new Set(lists.flatMap((list) => Object.keys(Object(manifest[list]))));
  for (const each of found(imported))
    if (!isPath(each) && !isBuiltin(each) && each !== manifest.name) needs.add(packageName(each));
  // A `.env` that the package's code does not name was published by accident.
  const takesSettings = all.some(isSettings) && has(/["'`/]\.env\b|\w\.env["'`]/);
  const addOns = all
    .filter((each) => each.endsWith(".node"))
    .map((each) => disk.read(path.join(directory, each)).bytes);
  const workingNames = has(/\bprocess\.cwd\(|\brequire\(["'](?:node:)?path["']\)/) ? found(workingName) : [];
  const loaders = texts.filter((text) => computedLoad.test(text));
  return {
    name,
    files: all.filter((each) => takesSettings || !isSettings(each)),
    needs: [...needs].sort(),
    loadable: new Set(loaders.length > 0 ? [name, ...found(quotedName, loaders), ...found(loadedName)] : []),
    seeksFiles: finders.test(name) || has(namesWorkingFile),
    readsManifest: /^(?:read-)?(?:pkg|package)(?:-up)?$/.test(name) || has(/\bcwd\b.{0,40}["'`/]package\.json/),
    computesPaths: has(/\b(?:require|import\.meta)\.resolve\((?!["'][^"']*["']\))|["'`/]node_modules\/\w/),
    workingNames: [...new Set(workingNames)].filter((each) => !commonName.test(each) && !all.includes(each)),
    architectures: architecturesOf(manifest, addOns),
  };
}
