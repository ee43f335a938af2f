import { html } from "hono/html";
import { inWorkspace } from "../http/finders.js";
import { type Route, route } from "../http/route.js";
import { isSharedWithRuns } from "../security/access.js";
import { findProject } from "../store/projects.js";
import { findWorkspaces } from "../store/workspaces.js";
import { accessSection } from "./access-section.js";
import { apiForm, deleteButton, fixedLink, workspaceField } from "./api-forms.js";
import { workspacePath } from "./describe.js";
import { type Html, table } from "./layout.js";
import { tokenFields } from "./token-pages.js";
import { sendTab, type WorkspacePageRequest } from "./workspace-frame.js";

export const accessPage: Route = route(
  "GET /app/:organization/:workspace/access",
  "admin",
  inWorkspace,
  async (request) => {
    const { workspace, token } = request;
    const tokenForm = { heading: "New token for this workspace", button: "Create" };
    const body = html`${await accessSection(request, { workspace })}${await readerSection(request)}
      ${token.role === "admin" && apiForm(request, `POST /workspaces/${workspace.id}/tokens`, tokenForm, tokenFields())}`;
    return sendTab(request, "Access", body);
  },
);

async function readerSection(request: WorkspacePageRequest): Promise<Html> {
  const { database, workspace } = request;
  const path = `/workspaces/${workspace.id}/relationships/remote-state-consumers` as const;
  const group = await readingGroup(request);
  const change = html`<div class="row end"><a href="${workspacePath(workspace)}/settings">Change</a></div>`;
  const named = (await findWorkspaces(database, workspace.stateReaders)).map(({ id, name }) => [
    name,
    deleteButton(request, path, name, fixedLink(id)),
  ]);
  const rows = group === undefined ? named : [[html`<b>${group}</b>`, change], ...named];
  return html`<h2>Workspaces that may read the state</h2>${table(["Name", ""], rows, "No other workspace may read it.")}
    ${apiForm(request, `POST ${path}`, { heading: "Share the state", button: "Add" }, workspaceField(workspace.organization))}`;
}

/** The workspaces that read the state without being named, found by asking about one that no list can have. */
async function readingGroup({ database, workspace }: WorkspacePageRequest): Promise<string | undefined> {
  const neighbour = { ...workspace, id: "" };
  if (isSharedWithRuns(workspace, { ...neighbour, projectId: "" }))
    return `All workspaces of ${workspace.organization}`;
  if (!isSharedWithRuns(workspace, neighbour)) return undefined;
  return `All workspaces of the project ${(await findProject(database, workspace.projectId))?.name}`;
}
