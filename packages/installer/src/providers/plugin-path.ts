import { readFile, rm } from "node:fs/promises";
import { type Diagnostic, fileProblem } from "@landform/diagnostics";
import type { DataDirectory } from "../data-directory.js";
import { writeFileAtomically } from "../write-file.js";

/** Record the directories of `init -plugin-dir`, as other tools do; a single empty one takes the record away. */
export async function writePluginPath(
  { pluginPath }: DataDirectory,
  directories: readonly string[],
): Promise<readonly Diagnostic[]> {
  try {
    if (directories.length === 1 && directories[0] === "") await rm(pluginPath, { force: true });
    else await writeFileAtomically(pluginPath, JSON.stringify(directories, undefined, 2));
    return [];
  } catch (error) {
    return [
      {
        severity: "error",
        summary: `Error saving -plugin-dir to workspace directory: ${fileProblem(error)}`,
        detail: "",
      },
    ];
  }
}

/** The recorded directories; none if the record is missing or unreadable. */
export async function readPluginPath({ pluginPath }: DataDirectory): Promise<readonly string[]> {
  try {
    const recorded: unknown = JSON.parse(await readFile(pluginPath, "utf8"));
    return Array.isArray(recorded) ? recorded.filter((entry) => typeof entry === "string") : [];
  } catch {
    return [];
  }
}
