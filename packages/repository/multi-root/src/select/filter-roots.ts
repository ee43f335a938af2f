import path from "node:path";
import { pathOf } from "@landform/repository/roots";
import { applyFilters, type Filter, type Filterable } from "@landform/terragrunt";
import type { ChangedRoots } from "../changes/changed-roots.js";
import type { RootSet } from "../root.js";
import { declaredDependencies } from "../root.js";

/**
 * The existing and removed roots that `filters` select. A Git range in a filter stands for `changed`; without one, they
 * select among `changed`. Only declared dependencies are followed, so no root is loaded.
 */
export function filterRoots<Changed extends ChangedRoots>(
  set: RootSet,
  filters: readonly Filter[],
  changed: Changed,
): Changed {
  if (filters.length === 0) return changed;
  const changedNames = new Set(changed.names);
  const present = [...set.roots.values()].map(
    (root): Filterable => ({
      name: root.name,
      path: pathOf(root),
      type: "unit",
      dependencies: declaredDependencies(root),
      source: root.unit?.described?.source.text,
      hasChanged: changedNames.has(root.name),
      ...(root.unit && { reading: root.unit.reading }),
    }),
  );
  const gone = changed.removed
    .filter((name) => !set.roots.has(name))
    .map((name): Filterable => ({ name, path: name, type: "unit", hasChanged: true }));
  const selected = applyFilters(filters, [...present, ...gone], path.resolve(set.directory));
  const names = new Set(selected.map(({ name }) => name));
  return {
    ...changed,
    names: (hasGitRange(filters) ? [...set.roots.keys()] : changed.names).filter((name) => names.has(name)),
    removed: changed.removed.filter((name) => names.has(name)),
  };
}

export function hasGitRange(filters: readonly Filter[]): boolean {
  return filters.some((terms) => terms.some(({ target }) => target.kind === "changes"));
}
