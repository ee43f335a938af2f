import { landformSwitch } from "../landform-switch.js";
import type { Project } from "../project.js";
import type { PlanningOptions } from "../request-options.js";

/**
 * Whether a plan leaves to further rounds what it cannot know. The option decides, or else `landform.hcl`. A Stack
 * needs neither. A run that only refreshes has one round, because it makes nothing known.
 */
export async function usesRounds(project: Project, { rounds, mode, invoke }: PlanningOptions): Promise<boolean> {
  if (mode === "refresh-only" || invoke !== undefined) return false;
  if (project.root.module.stackComponents !== undefined) return rounds ?? true;
  return rounds ?? (await landformSwitch(project, "rounds")) ?? false;
}
