import path from "node:path";
import { addToGroup, groupBy } from "@landform/diagnostics";
import { ancestorsOf, isWithin } from "@landform/system";

export interface Candidates {
  readonly top: string;
  /** The directories with configuration files. */
  readonly modules: ReadonlySet<string>;
  readonly isRoot: (module: string) => boolean;
  readonly variablesOf: (module: string) => ReadonlyMap<string, unknown>;
}

/**
 * A variable file belongs to the nearest roots that declare at least half of the variables that it sets.
 *
 * The nearest is the module that has the file in or below its directory. Without one, they are the roots whose directory
 * is named in the file's path, as `live/prod` is in `vars/prod.tfvars`, or else all, below the closest directory that
 * has one that fits. The result gives the roots for a file that sets `names`.
 */
export function variableFileRule({ top, modules, isRoot, variablesOf }: Candidates) {
  const below = new Map<string, string[]>();
  for (const module of modules) for (const above of ancestorsOf(module)) addToGroup(below, above, module);
  const indexes = new Map<string, RootIndex>();
  const indexAt = (directory: string): RootIndex => {
    const index = indexes.get(directory) ?? indexRoots((below.get(directory) ?? []).filter(isRoot), variablesOf);
    indexes.set(directory, index);
    return index;
  };
  return (file: string, names: readonly string[]): readonly string[] => {
    const fits = (root: string): boolean =>
      2 * names.filter((name) => variablesOf(root).has(name)).length >= names.length;
    const above = names.length === 0 ? [] : ancestorsOf(path.dirname(file)).filter((each) => isWithin(each, top));
    const owner = above.find((each) => modules.has(each));
    if (owner !== undefined) return [owner].filter(fits);
    for (const directory of above) {
      if (!below.has(directory)) continue;
      const { byName, byVariable } = indexAt(directory);
      const steps = path.relative(directory, file.replace(/(?:\.auto)?\.tfvars(?:\.json)?$/, "")).split(path.sep);
      const named = [...new Set(steps)].flatMap((step) => byName.get(step) ?? []);
      const candidates = named.length > 0 ? named : [...new Set(names.flatMap((name) => byVariable.get(name) ?? []))];
      const roots = candidates.filter(fits);
      if (roots.length > 0 || named.length > 0) return roots;
    }
    return [];
  };
}

interface RootIndex {
  /** By the name of the directory. */
  readonly byName: ReadonlyMap<string, readonly string[]>;
  readonly byVariable: ReadonlyMap<string, readonly string[]>;
}

function indexRoots(roots: readonly string[], variablesOf: Candidates["variablesOf"]): RootIndex {
  const byVariable = new Map<string, string[]>();
  for (const root of roots) for (const name of variablesOf(root).keys()) addToGroup(byVariable, name, root);
  return { byName: groupBy(roots, (root) => path.basename(root)), byVariable };
}
