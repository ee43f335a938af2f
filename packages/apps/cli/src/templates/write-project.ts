import { mkdir, readdir } from "node:fs/promises";
import path from "node:path";
import { codeOf, type Diagnostic, fileProblem, quoted } from "@landform/diagnostics";
import { writeInPlace } from "@landform/system";

/**
 * Write `files` into `directory`, which must be absent, empty or a new Git repository: other files could join the
 * configuration, and a state would lose its objects in the first apply.
 */
export async function writeProject(
  directory: string,
  files: Readonly<Record<string, string>>,
): Promise<Diagnostic | undefined> {
  try {
    const other = (await namesIn(path.normalize(directory))).find((name) => name !== ".git");
    if (other !== undefined) {
      const detail = `${quoted(directory)} already has files, such as ${quoted(other)}, so nothing was written. Name a new or empty directory.`;
      return { severity: "error", summary: "Directory is not empty", detail };
    }
    for (const [name, text] of Object.entries(files)) {
      const file = path.join(directory, name);
      await mkdir(path.dirname(file), { recursive: true });
      await writeInPlace(file, text, { mustBeNew: true });
    }
    return undefined;
  } catch (error) {
    const detail = `${fileProblem(error, directory)}. Name a new or empty directory that you can write.`;
    return { severity: "error", summary: "Failed to write the project", detail };
  }
}

async function namesIn(directory: string): Promise<readonly string[]> {
  try {
    return await readdir(directory);
  } catch (error) {
    if (codeOf(error) === "ENOENT") return [];
    throw error;
  }
}
