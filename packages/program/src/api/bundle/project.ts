// What code may take from the project around it, without an import that shows it.
import path from "node:path";
import type { InstalledPackage } from "./installed-package.js";
import { findPackage, installedIn, scopeOf } from "./resolve.js";
import { nameOf } from "./syntax.js";
import type { Trace } from "./trace.js";

/** Add the project's dependencies that a package may load by a computed name. */
export async function addPlugins(entry: string, trace: Trace): Promise<void> {
  const { disk } = trace;
  const from = path.dirname(entry);
  const scope = scopeOf(entry, disk);
  const { dependencies, optionalDependencies } = scope === undefined ? {} : disk.manifest(scope);
  const declared = [dependencies, optionalDependencies].flatMap((list) => Object.keys(Object(list)));
  // This also visits the packages that it adds.
  for (const [directory, host] of trace.packages)
    for (const name of host.loadable.size > 0 ? declared : []) {
      const found = name === "landform" ? undefined : findPackage(name, from, disk);
      if (found === undefined || found === directory || installedIn(found) === undefined) continue;
      if (!mayLoad(host, name) && !(host.name in Object(disk.manifest(found).peerDependencies))) continue;
      await trace.addPackage(name, from);
      await trace.addPackage(name, directory);
    }
}

/** Whether the package names it, or its start, as in `"driver-" + name`. */
function mayLoad({ name: host, loadable }: InstalledPackage, name: string): boolean {
  const starts = Array.from(name.matchAll(/[-/]/g), ({ index }) => name.slice(0, index + 1));
  return loadable.has(name) || starts.some((start) => start === `${host}-` || loadable.has(start));
}

/** For packages and own files: a file or directory of the project that they name from the working directory, and that is not at that place in the archive. */
export function missedFiles(entry: string, trace: Trace, places: readonly string[]): ReadonlyMap<string, string> {
  const { disk, modules } = trace;
  const project = scopeOf(entry, disk) ?? path.dirname(entry);
  const isMissed = (name: string): boolean => {
    const place = path.posix.join(name, "/");
    return disk.kind(path.join(project, name)) !== "none" && !places.some((each) => `${each}/`.startsWith(place));
  };
  const missed = new Map<string, string>();
  const check = (seeker: string, names: readonly string[]): void => {
    const name = names.find(isMissed);
    if (name !== undefined) missed.set(seeker, path.posix.normalize(name));
  };
  for (const { name, workingNames } of trace.packages.values()) check(name, workingNames);
  for (const [file, { source, links }] of modules) {
    const specifiers = new Set(links.map(({ argument }) => argument));
    // A text that is given to a function, as in `express.static("public")` or `{ directory: "./locales" }`.
    const names = [...source.parents].flatMap(([node, parent]) => {
      if (node.type !== "StringLiteral" || specifiers.has(node) || !/^(?:\.\/)?\.?\w[\w./-]*$/.test(node.value))
        return [];
      const label = "callee" in parent ? nameOf(parent.callee) : "key" in parent ? nameOf(parent.key) : "";
      // The first argument decides where the path starts.
      if ("arguments" in parent && /^(?:join|resolve)$/.test(label) && parent.arguments[0] !== node) return [];
      const isPath = /^\.\/|\.(?:json|ya?ml|proto|graphql|pem|html)$/.test(node.value) && label !== "URL";
      return (isPath || /^static$|(?:dir|directory|folder)$/i.test(label)) && node.value !== "package.json"
        ? node.value
        : [];
    });
    if (trace.holderOf(file) === undefined) check(trace.nameOf(file), names);
  }
  return missed;
}
