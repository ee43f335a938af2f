import path from "node:path";
import { compareStrings } from "@landform/cty";
import { isAtOrBelow, matchesPattern } from "../find/path-patterns.js";
import type { RootsDirectory } from "../find/roots-directory.js";
import type { CdktfApp } from "../root-stacks.js";

/**
 * The roots of a CDKTF project: its stacks, and the `found` directories that have a state or are in the roots file.
 * Other directories hold modules or outdated stacks.
 */
export function rootsOfCdktfApp(
  { output, stacks }: CdktfApp,
  found: readonly string[],
  app: RootsDirectory,
): readonly string[] {
  const { path: base, file, scanner } = app;
  const labelled = app.labelled(found);
  const others = found.filter((name) => {
    const directory = path.join(base, name);
    if (`${directory}${path.sep}`.startsWith(path.join(output, "stacks", path.sep))) return false;
    const module = scanner.scan(directory);
    return file.roots !== undefined || labelled.has(name) || module.hasTerragruntFile || module.hasOwnState();
  });
  const isWanted = (name: string): boolean =>
    (file.roots?.some((pattern) => matchesPattern(name, pattern)) ?? true) &&
    !file.exclude.some((pattern) => isAtOrBelow(name, pattern));
  return [...others, ...[...stacks.keys()].filter(isWanted)].sort(compareStrings);
}
