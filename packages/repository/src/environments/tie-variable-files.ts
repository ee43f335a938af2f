import path from "node:path";
import { addToGroup } from "@landform/diagnostics";
import { ancestorsOf } from "@landform/system";

export interface Candidates {
  /** The directories with configuration files. */
  readonly modules: ReadonlySet<string>;
  readonly isRoot: (module: string) => boolean;
  readonly variablesOf: (module: string) => ReadonlyMap<string, unknown>;
}

/**
 * The rule that ties a variable file to roots: it belongs to the nearest roots, if they declare at least half of the
 * variables that it sets. The nearest are found by walking up from the file to the first directory that is a module or
 * has roots below it. The result gives the roots for a file that sets `names`.
 */
export function variableFileRule({ modules, isRoot, variablesOf }: Candidates) {
  const below = new Map<string, string[]>();
  for (const module of modules) for (const above of ancestorsOf(module)) addToGroup(below, above, module);
  /** For each directory, the nearest roots by the variables that they declare. */
  const indexes = new Map<string, ReadonlyMap<string, readonly string[]> | undefined>();
  const indexAt = (directory: string) => {
    if (indexes.has(directory)) return indexes.get(directory);
    const roots = modules.has(directory) ? [directory] : (below.get(directory) ?? []).filter(isRoot);
    const index = new Map<string, string[]>();
    for (const root of roots) for (const name of variablesOf(root).keys()) addToGroup(index, name, root);
    indexes.set(directory, roots.length > 0 ? index : undefined);
    return indexes.get(directory);
  };
  return (file: string, names: readonly string[]): readonly string[] => {
    const nearest = ancestorsOf(path.dirname(file)).find(indexAt);
    const index = nearest === undefined ? undefined : indexAt(nearest);
    const counts = new Map<string, number>();
    for (const root of names.flatMap((name) => index?.get(name) ?? [])) counts.set(root, (counts.get(root) ?? 0) + 1);
    return [...counts].flatMap(([root, count]) => (2 * count >= names.length ? root : []));
  };
}
