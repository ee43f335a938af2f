// Reads the manifests of the workspace's packages.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";

export interface WorkspacePackage {
  readonly directory: string;
  readonly manifest: {
    readonly name: string;
    readonly version: string;
    readonly exports: Readonly<Record<string, string | { readonly "landform-source": string }>>;
    readonly dependencies?: Readonly<Record<string, string>>;
    readonly devDependencies?: Readonly<Record<string, string>>;
  };
}

/** Each package's directory, relative to `root`, with its parsed `package.json`. */
export function workspacePackages(root: string): WorkspacePackage[] {
  const foldersIn = (parent: string): string[] =>
    readdirSync(path.join(root, parent), { withFileTypes: true })
      .filter((entry) => entry.isDirectory())
      .map((entry) => path.join(parent, entry.name));
  return foldersIn("packages")
    .flatMap(foldersIn)
    .filter((directory) => existsSync(path.join(root, directory, "package.json")))
    .map((directory) => ({
      directory,
      manifest: JSON.parse(readFileSync(path.join(root, directory, "package.json"), "utf8")),
    }));
}

/** The directory, relative to `root`, of a package such as `@landform/hcl`. */
export function packageDirectory(root: string, name: string): string {
  const found = workspacePackages(root).find(({ manifest }) => manifest.name === name);
  if (found === undefined) throw new Error(`The workspace has no package ${name}`);
  return found.directory;
}

export function isOwnPackage(name: string): boolean {
  return name === "landform" || name.startsWith("@landform/");
}

/** The only place that names landform's version is the manifest in `root`. */
export function releaseVersion(root: string): string {
  return JSON.parse(readFileSync(path.join(root, "package.json"), "utf8")).version;
}

/** The source file, relative to `root`, of each specifier that the workspace exports, such as `@landform/lang/node`. */
export function exportedSources(root: string): Map<string, string> {
  return new Map(workspacePackages(root).flatMap(packageEntries));
}

/** The same for one package. The entries of `landform` have a condition, so that a program never gets them for the built library. */
export function packageEntries({ directory, manifest }: WorkspacePackage): [specifier: string, source: string][] {
  return Object.entries(manifest.exports).map(([subpath, target]) => [
    path.posix.join(manifest.name, subpath),
    path.join(directory, typeof target === "string" ? target : target["landform-source"]),
  ]);
}

/** The entries of the installed package, by their file name below `dist/lib`: `index`, `provider-sdk/serve` and so on. */
export function libraryEntries(root: string): [name: string, source: string][] {
  return [...exportedSources(root)]
    .filter(([specifier]) => /^landform($|\/)/.test(specifier) && specifier !== "landform/internal")
    .map(([specifier, source]) => [specifier.slice("landform/".length) || "index", source]);
}
