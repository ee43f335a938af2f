import { abridge } from "@landform/diagnostics";
import { html } from "hono/html";
import { may } from "../security/access.js";
import type { WorkerScope } from "../store/pools.js";
import { listProjects } from "../store/projects.js";
import { findWorkspaces } from "../store/workspaces.js";
import { checkBox, field, hidden, switchField, textArea } from "./api-forms.js";
import type { Html } from "./layout.js";
import type { OrganizationPageRequest } from "./organization-frame.js";
import { shown } from "./shown-values.js";

/** The fields of a form that says which workspaces may use some workers. */
export async function scopeFields(request: OrganizationPageRequest, scope: WorkerScope): Promise<Html> {
  return html`${hidden("organization", request.organization)}${await projectsField(request, scope.allowedProjects)}
    ${await workspacesField(request, "Allowed workspaces", "allowed-workspaces", scope.allowedWorkspaces)}
    ${switchField("Allow all workspaces of the organization", "organization-scoped", scope.allowsAll)}
    ${await workspacesField(request, "Excluded workspaces", "excluded-workspaces", scope.excludedWorkspaces)}`;
}

/** Name the projects and workspaces of a scope. Those that the visitor may not see are only counted. */
export async function describeScope(
  { database, organization, token }: OrganizationPageRequest,
  scope: WorkerScope,
): Promise<string> {
  const workspaceNames = async (ids: readonly string[]) =>
    (await findWorkspaces(database, ids)).map((workspace) => may(token, "see", { workspace }) && workspace.name);
  const projectNames = (await listProjects(database, organization))
    .filter(({ id }) => scope.allowedProjects.includes(id))
    .map((project) => may(token, "read-project", { project }) && project.name);
  const allowed = scope.allowsAll
    ? ["All workspaces"]
    : [...nameList("Projects", projectNames), ...nameList("Workspaces", await workspaceNames(scope.allowedWorkspaces))];
  if (allowed.length === 0) return "No workspace";
  return [...allowed, ...nameList("Excluded", await workspaceNames(scope.excludedWorkspaces))].join(" · ");
}

/** `false` stands for a hidden name. */
function nameList(label: string, names: readonly (string | false)[]): readonly string[] {
  const visible = names.filter((name) => name !== false).sort();
  const others = names.length > visible.length ? [`${names.length - visible.length} hidden`] : [];
  return names.length === 0 ? [] : [`${label}: ${[...abridge(visible, 10), ...others].join(", ")}`];
}

/** A project that the visitor may not see stays as it is. */
async function projectsField(
  { database, organization, token }: OrganizationPageRequest,
  ids: readonly string[],
): Promise<Html> {
  const name = "links:relationships.allowed-projects.data";
  const boxes = (await listProjects(database, organization)).map((project) => {
    const isChosen = ids.includes(project.id);
    if (!may(token, "read-project", { project }))
      return isChosen && html`${hidden(name, project.id)}${shown(name, project.id)}`;
    return checkBox(project.name, name, project.id, isChosen);
  });
  return html`<fieldset><legend>Allowed projects</legend>${boxes}</fieldset>`;
}

async function workspacesField(
  { database, token }: OrganizationPageRequest,
  label: string,
  relationship: string,
  ids: readonly string[],
): Promise<Html> {
  const workspaces = await findWorkspaces(database, ids);
  const names = workspaces.map((workspace) => (may(token, "see", { workspace }) ? workspace.name : workspace.id));
  return field(
    label,
    textArea(`workspaces:relationships.${relationship}.data`, names.sort().join("\n"), 2),
    "One name a line.",
  );
}
