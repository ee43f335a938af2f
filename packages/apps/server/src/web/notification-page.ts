import { html } from "hono/html";
import { triggers, webhookFormats } from "../database/schema.js";
import { inWorkspace } from "../http/finders.js";
import { type Route, route } from "../http/route.js";
import { mailObstacles, noMailServer } from "../runs/mail-message.js";
import { may } from "../security/access.js";
import {
  lastDeliveryOf,
  listWebhooks,
  readWebhookTarget,
  type Webhook,
  type WebhookTarget,
} from "../store/webhooks.js";
import {
  apiForm,
  choiceField,
  deleteButton,
  field,
  itemsField,
  secretField,
  switchField,
  textArea,
  textField,
} from "./api-forms.js";
import { ago, badge, type Html, live, notice, table } from "./layout.js";
import { sendTab, type WorkspacePageRequest } from "./workspace-frame.js";

export const notificationPage: Route = route(
  "GET /app/:organization/:workspace/notifications",
  "admin",
  inWorkspace,
  async (request) => {
    const { id, organization } = request.workspace;
    const webhooks = await listWebhooks(request.database, { organization, workspaceId: id });
    const rows = await Promise.all(webhooks.map((webhook) => rowOf(request, webhook)));
    const warnings = await Promise.all(webhooks.map((webhook) => mailWarnings(request, webhook)));
    const fields = html`<div class="row">${textField("Name", "name")}${choiceField("Format", "destination-type", [...webhookFormats, "email"])}</div>
      ${textField("URL", "url", "", "For every format but email.")}${secretField("Signing secret", "token", "Optional. It signs each request to the URL.")}
      ${recipientsField([])}${eventsField([])}`;
    const body = html`${warnings.flat()}${table(["Name", "Events", "Last delivery", ""], rows, "Nobody is notified.")}
      ${apiForm(request, `POST /workspaces/${id}/notification-configurations`, { heading: "New notification", button: "Create" }, fields)}`;
    return sendTab(request, "Notifications", body);
  },
);

/** Only the owners see where a notification of the whole organization goes. */
async function rowOf(request: WorkspacePageRequest, webhook: Webhook): Promise<readonly unknown[]> {
  const { id, name, organization, workspaceId, isEnabled } = webhook;
  const mayChange = workspaceId !== null || may(request.token, "own", { organization });
  const target = mayChange ? await readWebhookTarget(request.database, id) : undefined;
  const facts = [workspaceId === null && "Of the organization", target && destinationOf(webhook, target)];
  return [
    html`${name} ${!isEnabled && badge("neutral", "Off")}${facts.map((fact) => fact && html`<div class="help value">${fact}</div>`)}`,
    webhook.triggers.join(", ") || badge("attention", "None"),
    live(`delivery-${id}`, deliveryText(webhook)),
    target && buttons(request, webhook, target),
  ];
}

/** The path of a chat service's URL is its secret, so only the dialog has that. */
function destinationOf({ format }: Webhook, { url, secret, addresses = [] }: WebhookTarget): string {
  if (format === "email") return addresses.join(", ");
  return `${format} to ${URL.parse(url)?.host}${secret === "" ? "" : ", signed"}`;
}

function deliveryText(webhook: Webhook): Html {
  const delivery = lastDeliveryOf(webhook);
  if (delivery === undefined) return html`<span class="muted">None yet</span>`;
  const outcome = delivery.isDelivered ? badge("good", "Delivered") : badge("bad", "Failed");
  return html`${outcome} ${ago(delivery.at)}<div class="help">${delivery.result}</div>`;
}

function buttons(request: WorkspacePageRequest, webhook: Webhook, target: WebhookTarget): Html {
  const { id, name, format, workspaceId, isEnabled } = webhook;
  const path = `/notification-configurations/${id}` as const;
  const secretHelp = target.secret === "" ? "None is set." : "Leave this empty to keep the present one.";
  const destination =
    format === "email"
      ? recipientsField(target.addresses ?? [])
      : html`${textField("URL", "url", target.url)}${secretField("Signing secret", "token", secretHelp)}`;
  const fields = html`${textField("Name", "name", name)}${destination}${eventsField(webhook.triggers)}
    ${switchField("Send notifications", "enabled", isEnabled)}`;
  const form = { opener: "Edit", look: "quiet", heading: `Edit ${name}`, button: "Save" } as const;
  return html`<div class="row end">${apiForm(request, `PATCH ${path}`, form, fields)}
    ${apiForm(request, `POST ${path}/actions/verify`, { button: "Send a test", look: "quiet" })}
    ${deleteButton(request, path, workspaceId === null ? `${name} from the whole organization` : name)}</div>`;
}

function recipientsField(addresses: readonly string[]): Html {
  const control = textArea("lines:attributes.email-addresses", addresses.join("\n"));
  return field("Recipients", control, "For email: one address a line.");
}

/** An event that only HCP Terraform has keeps its box, so that saving does not drop it. */
function eventsField(chosen: readonly string[]): Html {
  return itemsField("Events", "triggers", [...new Set([...triggers, ...chosen])], chosen);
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
