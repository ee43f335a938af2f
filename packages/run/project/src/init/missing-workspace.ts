import { defaultWorkspace } from "@landform/backends";
import type { Diagnostic } from "@landform/diagnostics";
import { commandOf } from "@landform/dialect";
import { backendBlock, hasRemoteWorkspaces } from "../backend/backend-block.js";
import { openBackend } from "../backend/open-backend.js";
import type { Project } from "../project.js";

/**
 * An error if `TF_WORKSPACE` names a workspace that the backend lacks, because reading its state would create it. As in
 * the reference tools, a backend with only the default workspace accepts any name.
 */
export async function missingWorkspaceErrors(project: Project): Promise<readonly Diagnostic[]> {
  const { workspace, env, dialect } = project;
  const isLocal = (backendBlock(project)?.type ?? "local") === "local";
  if (env.TF_WORKSPACE !== workspace || workspace === defaultWorkspace || isLocal || hasRemoteWorkspaces(project))
    return [];
  // Opening the state reports a backend that cannot be used.
  const { value: backend } = await openBackend(project);
  const names = backend?.hasWorkspaces ? (await backend.workspaces()).value : [];
  if (names.length <= 1 || names.includes(workspace)) return [];
  const detail = `TF_WORKSPACE selects it. Unset the variable, or create the workspace with "${commandOf(dialect)} workspace new ${workspace}" and run init again.`;
  return [{ severity: "error", summary: `Currently selected workspace "${workspace}" does not exist`, detail }];
}
