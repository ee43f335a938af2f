import { type Diagnostic, escapeLine } from "@landform/diagnostics";
import type { Project, VariableOption } from "@landform/project";
import { isBelowRootsFile } from "@landform/system";
import type { CommandContext } from "./command.js";
import { projectOptions } from "./project-options.js";

/** In a directory that has environments, a sentence that names the environment which owns the project's state. */
export async function stateOwner(context: CommandContext, project: Project): Promise<string | undefined> {
  if (context.unitDirectory !== undefined || !isBelowRootsFile(project.directory)) return undefined;
  const { ownerOfState } = await context.loadMultiRootChecks();
  const owner = await ownerOfState(project, await projectOptions(context));
  return owner && escapeLine(owner.text);
}

/** Print that sentence before a command writes the state. It goes to standard error, which programs do not parse. */
export async function showStateOwner(context: CommandContext, project: Project): Promise<void> {
  const text = context.hasUndeclaredState ? undefined : await stateOwner(context, project);
  if (text !== undefined) context.terminal.err(`${text}\n`);
}

/** Errors if the project has the state of a declared environment, and `variables` name the file of another. */
export async function foreignVariableFiles(
  context: CommandContext,
  project: Project,
  variables: readonly VariableOption[],
): Promise<readonly Diagnostic[]> {
  const namesFile = variables.some(({ kind }) => kind === "file");
  if (!namesFile || context.unitDirectory !== undefined || !isBelowRootsFile(project.directory)) return [];
  const { variableFileErrors } = await context.loadMultiRootChecks();
  return variableFileErrors(project, variables, await projectOptions(context));
}
