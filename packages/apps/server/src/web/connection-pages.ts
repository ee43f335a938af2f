import { html } from "hono/html";
import { triggers, webhookFormats } from "../database/schema.js";
import { inWorkspace } from "../http/finders.js";
import { type Route, route } from "../http/route.js";
import { mailObstacles, noMailServer } from "../runs/mail-message.js";
import { triggerNames } from "../runs/words/knowledge.js";
import { listRunTriggers } from "../store/run-triggers.js";
import { listWebhooks, readWebhookTarget, type Webhook } from "../store/webhooks.js";
import { findWorkspaces } from "../store/workspaces.js";
import { accessSection } from "./access-section.js";
import {
  apiForm,
  choiceField,
  deleteButton,
  field,
  fixedLink,
  itemField,
  textArea,
  textField,
  workspaceField,
} from "./api-forms.js";
import { badge, type Html, notice, table } from "./layout.js";
import { tokenFields } from "./token-pages.js";
import { sendTab, type WorkspacePageRequest } from "./workspace-frame.js";

const base = "/app/:organization/:workspace";

/** The tabs that connect a workspace to teams, other workspaces and other services. */
export const connectionPages: readonly Route[] = [
  route(`GET ${base}/access`, "admin", inWorkspace, async (request) => {
    const { database, workspace } = request;
    const path = `/workspaces/${workspace.id}/relationships/remote-state-consumers` as const;
    const rows = (await findWorkspaces(database, workspace.stateReaders)).map(({ id, name }) => [
      name,
      deleteButton(request, path, name, fixedLink(id)),
    ]);
    const body = html`${await accessSection(request, "workspace", workspace)}
      <h2>Workspaces that may read the state</h2>${table(["Name", ""], rows, workspace.sharesState ? "All of them." : "None is named.")}
      ${apiForm(request, `POST ${path}`, { heading: "Share the state", button: "Add" }, workspaceField(workspace.organization))}
      ${request.token.role === "admin" && apiForm(request, `POST /workspaces/${workspace.id}/tokens`, { heading: "New token for this workspace", button: "Create" }, tokenFields())}`;
    return sendTab(request, "Access", body);
  }),
  route(`GET ${base}/triggers`, "admin", inWorkspace, async (request) => {
    const { id, organization } = request.workspace;
    const inbound = await listRunTriggers(request.database, "workspaceId", id);
    const names = await triggerNames(request.database, request.token, inbound);
    const rows = inbound.map((trigger) => {
      const name = names.get(trigger.sourceId);
      return [
        name === undefined ? "Another workspace" : html`<a href="/app/${organization}/${name}">${name}</a>`,
        deleteButton(request, `/run-triggers/${trigger.id}`, "this trigger"),
      ];
    });
    const form = { heading: "Start a run after each apply of another workspace", button: "Add" };
    const body = html`${table(["Source", ""], rows, "No other workspace starts runs here.")}
      ${apiForm(request, `POST /workspaces/${id}/run-triggers`, form, workspaceField(organization, "sourceable"))}`;
    return sendTab(request, "Triggers", body);
  }),
  route(`GET ${base}/notifications`, "admin", inWorkspace, showNotifications),
];

async function showNotifications(request: WorkspacePageRequest): Promise<Response> {
  const { id, organization } = request.workspace;
  const webhooks = await listWebhooks(request.database, { organization, workspaceId: id });
  const rows = webhooks.map((webhook) => {
    const path = `/notification-configurations/${webhook.id}` as const;
    const test = apiForm(request, `POST ${path}/actions/verify`, { button: "Send a test", look: "quiet" });
    return [
      html`${webhook.name} ${!webhook.isEnabled && badge("neutral", "Off")}`,
      webhook.triggers.join(", "),
      webhook.lastDelivery,
      webhook.workspaceId === null
        ? "Of the organization"
        : html`<div class="row end">${test}${deleteButton(request, path, webhook.name)}</div>`,
    ];
  });
  const warnings = await Promise.all(webhooks.map((webhook) => mailWarnings(request, webhook)));
  const fields = html`<div class="row">${textField("Name", "name")}${choiceField("Format", "destination-type", [...webhookFormats, "email"])}</div>
    ${textField("URL", "url", "", "For every format but email.")}
    ${field("Recipients", textArea("lines:attributes.email-addresses"), "For email: one address a line.")}
    <div class="row">${triggers.map((trigger) => itemField("triggers", trigger))}</div>`;
  const body = html`${warnings.flat()}${table(["Name", "Events", "Last delivery", ""], rows, "Nobody is notified.")}
    ${apiForm(request, `POST /workspaces/${id}/notification-configurations`, { heading: "New notification", button: "Create" }, fields)}`;
  return sendTab(request, "Notifications", body);
}

async function mailWarnings(
  { database }: WorkspacePageRequest,
  { id, name, format, isEnabled }: Webhook,
): Promise<readonly Html[]> {
  const target = format === "email" && isEnabled ? await readWebhookTarget(database, id) : undefined;
  const obstacles = target ? await mailObstacles(database, target) : [];
  return obstacles.map(({ reason }) => {
    const outcome = reason === noMailServer ? "are not sent" : "do not reach everybody";
    return notice("attention", html`E-mail messages of <b>${name}</b> ${outcome}, because ${reason}.`);
  });
}
