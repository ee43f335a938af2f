import { html } from "hono/html";
import { readableSets } from "../api/variable-set-routes.js";
import { dialectChoices } from "../api/workspace-settings.js";
import { inWorkspace } from "../http/finders.js";
import { type Route, route } from "../http/route.js";
import { effectiveVariables } from "../runs/effective-variables.js";
import { may } from "../security/access.js";
import { listProjects } from "../store/projects.js";
import { appliedVariableSets } from "../store/variable-sets.js";
import { listVariables } from "../store/variables.js";
import { settingSwitches, settingValues } from "../store/workspace-settings.js";
import {
  apiForm,
  type Choice,
  choiceField,
  field,
  hidden,
  linkField,
  select,
  switchField,
  textArea,
  textField,
} from "./api-forms.js";
import { objectCount } from "./describe.js";
import { badge, type Html, table } from "./layout.js";
import { tabPath } from "./organization-frame.js";
import { poolForm } from "./pool-pages.js";
import { sshKeyForm } from "./ssh-key-forms.js";
import {
  forgetSecretButton,
  newVariableButton,
  variableButtons,
  variableCells,
  variableHeadings,
} from "./variable-forms.js";
import { runForm, sendTab, type WorkspacePageRequest } from "./workspace-frame.js";

const base = "/app/:organization/:workspace";

export const settingsPages: readonly Route[] = [
  route(`GET ${base}/variables`, "read-variables", inWorkspace, showVariables),
  route(`GET ${base}/settings`, "read", inWorkspace, async (request) => {
    const isAdmin = may(request.token, "admin", request);
    const forms = html`${settingsForm(request)}${tagsForm(request)}${await projectForm(request)}
      ${await poolForm(request)}${await sshKeyForm(request)}`;
    return sendTab(
      request,
      "General",
      html`<fieldset ${!isAdmin && "disabled"}>${forms}</fieldset>${await removal(request)}`,
    );
  }),
];

async function showVariables(request: WorkspacePageRequest): Promise<Response> {
  const { database, workspace, token } = request;
  const path = `/workspaces/${workspace.id}/vars` as const;
  const mayWrite = may(token, "write-variables", { workspace });
  const inherited = (await effectiveVariables(database, workspace)).filter(({ setId }) => setId !== null);
  const sets = await appliedVariableSets(database, workspace);
  const readable = new Set((await readableSets(request, workspace.organization)).map(({ id }) => id));
  const setName = (setId: string): Html => {
    const name = sets.find(({ id }) => id === setId)?.name;
    return readable.has(setId)
      ? html`<a href="${tabPath(workspace.organization, "Variable sets")}/${setId}">${name}</a>`
      : html`${name}`;
  };
  const rows = [...(await listVariables(database, workspace.id)), ...inherited].map((variable) => {
    const { key, category, setId } = variable;
    const isOverridden = inherited.some((each) => each.key === key && each.category === category);
    const last =
      setId === null
        ? html`${isOverridden && badge("attention", "Overridden by a set")}${mayWrite && variableButtons(request, path, variable)}`
        : html`<span>From the set ${setName(setId)}</span>`;
    return [...variableCells(variable), html`<div class="row end">${last}</div>`];
  });
  const empty = "There are no variables. Give providers their credentials as environment variables.";
  const forget = may(token, "read-state", { workspace }) && forgetSecretButton(request, workspace.id);
  const body = html`${table(variableHeadings, rows, empty)}${mayWrite && html`<div class="row below">${newVariableButton(request, path)}${forget}</div>`}`;
  return sendTab(request, "Variables", body);
}

const driftIntervals = { 0: "Never", 3600: "Every hour", 21600: "Every 6 hours", 86400: "Daily", 604800: "Weekly" };

function settingsForm(request: WorkspacePageRequest): Html {
  const { workspace } = request;
  const { id, organization, name, description, executionMode, workingDirectory, dialect, terraformVersion } = workspace;
  const seconds = workspace.driftIntervalSeconds;
  const intervals: readonly Choice[] = Object.entries({
    [seconds]: `Every ${seconds} seconds`,
    ...driftIntervals,
    ...(workspace.isDriftEnforced && executionMode !== "local" && { 0: "Daily, as the organization enforces" }),
  });
  const values = settingValues(workspace);
  const fields = html`<div class="row">${textField("Name", "name", name, "After a change, update the cloud block, and the data sources that read this state.")}
    ${textField("Description", "description", description)}</div>
    <div class="row">${choiceField("Execution mode", "execution-mode", [...new Set(["remote", "local", executionMode])], executionMode, "With local, the server only stores the state.")}
    ${textField("Working directory", "working-directory", workingDirectory, "The root module's path inside the repository. Clients then upload its parents too.")}</div>
    <div class="row">${choiceField("Dialect", "dialect", [...new Set([...dialectChoices, dialect])], dialect, "With auto, the uploaded files decide, and then the first client that applies.")}
    ${textField("Version", "terraform-version", terraformVersion, "Runs behave like this release, and clients of another refuse to edit the state. With latest, the files and the client decide.")}</div>
    ${field("Drift checks", select("number:attributes.drift-interval-seconds", intervals, String(seconds)))}
    <div>${settingSwitches.map((each) => switchField(each.label, each.name, values[each.name] === true))}</div>`;
  const form = { heading: "General", button: "Save", back: `/app/${organization}/:name/settings` };
  return apiForm(request, `PATCH /workspaces/${id}`, form, fields);
}

function tagsForm(request: WorkspacePageRequest): Html {
  const { id, tags, tagNames } = request.workspace;
  const lines = [...Object.entries(tags).map(([key, value]) => `${key}=${value}`), ...tagNames];
  const fields = field("One a line, as NAME or KEY=VALUE", textArea("tags:relationships", lines.join("\n")));
  return apiForm(request, `PATCH /workspaces/${id}`, { heading: "Tags", button: "Save" }, fields);
}

async function projectForm(request: WorkspacePageRequest): Promise<Html | false> {
  const { database, workspace, token } = request;
  const all = await listProjects(database, workspace.organization);
  const projects = all.filter((project) => may(token, "move-workspaces", { project }));
  if (projects.length < 2 || !projects.some(({ id }) => id === workspace.projectId)) return false;
  const fields = linkField("Its teams and variable sets apply here", projects, "project", workspace.projectId);
  return apiForm(request, `PATCH /workspaces/${workspace.id}`, { heading: "Project", button: "Move" }, fields);
}

async function removal(request: WorkspacePageRequest): Promise<Html | false> {
  const { workspace, token } = request;
  const { name, resourceCount, allowsDestroy, executionMode } = workspace;
  const mayDestroy = resourceCount > 0 && allowsDestroy && executionMode !== "local" && may(token, "plan", request);
  const destroy = await runForm(
    request,
    { opener: "Destroy objects", look: "danger", heading: `Destroy the objects of ${name}`, button: "Plan to destroy" },
    html`<p>This plans to destroy ${objectCount(resourceCount)}. Nothing changes until somebody approves the plan.</p>
      ${hidden("switch:attributes.is-destroy", "on")}${textField("Reason (optional)", "message")}`,
  );
  const buttons = [mayDestroy && destroy, may(token, "delete", request) && deleteForm(request)].filter(Boolean);
  return (
    buttons.length > 0 &&
    html`<div class="card"><h2>Destroy and delete</h2>
      <p class="muted">Deleting a workspace destroys no object, so destroy them first.</p><div class="row">${buttons}</div></div>`
  );
}

function deleteForm(request: WorkspacePageRequest): Html {
  const { id, name, organization, resourceCount } = request.workspace;
  const force = html`<label class="check"><input type="checkbox" name="endpoint" value="DELETE /workspaces/${id}">
    Forget its ${objectCount(resourceCount)} without destroying them</label>`;
  const fields = html`<p>Its states, variables and runs are deleted for good.</p>${resourceCount > 0 && force}
    ${field(`Type ${name} to confirm`, html`<input required pattern="${name}" autocomplete="off">`)}`;
  const form = { opener: "Delete workspace", look: "danger", heading: `Delete ${name}`, button: "Delete" } as const;
  const back = tabPath(organization, "Workspaces");
  return apiForm(
    request,
    `POST /workspaces/${id}/actions/safe-delete`,
    { ...form, back, dependsOn: resourceCount },
    fields,
  );
}
