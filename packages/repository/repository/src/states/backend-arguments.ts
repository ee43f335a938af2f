import { existsSync, readFileSync, rmSync } from "node:fs";
import path from "node:path";
import { type Diagnostic, fileProblem, parseShape, shape } from "@landform/diagnostics";
import { writeFileAtomically } from "@landform/installer";
import { declaredBackend, type Project, settingsWith } from "@landform/project";
import { rootError } from "../root.js";

// `init` records the backend's arguments, but not where each came from. To notice that one has been removed from the
// roots file, we record the names of those arguments in a second file.

function backendArgumentsFileOf({ dataDirectory }: Project): string {
  return argumentsRecordBeside(dataDirectory.backendState);
}

export function argumentsRecordBeside(backendRecord: string): string {
  return path.join(path.dirname(backendRecord), "backend-arguments.json");
}

/** The backend that `init` set up, or an error if the root's `backendConfig` has changed, gained or lost an argument since. */
export function backendOfRoot(project: Project, backendConfig: readonly string[]): ReturnType<typeof settingsWith> {
  return settingsWith(project, backendConfig, recordedNames(backendArgumentsFileOf(project)));
}

function recordedNames(file: string): readonly string[] {
  if (!existsSync(file)) return [];
  try {
    const isValid = shape.object({ version: shape.oneOf(1), names: shape.list(shape.text) });
    return parseShape(readFileSync(file, "utf8"), isValid)?.names ?? [];
  } catch {
    return [];
  }
}

/** Record the names of the arguments in `backendConfig`, after `init` has set up the backend with them. */
export async function recordBackendArguments(
  project: Project,
  backendConfig: readonly string[],
): Promise<readonly Diagnostic[]> {
  const file = backendArgumentsFileOf(project);
  const names =
    backendConfig.length === 0 ? undefined : (await declaredBackend(project, backendConfig)).value?.overridden;
  try {
    if (names === undefined) rmSync(file, { force: true });
    else await writeFileAtomically(file, JSON.stringify({ version: 1, names }));
    return [];
  } catch (error) {
    return [rootError("Error saving backend configuration", `${file} cannot be written: ${fileProblem(error, file)}.`)];
  }
}
