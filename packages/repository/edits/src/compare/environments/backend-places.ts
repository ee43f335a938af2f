// Where a root's states are with certain `-backend-config` options, and whether there are any.

import { missingArguments, stateLocation } from "@landform/multi-root";
import { declaredBackend, type Project, withBackend } from "@landform/project";
import { inspectState } from "../run/stored-state.js";
import { usedWorkspaces } from "./list-workspaces.js";

/** Equal for two lists of options that lead to the same states. Undefined if the arguments are not complete. */
export async function placeOf(
  project: Project,
  backendConfig: readonly string[],
  workspace = "default",
): Promise<string | undefined> {
  const { value: backend } = await declaredBackend(project, backendConfig);
  if (!backend?.isComplete) return undefined;
  const address = { ...project, workspace, type: backend.type.name, config: backend.config };
  return missingArguments(address).length === 0 ? JSON.stringify(stateLocation(address)) : undefined;
}

/** Like `placeOf`, but it also differs if only the further workspaces are elsewhere, as with `workspace_key_prefix`. */
export async function placeOfAllWorkspaces(
  project: Project,
  backendConfig: readonly string[],
): Promise<string | undefined> {
  const place = await placeOf(project, backendConfig);
  return place && `${place} ${await placeOf(project, backendConfig, "other")}`;
}

/** `none` needs evidence: the backend has listed its workspaces, and each was read. After a denial the answer is `unknown`. */
export async function findStates(
  project: Project,
  backendConfig: readonly string[],
): Promise<"some" | "none" | "unknown"> {
  const { value: backend } = await declaredBackend(project, backendConfig);
  if (backend === undefined || (await placeOf(project, backendConfig)) === undefined) return "unknown";
  // Any dialect can tell whether a state exists, so the state need not confirm this one.
  const { unconfirmed: _, ...dialect } = project.dialect;
  const opened = withBackend({ ...project, dialect, workspace: "default" }, { ...backend, kind: "resolved" });
  const listed = await usedWorkspaces(opened);
  let isCertain = listed !== undefined;
  for (const workspace of new Set(["default", ...(listed ?? [])])) {
    const state = await inspectState({ ...opened, workspace });
    if (state.kind === "obstacle") isCertain = false;
    else if (!state.isMissing) return "some";
  }
  return isCertain ? "none" : "unknown";
}
