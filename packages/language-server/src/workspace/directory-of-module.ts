import { isConfigurationFile } from "@landform/analysis";
import type { ConfigFiles } from "@landform/config";
import { parentsOf } from "./editor-files.js";

/** Variable files and tests are beside their module, or a little below it, as in `tests` or `envs/prod`. */
export async function directoryOfModule(directory: string, files: ConfigFiles): Promise<string | undefined> {
  for (const each of [directory, ...parentsOf(directory).slice(0, 2)])
    if ((await files.list(each))?.some(isConfigurationFile)) return each;
  return undefined;
}
