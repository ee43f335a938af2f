// Node's resolution algorithms, and what compilers accept beyond them. Node's own cannot start at another file, and caches.
import path from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { isRecord } from "@landform/diagnostics";
import { mappedTarget } from "@landform/typescript";
import type { Disk } from "./disk.js";

export type Way = "import" | "require";

export interface Resolved {
  /** A real path. */
  readonly file: string;
  /** Whether the specifier leads Node there too, without a symbolic link among the user's files. */
  readonly isNative: boolean;
  /** The package that was looked up in `node_modules`. */
  readonly via?: { readonly name: string; readonly directory: string; readonly subpath: string };
  /** The user's `package.json` that Node needs for this. */
  readonly manifest?: string;
}

export function isTypeScript(file: string): boolean {
  return /\.[cm]?tsx?$/.test(file);
}

export function isPath(specifier: string): boolean {
  return /^\.\.?(?:[/\\]|$)|^file:/.test(specifier) || path.isAbsolute(specifier);
}

/** The directory of the installed package that has a file. `undefined` for the user's own files. */
export function installedIn(file: string): string | undefined {
  return /^.*[/\\]node_modules[/\\](?:@[^/\\]+[/\\])?[^/\\]+/.exec(file)?.[0];
}

export function packageName(specifier: string): string {
  return /^(?:@[^/]*\/)?[^/]*/.exec(specifier)?.[0] ?? specifier;
}

/** `directory` and those above it, nearest first. */
export function upFrom(directory: string): readonly string[] {
  const parent = path.dirname(directory);
  return parent === directory ? [directory] : [directory, ...upFrom(parent)];
}

/** The real directory of the package that code in `directory` gets by that name. */
export function findPackage(name: string, directory: string, disk: Disk): string | undefined {
  const found = upFrom(directory)
    .filter((each) => path.basename(each) !== "node_modules")
    .map((each) => path.join(each, "node_modules", name))
    .find((each) => disk.kind(each) === "directory");
  return found && disk.real(found);
}

/** The directory of the `package.json` that counts for a file. */
export function scopeOf(file: string, disk: Disk): string | undefined {
  const isLimit = (each: string): boolean => path.basename(each) === "node_modules";
  const found = upFrom(path.dirname(file)).find(
    (each) => isLimit(each) || disk.kind(path.join(each, "package.json")) === "file",
  );
  return found === undefined || isLimit(found) ? undefined : found;
}

export function typeOf(file: string, disk: Disk): unknown {
  const scope = scopeOf(file, disk);
  return scope && disk.manifest(scope).type;
}

/** `undefined` if there is no such file. */
export function resolve(specifier: string, importer: string, way: Way, disk: Disk): Resolved | undefined {
  const request = { importer, way, disk, conditions: ["node", "node-addons", "module-sync", way, "default"] };
  const directory = path.dirname(importer);
  if (isPath(specifier)) {
    const found = atPath(pathOf(specifier, importer, way, disk), request);
    if (found === undefined) return undefined;
    return installedIn(found.file) === installedIn(importer) ? found : rewritten(found);
  }
  const aliased = (): Resolved | undefined =>
    installedIn(importer) === undefined
      ? rewritten(first(disk.aliases(specifier, directory), (each) => atPath(each, request)))
      : undefined;
  const native = (): Resolved | undefined => byName(specifier, request);
  const forBundlers = { ...request, conditions: [...request.conditions, "module"] };
  const found = isTypeScript(importer) ? (aliased() ?? native()) : (native() ?? aliased());
  return found ?? rewritten(byName(specifier, forBundlers));
}

interface Request {
  readonly importer: string;
  readonly way: Way;
  readonly conditions: readonly string[];
  readonly disk: Disk;
}

/** The specifier of an import is a URL, which may have a query and escapes. */
function pathOf(specifier: string, importer: string, way: Way, disk: Disk): string {
  const plain = path.resolve(path.dirname(importer), specifier) + (/(?:^|\/)\.{0,2}$/.test(specifier) ? path.sep : "");
  if (way === "require" || !/^file:|[?#%]/.test(specifier) || disk.kind(plain) === "file") return plain;
  return fileURLToPath(new URL(specifier, pathToFileURL(importer)));
}

function byName(specifier: string, request: Request): Resolved | undefined {
  const { importer, disk } = request;
  const scope = scopeOf(importer, disk);
  const own = scope === undefined ? {} : disk.manifest(scope);
  const name = packageName(specifier);
  const subpath = `.${specifier.slice(name.length)}`;
  if (scope !== undefined && (specifier.startsWith("#") || (own.name === name && own.exports))) {
    const map = specifier.startsWith("#") ? own.imports : exportMap(own.exports);
    const target = mappedTarget(map, specifier.startsWith("#") ? specifier : subpath, request.conditions);
    if (target === undefined) return undefined;
    const found = target.startsWith("./")
      ? atPath(path.join(scope, target), { ...request, way: "import" })
      : byName(target, request);
    return found && { ...found, manifest: path.join(scope, "package.json") };
  }
  const directory = findPackage(name, path.dirname(importer), disk);
  if (directory === undefined) return undefined;
  const found = inPackage(directory, subpath, request);
  return found && { file: found.file, isNative: found.isNative, via: { name, directory, subpath } };
}

/** What a `#name` of `importer` stands for, if that is a package or one of Node's modules. */
export function importedPackage(specifier: string, importer: string, way: Way, disk: Disk): string | undefined {
  const scope = specifier.startsWith("#") ? scopeOf(importer, disk) : undefined;
  const target = scope && mappedTarget(disk.manifest(scope).imports, specifier, ["node", way, "default"]);
  return target?.startsWith("./") ? undefined : target;
}

function inPackage(directory: string, subpath: string, request: Request): Resolved | undefined {
  const { exports } = request.disk.manifest(directory);
  if (exports === undefined || exports === null)
    return subpath === "."
      ? inDirectory(directory, { ...request, way: "require" })
      : atPath(path.join(directory, subpath), request);
  const target = mappedTarget(exportMap(exports), subpath, request.conditions);
  return target === undefined ? undefined : atPath(path.join(directory, target), { ...request, way: "import" });
}

export function exportMap(exports: unknown): Readonly<Record<string, unknown>> {
  return isRecord(exports) && Object.keys(exports).some((key) => key.startsWith(".")) ? exports : { ".": exports };
}

function atPath(file: string, request: Request): Resolved | undefined {
  return (file.endsWith(path.sep) ? undefined : asFile(file, request)) ?? inDirectory(file, request);
}

function asFile(file: string, { importer, way, disk }: Request): Resolved | undefined {
  const native = [file, `${file}.js`, `${file}.json`, `${file}.node`];
  const sources = /\.[cm]?jsx?$/.test(file)
    ? [file.replace(/jsx?$/, "ts"), file.replace(/jsx?$/, "tsx")]
    : [`${file}.ts`, `${file}.tsx`];
  const isFile = (each: string): boolean => disk.kind(each) === "file";
  // What `tsc` has left beside a source is outdated after each edit.
  const prefersSource = isTypeScript(importer) && installedIn(file) === undefined && !isTypeScript(file);
  // Neither Node nor `tsc` adds these, so a directory of that name comes first.
  const hasIndex = [".ts", ".tsx", ".js"].some((ending) => isFile(path.join(file, `index${ending}`)));
  const others = [".jsx", ...(hasIndex ? [] : [".mjs", ".cjs", ".mts", ".cts"])].map((ending) => file + ending);
  const found = [...(prefersSource ? sources : []), ...native, ...sources, ...others].find(isFile);
  if (found === undefined) return undefined;
  const real =
    installedIn(found) === installedIn(disk.real(found)) || !isPackaged(found, disk) ? disk.real(found) : found;
  return { file: real, isNative: real === found && (way === "require" ? native.includes(found) : found === file) };
}

/** A link inside of an installed package is copied as a file of it. */
function isPackaged(file: string, disk: Disk): boolean {
  const directory = installedIn(file);
  return directory !== undefined && disk.real(directory) === directory;
}

function inDirectory(directory: string, request: Request): Resolved | undefined {
  if (request.disk.kind(directory) !== "directory") return undefined;
  const { main, module } = request.disk.manifest(directory);
  const index = (inner: string): Resolved | undefined => asFile(path.join(inner, "index"), request);
  const named = (name: unknown): Resolved | undefined => {
    if (typeof name !== "string" || name === "") return undefined;
    const found = asFile(path.resolve(directory, name), request) ?? index(path.resolve(directory, name));
    return found && { ...found, manifest: path.join(directory, "package.json") };
  };
  const found = named(main) ?? index(directory) ?? rewritten(named(module));
  return request.way === "require" ? found : rewritten(found);
}

function rewritten(found: Resolved | undefined): Resolved | undefined {
  return found && { ...found, isNative: false };
}

function first<Item, Result>(items: readonly Item[], attempt: (item: Item) => Result | undefined): Result | undefined {
  for (const item of items) {
    const result = attempt(item);
    if (result !== undefined) return result;
  }
  return undefined;
}
