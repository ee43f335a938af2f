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
  /** Whether it loads by a name that has no constant start. */
  readonly loadsAnyName: boolean;
  /** Whether it may open a path that it computes from the working directory, or from the place of a module that loads it. */
  readonly opensProjectFiles: boolean;
  /** Whether it has the means to open a file. */
  readonly canOpenFiles: boolean;
  /** Whether looking for the project's files is what it is for, as with dotenv. */
  readonly seeksFiles: boolean;
  /** Whether it may read the project's `package.json`. */
  readonly readsManifest: boolean;
  /** Whether it may take the path of another package's file from a computed name. */
  readonly computesPaths: boolean;
  /** What it may look for in the working directory. */
  readonly workingNames: readonly string[];
  /** The environment variables that it names. */
  readonly variables: ReadonlySet<string>;
  readonly architectures: readonly Architecture[];
}

const imported = /(?:\brequire(?:\.resolve)?\(|\bimport\s*\(?|\bfrom)\s*["'`]((?:@[\w.-]+\/)?[\w.-]+)["'`/]/g;
/** Calls of `require` and `import`, also under the names that bundlers and `createRequire` give them. */
const loader = String.raw`(?:(?<![\w$.])(?:_*(?:non_webpack_)?require_*|import)|\b(?:module|main|parent)\.require|\bimport\.meta|createRequire\)?\(.{0,80}?\)|eval\(["']require["']\))`;
const call = String.raw`(?:\.resolve)?\(\s*(?:/\*.*?\*/\s*)*`;
const anyName = String.raw`(?:(?!__dirname|(?:path\.)?(?:join|resolve)\(__dirname)[A-Za-z_$]|\x60\$\{)`;
const computedName = String.raw`(?:${anyName}|\x60[\w@/-]+\$\{|["'][\w@/-]+["']\s*\+)`;
/** As in `resolve(process.cwd(), name)` and `dirname(module.parent.filename)`. */
const computesProjectPath =
  /\b(?:join|resolve)\)?\(process\.cwd\(\),\s*[\w$.]|process\.cwd\(\)(?:\}\/\$\{|\s*\+\s*(?:["']\/["']|[\w.]*sep)\s*\+)|\b(?:require\.main|mainModule|module\.parent)\??\.(?:filename|path)\b|=\s*module\.parent;.*\bparent\.filename/s;
/** As in `options.root ?? process.cwd()`. That counts only in a file that also opens others. */
const keepsWorkingDirectory = /(?:[:=,]|\|\||\?\?)\s*(?:process\.|\(0, [\w$]+\.)?cwd\)?\(\)/;
const opensFiles = /\b(?:readdir|readFile|createReadStream|glob|globby)(?:Sync)?\b/;
/** These start at the working directory, also for a package that passes a pattern on. */
const importsGlob = /(?:\brequire\(|\bfrom\s*)["'](?:(?:fast-)?glob|(?:tiny)?globby)["']/;
/** A build for browsers, with its own copy of `node:path`. */
const forBrowsers = /\bresolvedAbsolute\b/;
const quotedName = /["'`](@[\w.-]+\/[\w.-]*|\w[\w.-]*)(?=["'`/]|\$\{)/g;
/** As in `loadDriver("pg")`. */
const loadedName = /(?:[Ll]oad|[Rr]equire|[Ii]mport)\w*\(\s*["'`]((?:@[\w.-]+\/)?\w[\w.-]*)["'`/]/g;
const commentLine = /^[ \t]*(?:\/\/|\*[ \t]).*/gm;
/** What these import is for the package's authors, although the user may have it too. */
const forDevelopment =
  /(?:^|\/)(?:_*(?:tests?|spec|examples?|bench(?:marks?)?|docs?|fixtures?)_*(?:\/|\.[cm]?js$)|\.|(?:gulp|grunt|jake)file)|^(?:bin|scripts)\/|^(?:jasmine|jest|karma|mocha)[-.]|^[^/]*\.conf(?:ig)?\.|\.(?:test|spec)\./i;
const namesWorkingFile = /\b(?:join|resolve)\)?\(process\.cwd\(\),\s*["'`](?!package\.json|node_modules)\.?\w/;
/** As in `resolve("views")`, `join(cwd, "config")` and `directory: "./migrations"`. */
const workingName =
  /(?:(?:cwd(?:\(\))?,|[Pp]ath\.resolve\(|[ (]resolve\(|\bread(?:File|dir)(?:Sync)?\()\s*["'`](?:\.\/)?|(?:[:=]|\|\||\?\?)\s*["'`]\.\/)(\.?\w[\w.-]*)\/?["'`]/g;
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
  const workingNames = has(/\bprocess\.cwd\(|\brequire\(["'](?:node:)?(?:path|fs)["']\)/) ? found(workingName) : [];
  const loaders = texts.filter((text) => loadsBy(computedName, text));
  return {
    name,
    files: all.filter((each) => takesSettings || !isSettings(each)),
    needs: [...needs].sort(),
    loadable: new Set(loaders.length > 0 ? [name, ...found(quotedName, loaders), ...found(loadedName)] : []),
    loadsAnyName: loaders.some((text) => loadsBy(anyName, text)),
    opensProjectFiles: texts.some(opensProjectFiles),
    canOpenFiles:
      has(/["'`](?:node:)?(?:fs|child_process|worker_threads)\b/) || addOns.length > 0 || loaders.length > 0,
    seeksFiles: finders.test(name) || has(namesWorkingFile),
    readsManifest: /^(?:read-)?(?:pkg|package)(?:-up)?$/.test(name) || has(/\bcwd\b.{0,40}["'`/]package\.json/),
    computesPaths: has(/\b(?:require|import\.meta)\.resolve\((?!["'][^"']*["']\))|["'`/]node_modules\/\w/),
    workingNames: [...new Set(workingNames)].filter((each) => !commonName.test(each) && !all.includes(each)),
    variables: new Set(found(/\benv(?:\.|\[["'])([A-Z][A-Z\d_]+)/g)),
    architectures: architecturesOf(manifest, addOns),
  };
}

/** Whether `text` loads a module by an argument that starts like the pattern `name`. */
function loadsBy(name: string, text: string): boolean {
  const made = text.includes("createRequire") ? text.matchAll(/\b(\w+) ?= ?[\w$.(), "':]{0,40}createRequire\b/g) : [];
  const loaders = [loader, ...Array.from(made, ([, alias]) => String.raw`(?<![\w$.])${alias}`)];
  return new RegExp(`(?:${loaders.join("|")})${call}${name}`).test(text);
}

function opensProjectFiles(text: string): boolean {
  if (forBrowsers.test(text)) return false;
  if (computesProjectPath.test(text) || importsGlob.test(text)) return true;
  return keepsWorkingDirectory.test(text) && opensFiles.test(text);
}
