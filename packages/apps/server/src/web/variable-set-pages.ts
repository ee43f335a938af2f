import { html } from "hono/html";
import { readableSets } from "../api/variable-set-routes.js";
import { inVariableSet, organizationMember } from "../http/finders.js";
import { type AuthenticatedRequest, type Route, route } from "../http/route.js";
import { may } from "../security/access.js";
import { listProjects } from "../store/projects.js";
import type { VariableSet } from "../store/variable-sets.js";
import { listSetVariables } from "../store/variables.js";
import { findWorkspaces } from "../store/workspaces.js";
import {
  apiForm,
  deleteButton,
  fixedLink,
  hidden,
  linkField,
  switchField,
  textField,
  workspaceField,
} from "./api-forms.js";
import { counted } from "./describe.js";
import { badge, type Html, table } from "./layout.js";
import { sendOrganizationTab, tabHeading, tabPath } from "./organization-frame.js";
import { newVariableButton, variableButtons, variableCells, variableHeadings } from "./variable-forms.js";

const base = "/app/:organization/@variable-sets";

export const variableSetPages: readonly Route[] = [
  route(`GET ${base}`, "read", organizationMember, async (request) => {
    const { organization, token } = request;
    const isManager = may(token, "manage-variable-sets", { organization });
    const projects = (await listProjects(request.database, organization)).filter((project) =>
      may(token, "manage-variable-sets", { organization, project }),
    );
    const rows = (await readableSets(request, organization)).map((set) => [
      html`<a class="name" href="${tabPath(organization, "Variable sets")}/${set.id}">${set.name}</a> ${set.hasPriority && badge("attention", "Priority")}`,
      set.isGlobal
        ? "All workspaces"
        : `${counted(set.projectIds.length, "project")}, ${counted(set.workspaceIds.length, "workspace")}`,
      set.variableIds.length,
      (isManager || projects.some(({ id }) => id === set.projectId)) &&
        deleteButton(request, `/varsets/${set.id}`, `${set.name} with its variables`),
    ]);
    const form = {
      opener: "New variable set",
      look: "primary",
      heading: "New variable set",
      button: "Create",
    } as const;
    const owner =
      !isManager &&
      html`${hidden("text:relationships.parent.data.type", "projects")}${linkField("Belongs to the project", projects, "parent")}`;
    const create =
      (isManager || projects.length > 0) &&
      apiForm(request, `POST /organizations/${organization}/varsets`, form, html`${owner}${settingsFields()}`);
    const body = html`${tabHeading("Variable sets", "A set gives its variables to many workspaces.", create)}
      ${table(["Name", "Applies to", "Variables", ""], rows, "There is no variable set.")}`;
    return sendOrganizationTab(request, "Variable sets", body);
  }),
  route(`GET ${base}/:set`, "read-variable-sets", inVariableSet, async (request) => {
    const { database, set, token } = request;
    const isManager = may(token, "manage-variable-sets", request);
    const path = `/varsets/${set.id}/relationships/vars` as const;
    const rows = (await listSetVariables(database, [set.id])).map((variable) => [
      ...variableCells(variable),
      isManager && variableButtons(request, path, variable),
    ]);
    const body = html`<div class="heading"><h1>${set.name}</h1>${isManager && newVariableButton(request, path)}</div>
      ${table(variableHeadings, rows, "The set has no variables.")}
      ${isManager && !set.isGlobal && (await useSection(request, set))}
      ${isManager && apiForm(request, `PATCH /varsets/${set.id}`, { heading: "Settings", button: "Save" }, settingsFields(set))}`;
    return sendOrganizationTab(request, "Variable sets", body);
  }),
];

function settingsFields(set?: VariableSet): Html {
  return html`${textField("Name", "name", set?.name)}<div class="row">${switchField("Applies to all workspaces", "global", set?.isGlobal)}
    ${switchField("Overrides the variables of workspaces and runs", "priority", set?.hasPriority)}</div>`;
}

async function useSection(request: AuthenticatedRequest, set: VariableSet): Promise<Html> {
  const { database, token } = request;
  const path = `/varsets/${set.id}/relationships` as const;
  const projects = (await listProjects(database, set.organization)).filter((project) =>
    may(token, "read-project", { project }),
  );
  const workspaces = await findWorkspaces(database, set.workspaceIds);
  const rowOf = (kind: "project" | "workspace", { id, name }: { id: string; name: string }): readonly unknown[] => [
    name,
    kind,
    deleteButton(request, `${path}/${kind}s`, `the set from ${name}`, fixedLink(id)),
  ];
  const rows = [
    ...projects.filter(({ id }) => set.projectIds.includes(id)).map((each) => rowOf("project", each)),
    ...workspaces.filter((workspace) => may(token, "see", { workspace })).map((each) => rowOf("workspace", each)),
  ];
  return html`<h2>Applied to</h2>${table(["Name", "Kind", ""], rows, "Nothing yet.")}
    ${apiForm(request, `POST ${path}/projects`, { heading: "Apply to a project", button: "Apply" }, linkField("Project", projects))}
    ${apiForm(request, `POST ${path}/workspaces`, { heading: "Apply to a workspace", button: "Apply" }, workspaceField(set.organization))}`;
}
