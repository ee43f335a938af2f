import type { ModuleNode } from "@landform/config";
import { type MarkedProject, marksOf, type SavedMarks, type StateMarks } from "../other-states.js";

/** The marks of a project, which gets them now if it has none. `stored` is the state that it has read. */
export async function keepMarks(project: MarkedProject, stored: SavedMarks): Promise<StateMarks> {
  const { MarksKeeper } = await import("./marks-keeper.js");
  const existing = marksOf(project);
  if (existing !== undefined) return existing;
  const marks = new MarksKeeper();
  marks.onRead(stored);
  if (project.ownMarks !== undefined) project.ownMarks.current = marks;
  return marks;
}

/** Tell a project about the state that it has opened. Without a record, this loads no code. */
export async function readMarksInto(project: MarkedProject, stored: SavedMarks): Promise<void> {
  const marks = marksOf(project);
  if (marks !== undefined) marks.onRead(stored);
  else if (stored.marks !== undefined) await keepMarks(project, stored);
}

/** Whether a plan may find a secret instance key, which only the marks of its project can hide. */
export function usesForEach({ module, children }: ModuleNode): boolean {
  const blocks = [
    ...module.managedResources.values(),
    ...module.dataResources.values(),
    ...module.moduleCalls.values(),
  ];
  return blocks.some(({ forEach }) => forEach !== undefined) || [...children.values()].some(usesForEach);
}
