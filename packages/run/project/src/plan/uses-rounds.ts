import path from "node:path";
import { decodeLandformFile, landformFileName } from "@landform/config";
import { attempt, directoriesUpwards, readIfPresent } from "../dialect-choice/evidence-files.js";
import type { Project } from "../project.js";
import type { PlanningOptions } from "../request-options.js";

/**
 * Whether a plan leaves to further rounds what it cannot know. The option decides, or else the nearest `landform.hcl`
 * that sets `rounds`. A run that only refreshes has one round, because it makes nothing known.
 */
export function usesRounds({ directory, env }: Project, { rounds, mode, invoke }: PlanningOptions): boolean {
  if (mode === "refresh-only" || invoke !== undefined) return false;
  if (rounds !== undefined) return rounds;
  for (const each of directoriesUpwards(directory, env)) {
    const bytes = attempt(() => readIfPresent(path.join(each, landformFileName)));
    const setting = bytes && decodeLandformFile(bytes, landformFileName).value.rounds;
    if (setting !== undefined) return setting;
  }
  return false;
}
