import { html } from "hono/html";
import { z } from "zod";
import { variableAttributes } from "../api/variable-resources.js";
import { dialectChoices, settingsOf, workspaceForm } from "../api/workspace-settings.js";
import { inVariable, inWorkspace } from "../http/finders.js";
import { readForm, validated } from "../http/input.js";
import { type Route, route } from "../http/route.js";
import { effectiveVariables } from "../runs/effective-variables.js";
import { may } from "../security/access.js";
import { createVariable, deleteVariable, listVariables, updateVariable } from "../store/variables.js";
import { configureWorkspace } from "../store/workspaces.js";
import { variableCells, workspacePath } from "./describe.js";
import { badge, checkbox, type Html, postButton, select, table } from "./layout.js";
import { tabPath } from "./organization-frame.js";
import { backTo, sendTab, type WorkspacePageRequest } from "./workspace-frame.js";

const base = "/app/:organization/:workspace";

const switches = {
  "global-remote-state": ["sharesState", "Runs of all other workspaces may read this state"],
  "project-remote-state": ["sharesStateInProject", "Runs of the same project may read this state"],
  "allow-destroy-plan": ["allowsDestroy", "Allow destroy plans"],
  "auto-apply-run-trigger": ["autoAppliesTriggered", "Apply triggered runs without approval"],
} as const;

export const settingsPages: readonly Route[] = [
  route(`GET ${base}/variables`, "read-variables", inWorkspace, showVariables),
  route(`POST ${base}/variables`, "write-variables", inWorkspace, saveVariable),
  route(`POST ${base}/variables/:variable/delete`, "write-variables", inVariable, (request) =>
    deleteVariable(request.database, request.variable).then(() => backTo(request, "Variables")),
  ),
  route(`GET ${base}/settings`, "read", inWorkspace, (request) => sendTab(request, "Settings", settingsForm(request))),
  route(`POST ${base}/settings`, "admin", inWorkspace, async (request) => {
    const form = await readForm(request);
    const { executionMode, terraformVersion } = request.workspace;
    const converted = {
      ...Object.fromEntries(Object.keys(switches).map((name) => [name, name in form])),
      // Saving the form must neither end the inheritance of the mode nor pin a release that was not pinned.
      "execution-mode": form["execution-mode"] === executionMode ? undefined : form["execution-mode"],
      "terraform-version": form["terraform-version"] === terraformVersion ? undefined : form["terraform-version"],
      "drift-interval-seconds": 60 * Number(form["drift-minutes"]),
    };
    const settings = settingsOf(validated(workspaceForm, { ...form, ...converted }), request.workspace);
    return backTo(
      { ...request, workspace: await configureWorkspace(request.database, request.workspace, settings) },
      "Settings",
    );
  }),
];

async function showVariables(request: WorkspacePageRequest): Promise<Response> {
  const { database, workspace, token } = request;
  const path = `${workspacePath(workspace)}/variables`;
  const isAdmin = may(token, "write-variables", { workspace });
  const inherited = (await effectiveVariables(database, workspace)).filter(({ setId }) => setId !== null);
  const rows = [...(await listVariables(database, workspace.id)), ...inherited].map((variable) => {
    const { id, key, category, setId } = variable;
    const isOverridden = inherited.some((each) => each.key === key && each.category === category);
    const own = html`<div class="row end">${isOverridden && badge("attention", "Overridden by a set")}
      ${isAdmin && postButton(`${path}/${id}/delete`, "Delete", `Delete ${key}?`)}</div>`;
    const ofSet = html`<div class="row end"><a href="${tabPath(workspace.organization, "Variable sets")}/${setId}">From a set</a></div>`;
    return [...variableCells(variable), setId === null ? own : ofSet];
  });
  const form = html`<form class="card" method="post" action="${path}">
    <h2>Set a variable</h2>
    <div class="row"><label>Name <input name="key" required></label><label>Category ${select("category", ["terraform", "env"])}</label></div>
    <label>Value <textarea name="value" rows="2" spellcheck="false" autocomplete="off"></textarea></label>
    <div class="row">${checkbox("sensitive", "Sensitive: only runs can read it")}${checkbox("hcl", "An expression, such as a list or a map")}</div>
    <button class="primary">Save</button>
  </form>`;
  const empty = "There are no variables. Give providers their credentials as variables of the category env.";
  return sendTab(request, "Variables", html`${table(["Name", "Value", "Kind", ""], rows, empty)}${isAdmin && form}`);
}

/** A variable of the same name is replaced, and stays sensitive if it was. */
async function saveVariable(request: WorkspacePageRequest): Promise<Response> {
  const { database, workspace } = request;
  const form = await readForm(request);
  const { hcl, sensitive, ...given } = validated(z.object(variableAttributes), {
    ...form,
    hcl: "hcl" in form,
    sensitive: "sensitive" in form,
  });
  const before = (await listVariables(database, workspace.id)).find(
    ({ key, category }) => key === given.key && category === given.category,
  );
  if (before === undefined)
    await createVariable(
      database,
      { workspaceId: workspace.id, setId: null },
      { ...given, isHcl: hcl, isSensitive: sensitive },
    );
  else
    await updateVariable(database, before, {
      value: given.value,
      isHcl: hcl,
      isSensitive: sensitive || before.isSensitive,
    });
  return backTo(request, "Variables");
}

function settingsForm({ workspace, token }: WorkspacePageRequest): Html {
  const field = (label: string, control: Html, help: string): Html =>
    html`<label>${label} ${control}<span class="muted">${help}</span></label>`;
  const text = (name: string, value: string): Html => html`<input name="${name}" value="${value}">`;
  const minutes = html`<input name="drift-minutes" type="number" min="0" value="${Math.ceil(workspace.driftIntervalSeconds / 60)}">`;
  return html`<form method="post"><fieldset class="card" ${!may(token, "admin", { workspace }) && "disabled"}>
    ${field("Description", text("description", workspace.description), "")}
    ${field("Execution mode", select("execution-mode", ["remote", "local"], workspace.executionMode), "With local, the server only stores the state.")}
    ${field("Working directory", text("working-directory", workspace.workingDirectory), "The root module's path inside the repository. Clients then upload its parents too.")}
    ${field("Dialect", select("dialect", [...new Set([...dialectChoices, workspace.dialect])], workspace.dialect), "With auto, the uploaded files decide, and then the first client that applies.")}
    ${field("Version", text("terraform-version", workspace.terraformVersion), "Runs behave like this release, and clients of another refuse to edit the state. With latest, the files and the client decide.")}
    ${field("Minutes between drift checks", minutes, "0 turns them off.")}
    ${Object.entries(switches).map(([name, [setting, label]]) => checkbox(name, label, workspace[setting]))}
    <button class="primary">Save</button>
  </fieldset></form>`;
}
