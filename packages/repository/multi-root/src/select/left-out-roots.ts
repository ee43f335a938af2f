import type { Diagnostic } from "@landform/diagnostics";
import { abbreviatedNameList } from "@landform/repository/roots";
import type { RootsRun } from "../root.js";
import { dependentsOfRoots } from "./related-roots.js";
import type { SelectedRoots } from "./select-roots.js";

/** Notes that name the unselected dependents of `name`, which will not get its changed outputs. */
export async function staleDependentNotes(
  name: string,
  set: SelectedRoots,
  selected: ReadonlySet<string>,
): Promise<readonly string[]> {
  const users = await set.picture.dependentsOf(name);
  const unlinked = set.unlinked ?? (await set.findUnlinked());
  const ignoring = users.filter((each) => selected.has(each.name) && !each.waits).map((each) => each.name);
  const others = users.filter((each) => !selected.has(each.name)).map((each) => each.name);
  const unknown = unlinked.filter((each) => !others.includes(each));
  const doubt = `Its outputs change, and these roots may read them but are not selected, because it is not known which states they read: ${abbreviatedNameList(unknown)}. Initialize them, or name their dependencies in depends_on.`;
  return [
    ...(unknown.length > 0 ? [doubt] : []),
    ...noteWithNames("Its outputs change, but these dependents are not selected", others),
    ...noteWithNames(
      "Its outputs change, but these roots ignore that dependency, so plan them again afterwards",
      ignoring,
    ),
  ];
}

/**
 * A note that names the roots which depend on `destroyed`, directly or not, but are not destroyed with it.
 * A run that shows no notes gets a warning too.
 */
export async function survivingDependentNotes(
  destroyed: string,
  set: SelectedRoots,
  selected: ReadonlySet<string>,
  run: Pick<RootsRun, "report" | "showsNotes">,
): Promise<readonly string[]> {
  const reached = await dependentsOfRoots(set.picture, [destroyed], { withIgnoring: true });
  const left = reached.filter((each) => !selected.has(each));
  if (!run.showsNotes) run.report(undefined, leftDependentWarnings(destroyed, left));
  return noteWithNames("It is destroyed, but these dependents are not selected", left);
}

export function leftDependentWarnings(destroyed: string, dependents: readonly string[]): readonly Diagnostic[] {
  const details = noteWithNames(`${destroyed} is destroyed, but these dependents are not selected`, dependents);
  return details.map((detail) => ({ severity: "warning", summary: "Other roots depend on this one", detail }));
}

function noteWithNames(text: string, names: readonly string[]): readonly string[] {
  return names.length === 0 ? [] : [`${text}: ${names.toSorted().join(", ")}.`];
}
