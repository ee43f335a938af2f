import path from "node:path";
import { cleanPath } from "@landform/addrs";
import { decodeLandformFile, type LandformFile, landformFileName } from "@landform/config";
import { attempt, directoriesUpwards, readIfPresent } from "./evidence-files.js";
import type { Project } from "./project.js";

type SettingName =
  "conditionalReplacements" | "exact" | "readParallelism" | "recovery" | "rounds" | "separateModuleFolders";

/** A setting of the nearest `landform.hcl` that has it, in the root module or above. */
export async function landformSwitch<Name extends SettingName>(
  { directory, lockDirectory = directory, env, files }: Project,
  name: Name,
): Promise<LandformFile[Name] | undefined> {
  const settingIn = (bytes: Uint8Array | undefined) => bytes && decodeLandformFile(bytes, landformFileName).value[name];
  // The root module's own files may be in memory, or in a saved plan. That of another tool never has this file.
  const own = await files.read(cleanPath(`${directory}/${landformFileName}`));
  let setting = settingIn(own);
  // A Terragrunt unit runs in a copy, which may be outside the repository. Its lock directory is its real one.
  const isRead = own !== undefined && lockDirectory === directory;
  for (const parent of directoriesUpwards(lockDirectory, env).slice(isRead ? 1 : 0))
    setting ??= settingIn(attempt(() => readIfPresent(path.join(parent, landformFileName))));
  return setting;
}
