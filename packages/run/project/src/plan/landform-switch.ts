import path from "node:path";
import { decodeLandformFile, landformFileName } from "@landform/config";
import { attempt, directoriesUpwards, readIfPresent } from "../dialect-choice/evidence-files.js";
import type { Project } from "../project.js";

/** A setting of the nearest `landform.hcl` that has it, in the root module or above. */
export function landformSwitch(
  { directory, env }: Project,
  name: "conditionalReplacements" | "rounds",
): boolean | undefined {
  for (const each of directoriesUpwards(directory, env)) {
    const bytes = attempt(() => readIfPresent(path.join(each, landformFileName)));
    const setting = bytes && decodeLandformFile(bytes, landformFileName).value[name];
    if (setting !== undefined) return setting;
  }
  return undefined;
}
