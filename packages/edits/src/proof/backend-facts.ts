import type { Value } from "@landform/cty";
import { hasErrors } from "@landform/diagnostics";
import { declaredBackend, openBackend, type Project, StateSession, settingsInUse } from "@landform/project";
import type { BackendFacts } from "@landform/repository";
import { stateLocation } from "@landform/stacks";

/** Stands for all workspaces of a backend that refuses to list them. */
export const unlistedWorkspaces = "(cannot be listed)";

export async function backendFacts(project: Project): Promise<BackendFacts> {
  return { otherWorkspaces: await otherWorkspaces(project), isChosenAtInit: await isChosenAtInit(project) };
}

async function isChosenAtInit(project: Project): Promise<boolean> {
  const declared = (await declaredBackend(project, [])).value;
  const used = (await settingsInUse(project)).value;
  if (declared === undefined || used?.type.name !== declared.type.name) return false;
  const locationWith = (config: Value) => stateLocation({ ...project, type: used.type.name, config })?.key;
  return locationWith(declared.config) !== locationWith(used.config);
}

/** Every backend lists `default`, so it counts only if its state has objects. */
async function otherWorkspaces(project: Project): Promise<readonly string[]> {
  const { value: backend, diagnostics } = await openBackend(project);
  if (hasErrors(diagnostics)) return [unlistedWorkspaces];
  if (backend?.hasWorkspaces !== true) return [];
  const listed = await backend.workspaces();
  if (hasErrors(listed.diagnostics)) return [unlistedWorkspaces];
  const others = listed.value.filter((name) => name !== project.workspace);
  if (!others.includes("default")) return others;
  const { value: session } = await StateSession.open({ ...project, workspace: "default" }, {});
  const isUsed = session === undefined || session.manager.state.resources.size > 0;
  await session?.close();
  return others.filter((name) => isUsed || name !== "default");
}
