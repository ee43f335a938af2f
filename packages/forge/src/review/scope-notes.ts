import { markdownCode as code } from "@landform/plan-view/review";
import { lookupNotes } from "../report/lookup-notes.js";
import { firstNames, notPlanned } from "../report/not-planned.js";
import type { AffectedPlan } from "./plan-affected.js";

/** Paragraphs that name what a job's plan leaves out. */
export function scopeNotes({ unread, otherFiles, excluded, others, lookingUp }: AffectedPlan): readonly string[] {
  return [
    ...notPlanned("no root reads them", unread),
    // If every root is planned, so is the effect of every file.
    ...(others > 0 ? otherFilesNote(otherFiles) : []),
    ...excludedNote(excluded),
    ...lookupNotes(
      lookingUp,
      `To plan and apply such a root after the one that it looks up, give it ${code("depends_on")} in ${code("landform.roots.hcl")}.`,
    ),
  ];
}

export function excludedNote(units: readonly string[]): readonly string[] {
  return notPlanned(`an ${code("exclude")} block leaves them out`, units);
}

function otherFilesNote(files: readonly string[]): readonly string[] {
  if (files.length === 0) return [];
  // Only the first are named, and a pipeline is least likely to read documentation.
  const ordered = files.toSorted((a, b) => Number(a.endsWith(".md")) - Number(b.endsWith(".md")));
  return [
    `**No root is known to read these changed files:** ${firstNames(ordered)}. If the pipeline gives one to a root, such as in a variable, that root is not planned or applied for it.`,
  ];
}
