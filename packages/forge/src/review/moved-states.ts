import { existsSync } from "node:fs";
import { markdownCode as code } from "@landform/plan-view/review";
import { declaredLocations, isSameLocation, type RootSet } from "@landform/stacks";
import { firstNames } from "../report/not-planned.js";
import type { CiJob } from "./ci-job.js";

/**
 * Paragraphs about the named roots to which the commit `base` gives another state. Their plans do not show the objects
 * that stay behind. The base is read in place, because a location can depend on the checkout's path and untracked files.
 */
export async function movedStateNotes(
  job: CiJob,
  set: RootSet,
  names: readonly string[],
  base: string,
): Promise<readonly string[]> {
  if (names.length === 0 || job.run.signal.aborted) return [];
  const now = await declaredLocations(set, names, job.run);
  const before = await job.checkout.whileAt(base, async () => {
    const found = await declaredLocations((await job.openRoots(job.env)).value, names, job.run);
    // A local state that has never been written holds nothing.
    return [...found].filter(([, location]) => location?.file === undefined || existsSync(location.file));
  });
  const [moved, unclear]: [string[], string[]] = [[], []];
  for (const [name, earlier] of before) {
    const later = now.get(name);
    if (earlier && later && !isSameLocation(earlier, later)) moved.push(name);
    else if ((earlier === undefined) !== (later === undefined)) unclear.push(name);
  }
  const notes: string[] = [];
  if (moved.length > 0)
    notes.push(
      `**Another state than on the base branch:** ${firstNames(moved)}. The plan starts from the new state. The objects of the old one are neither moved nor destroyed, and may be created a second time. To keep them, run ${code("landform init -migrate-state")} before the merge, and plan again.`,
    );
  if (unclear.length > 0)
    notes.push(
      `**Perhaps another state than on the base branch:** ${firstNames(unclear)}. The files of only one side say where it is.`,
    );
  return notes;
}
