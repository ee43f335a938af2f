import { hasErrors } from "@landform/diagnostics";
import { openBackend, type Project, StateSession } from "@landform/project";

/** Stands for all workspaces of a backend that refuses to list them. */
export const unlistedWorkspaces = "(cannot be listed)";

/** The other workspaces of a project's backend. Every backend lists `default`, so it counts only if its state has objects. */
export async function otherWorkspaces(project: Project): Promise<readonly string[]> {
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
