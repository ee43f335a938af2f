import { existsSync } from "node:fs";
import { hasErrors } from "@landform/diagnostics";
import { markdownCode as code } from "@landform/plan-view/review";
import { declaredLocations, hasChanges, isSameLocation, isUnplanned, type RootPlan } from "@landform/stacks";
import { firstNames } from "../report/not-planned.js";
import type { CiJob } from "./ci-job.js";
import type { AffectedPlan } from "./plan-affected.js";

const consequence = `The objects of the old one are neither moved nor destroyed, and may be created a second time. To keep them, run ${code("landform init -migrate-state")} before the merge, and plan again.`;

/**
 * Paragraphs about the planned roots to which the commit `base` gives another state, or may. Their plans do not show the objects
 * that stay behind. The base is read in place, because a location can depend on the checkout's path and untracked files.
 */
export async function movedStateNotes(
  job: CiJob,
  { set, first, hasNewInputs }: AffectedPlan,
  base: string,
): Promise<readonly string[]> {
  const roots = first.roots.filter((root) => !isUnplanned(root) || root.content !== undefined);
  const names = roots.map(({ name }) => name);
  if (names.length === 0 || job.run.signal.aborted) return [];
  const now = await declaredLocations(set, names, job.run);
  const { before, isRead } = await job.checkout.whileAt(base, async () => {
    const { value, diagnostics } = await job.openRoots(job.env);
    return { before: await declaredLocations(value, names, job.run), isRead: !hasErrors(diagnostics) };
  });
  const [moved, empty, unclear]: [string[], string[], string[]] = [[], [], []];
  for (const root of roots) {
    const { name } = root;
    const [earlier, later] = [before.get(name), now.get(name)];
    if (isRead && !before.has(name)) continue;
    // A local state that has never been written holds nothing.
    const isWritten = earlier?.file === undefined || existsSync(earlier.file);
    if (earlier && later && isWritten && !isSameLocation(earlier, later)) moved.push(name);
    else if (before.has(name) && startsEmpty(root)) empty.push(name);
    else if (isWritten && (earlier === undefined || later === undefined)) unclear.push(name);
  }
  const submodules = await job.checkout.changedSubmodules(base);
  const unseen = [
    ...(hasNewInputs ? ["the pipeline's settings"] : []),
    ...(submodules.length > 0 ? [`the submodules ${firstNames(submodules)}`] : []),
  ];
  const note = (start: string, list: readonly string[], end: string) =>
    list.length === 0 ? [] : `**${start}:** ${firstNames(list)}. ${end}`;
  return [
    note("Another state than on the base branch", moved, `The plan starts from the new state. ${consequence}`),
    note(
      "Planned from an empty state, although the base branch has the root",
      empty,
      `If it has been applied before, this job uses another state. ${consequence}`,
    ),
    note(
      "Perhaps another state than on the base branch",
      unclear,
      isRead ? "The files of one side or both do not say where it is." : "The base branch's roots cannot be read.",
    ),
    unseen.length === 0
      ? []
      : `This may change ${unseen.join(" and ")}. Whether that gives a root another existing state is not checked.`,
  ].flat();
}

/** The one sign of a state that has moved, whatever has moved it. */
function startsEmpty(root: RootPlan): boolean {
  const state = (root.content ?? root.shown)?.plan.previousRunState;
  return state?.resources.size === 0 && state.outputs.size === 0 && hasChanges(root);
}
