import { html } from "hono/html";
import { inProject, organizationMember } from "../http/finders.js";
import { type Route, route } from "../http/route.js";
import { may } from "../security/access.js";
import { listProjects } from "../store/projects.js";
import { accessSection } from "./access-section.js";
import { apiForm, deleteButton, textField } from "./api-forms.js";
import { table } from "./layout.js";
import { sendOrganizationTab, tabHeading, tabPath } from "./organization-frame.js";

const base = "/app/:organization/@projects";

export const projectPages: readonly Route[] = [
  route(`GET ${base}`, "read", organizationMember, async (request) => {
    const { database, organization, token } = request;
    const projects = (await listProjects(database, organization)).filter((project) =>
      may(token, "read-project", { project }),
    );
    const rows = projects.map((project) => [
      html`<a class="name" href="${tabPath(organization, "Projects")}/${project.id}">${project.name}</a>`,
      project.description,
      html`<a href="${tabPath(organization, "Workspaces")}?project=${project.id}">Workspaces</a>`,
      !project.isDefault &&
        may(token, "delete-project", { project }) &&
        deleteButton(request, `/projects/${project.id}`, project.name),
    ]);
    const form =
      may(token, "create-projects", { organization }) &&
      apiForm(
        request,
        `POST /organizations/${organization}/projects`,
        { opener: "New project", look: "primary", heading: "New project", button: "Create" },
        textField("Name", "name"),
      );
    const list = table(["Name", "Description", "", ""], rows, "You have access to no project.");
    return sendOrganizationTab(
      request,
      "Projects",
      html`${tabHeading("Projects", "The workspaces of a project share access, variable sets and tags.", form)}${list}`,
    );
  }),
  route(`GET ${base}/:project`, "read-project", inProject, async (request) => {
    const { project, token } = request;
    const fields = html`${textField("Name", "name", project.name)}${textField("Description", "description", project.description)}`;
    const body = html`<h1>${project.name}</h1>
      ${may(token, "update-project", { project }) && apiForm(request, `PATCH /projects/${project.id}`, { heading: "Settings", button: "Save" }, fields)}
      ${may(token, "read-project-teams", { project }) && (await accessSection(request, { project }))}`;
    return sendOrganizationTab({ ...request, organization: project.organization }, "Projects", body);
  }),
];
