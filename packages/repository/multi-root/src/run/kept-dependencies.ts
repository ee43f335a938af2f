import { shape } from "@landform/diagnostics";
import { readPlanRecord } from "@landform/project";
import type { RootSet, RootsRun } from "../root.js";
import { type RootSelection, selectRoots } from "../select/select-roots.js";
import { type OwnPlanFiles, planFileOf, resolveRootName } from "./own-plan-files.js";

/**
 * The added roots that have no separate plan: the declared roots beside a stage, and the dependencies that a destroy keeps.
 * The destroy's other plans name those.
 * Problems are left to the command that selects the roots and opens their plans.
 */
export async function keptDependencies(
  set: RootSet,
  selection: RootSelection,
  files: OwnPlanFiles,
  run: RootsRun,
): Promise<readonly string[]> {
  const addsRoots = selection.withDependencies || selection.withDependents;
  const linked = addsRoots && (await selectRoots(set, selection, { ...run, report() {} }, "graph"));
  if (!linked) return [];
  const { selected, addedDependencies, addedToStages, roots } = linked;
  const kept = new Set<string>();
  for (const name of selected.filter((each) => !addedDependencies.includes(each))) {
    const root = roots.get(name);
    const file = root && planFileOf(set.roots.get(name) ?? root, files);
    const saved = file && (await readPlanRecord(file, root.options)).value?.keptRoots;
    if (shape.list(shape.text)(saved)) for (const each of saved) kept.add(resolveRootName(name, each, set.directory));
  }
  return [...addedToStages, ...addedDependencies.filter((name) => kept.has(name))];
}
