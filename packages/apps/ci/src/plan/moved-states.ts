import { existsSync } from "node:fs";
import { commandFor } from "@landform/dialect";
import { declaredLocations, hasChanges, isSameLocation, isUnplanned, type RootPlan } from "@landform/multi-root";
import { markdownCode as code } from "@landform/plan-view/review";
import type { CiJob } from "../job/ci-job.js";
import { formatNameList } from "../report/not-planned.js";
import type { AffectedPlan } from "../roots/plan-affected.js";

/**
 * Warning paragraphs for roots whose state location differs from that at commit `base`, since their plans omit the
 * objects in the old state. It reads `base` in this directory, because locations can depend on paths and untracked
 * files.
 */
export async function movedStateNotes(
  job: CiJob,
  { set, first }: AffectedPlan,
  base: string,
): Promise<readonly string[]> {
  const roots = first.roots.filter((root) => !root.former && (!isUnplanned(root) || root.content !== undefined));
  const names = roots.map(({ name }) => name);
  if (names.length === 0 || job.run.signal.aborted) return [];
  const now = await declaredLocations(set, names, job.run);
  const before = await job.checkout.whileFilesAt(base, async () =>
    declaredLocations((await job.openRoots(job.env)).value, names, job.run),
  );
  // Opening the base commit overwrote the units that stack files generate, so generate them again.
  await set.stacks?.regenerate();
  const moved: string[] = [];
  const empty: string[] = [];
  for (const root of roots.filter(({ name }) => before.has(name))) {
    const earlier = before.get(root.name)?.location;
    const later = now.get(root.name)?.location;
    // Ignore an old local state whose file does not exist, because it has no objects to lose.
    const isWritten = earlier?.file === undefined || existsSync(earlier.file);
    if (earlier && later && isWritten && !isSameLocation(earlier, later)) moved.push(root.name);
    else if (hasChangesFromEmptyState(root) && !before.get(root.name)?.isEmpty) empty.push(root.name);
  }
  const note = (start: string, list: readonly string[], end: string) =>
    list.length === 0 ? [] : `**${start}:** ${formatNameList(list)}. ${end} ${consequenceFor(list)}`;
  return [
    note("Another state than on the base branch", moved, "The plan starts from the new state."),
    note(
      "Planned from an empty state, although the base branch has the root",
      empty,
      "If it has been applied before, this job uses another state.",
    ),
  ].flat();
}

function consequenceFor([root, ...others]: readonly string[]): string {
  const command = code(`${commandFor({ root })} init -migrate-state`);
  const rest = others.length > 0 ? " and the same for the others" : "";
  return `The objects in the old state are neither moved nor destroyed, and may be created a second time. To keep them, run ${command}${rest} before the merge, and plan again.`;
}

/** Whether the plan has changes and starts from an empty state, which suggests that the state has moved. */
function hasChangesFromEmptyState(root: RootPlan): boolean {
  const state = (root.content ?? root.shown)?.plan.previousRunState;
  return state?.resources.size === 0 && state.outputs.size === 0 && hasChanges(root);
}
