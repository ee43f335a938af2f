import path from "node:path";
import type { InstalledPackage } from "./installed-package.js";
import { findPackage, installedIn, scopeOf } from "./resolve.js";
import type { Trace } from "./trace.js";

/** Add the project's dependencies that a package may load by a computed name, and its `package.json` if one may read that. */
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
  if (scope !== undefined && [...trace.packages.values()].some(({ readsManifest }) => readsManifest))
    trace.files.add(path.join(scope, "package.json"));
}

/** Whether the package names it, or its start, as in `"driver-" + name`. */
function mayLoad({ name: host, loadable }: InstalledPackage, name: string): boolean {
  const starts = Array.from(name.matchAll(/[-/]/g), ({ index }) => name.slice(0, index + 1));
  return loadable.has(name) || starts.some((start) => start === `${host}-` || loadable.has(start));
}
