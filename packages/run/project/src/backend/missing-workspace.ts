// Opening a state creates its workspace. These checks keep a typo, or a deleted workspace, from becoming an empty state.

import { existsSync, rmSync } from "node:fs";
import path from "node:path";
import { defaultWorkspace } from "@landform/backends";
import { abridge, type Diagnostic, fileProblem, hasErrors, quoted } from "@landform/diagnostics";
import { commandOf, shellWord } from "@landform/dialect";
import { writeFileAtomically } from "@landform/installer";
import { ownBackend, type Project } from "../project.js";
import { backendBlock, hasRemoteWorkspaces } from "./backend-block.js";
import { openBackend } from "./open-backend.js";

/**
 * The check of `init`: as in Terraform, the selected workspace must exist in a remote backend that has others besides
 * the default one. A refusal holds for later commands too, until an `init` succeeds.
 */
export async function checkSelectedWorkspace(project: Project): Promise<readonly Diagnostic[]> {
  const isLocal = (backendBlock(project)?.type ?? "local") === "local";
  const others = isLocal || ownBackend(project) !== undefined ? undefined : await workspacesIfMissing(project);
  if (others === undefined || others.length <= 1) return forgetRefusedWorkspaces(project);
  const refusal = missingWorkspaceError(project, others);
  try {
    await writeFileAtomically(refusalFile(project), "");
    return [refusal];
  } catch (error) {
    return [refusal, unwritableRefusals(project, error)];
  }
}

/** Let later commands create any workspace again. */
export function forgetRefusedWorkspaces(project: Project): readonly Diagnostic[] {
  try {
    if (existsSync(refusalsDirectory(project))) rmSync(refusalsDirectory(project), { recursive: true, force: true });
    return [];
  } catch (error) {
    return [unwritableRefusals(project, error)];
  }
}

/** Whether an `init` has refused the selected workspace, and none has succeeded since. */
export function wasWorkspaceRefused(project: Project): boolean {
  return project.workspace !== defaultWorkspace && existsSync(refusalFile(project));
}

/** The error of that `init`, unless the workspace has been created since. */
export async function refusedWorkspaceErrors(project: Project): Promise<readonly Diagnostic[]> {
  const others = wasWorkspaceRefused(project) ? await workspacesIfMissing(project) : undefined;
  return others === undefined ? [] : [missingWorkspaceError(project, others)];
}

/**
 * `project`, but opening its state does not create its workspace. A server is left to create it: it would refuse the
 * read otherwise, and its new workspaces have no state that a reader could take for an empty one.
 */
export function withoutCreatingWorkspace(project: Project): Project {
  if (hasRemoteWorkspaces(project)) return project;
  return { ...project, backendAccess: { ...project.backendAccess, readOnly: true } };
}

/**
 * The backend's workspaces, if the selected one is not among them. Undefined too if they cannot be listed, which
 * opening the state reports.
 */
export async function workspacesIfMissing(project: Project): Promise<readonly string[] | undefined> {
  const { workspace } = project;
  if (workspace === defaultWorkspace || hasRemoteWorkspaces(project)) return undefined;
  const { value: backend } = await openBackend(project);
  if (!backend?.hasWorkspaces) return undefined;
  const { value: names, selectable = [], isDenied, diagnostics } = await backend.workspaces();
  const mayExist = isDenied || hasErrors(diagnostics) || names.includes(workspace) || selectable.includes(workspace);
  return mayExist ? undefined : names;
}

export function missingWorkspaceError(
  { workspace, env, dialect }: Project,
  others: readonly string[],
  nextStep = " Then run init again.",
): Diagnostic {
  const command = `${commandOf(dialect)} workspace`;
  const select = env.TF_WORKSPACE === workspace ? "Correct TF_WORKSPACE" : `Run "${command} select NAME"`;
  return {
    severity: "error",
    summary: `Currently selected workspace ${quoted(workspace)} does not exist`,
    detail: `The backend has these workspaces: ${abridge(others, 10).join(", ")}. ${select}, or create this one with "${command} new ${shellWord(workspace)}".${nextStep}`,
  };
}

function refusalsDirectory({ dataDirectory }: Project): string {
  return path.join(dataDirectory.path, "refused-workspaces.v1");
}

/** The file is empty: its name is the record. */
function refusalFile(project: Project): string {
  return path.join(refusalsDirectory(project), encodeURIComponent(project.workspace.toWellFormed()));
}

function unwritableRefusals(project: Project, error: unknown): Diagnostic {
  const detail = `${fileProblem(error, refusalsDirectory(project))}. Make ${project.dataDirectory.name} writable.`;
  return { severity: "error", summary: "Failed to record the check of the workspace", detail };
}
