import path from "node:path";
import { type Environment, readSourceFiles, type SourceFile } from "@landform/analysis";
import { withSlashes } from "@landform/system";
import type { Workspace } from "./workspace.js";

/** An environment, and the variable files from the editor's settings that are read after its own. */
export interface WithChosenFiles {
  readonly environment: Environment;
  readonly chosen: readonly SourceFile[];
}

/** A root skips the chosen files that it lacks. Those that it has take the place of a file that was only inferred. */
export async function withChosenFiles(
  environment: Environment,
  { settings, files }: Workspace,
): Promise<WithChosenFiles> {
  const paths = settings.variableFiles.map((name) => withSlashes(path.resolve(environment.directory, name)));
  const chosen = await readSourceFiles(paths, files);
  const isReplaced = chosen.length > 0 && environment.definedBy === "variableFile";
  return { environment: isReplaced ? withoutInferredFile(environment) : environment, chosen };
}

/** An inferred file is the last of its environment's files, and stands in parentheses in its name. */
function withoutInferredFile(environment: Environment): Environment {
  const inferred = environment.variableFiles.at(-1)?.path;
  const values = [...environment.values].map(
    ([name, given]) => [name, given.filter(({ range }) => range?.filename !== inferred)] as const,
  );
  return {
    ...environment,
    name: environment.name.replace(/ \([^()]*\)$/, ""),
    definedBy: "default",
    variableFiles: environment.variableFiles.slice(0, -1),
    values: new Map(values),
  };
}
