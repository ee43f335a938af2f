import { z } from "zod";
import { inWorkspace, wholeOrganization, withWorkspace } from "../http/finders.js";
import { type Call, param, type Route, route } from "../http/route.js";
import type { Scope } from "../security/access.js";
import { createWebhook, deleteWebhook, findWebhook, listWebhooks, triggers, type Webhook } from "../store/webhooks.js";
import { link, type Resource, readResource, send, sendList, sendNothing } from "./json-api.js";

type Owner = Pick<Webhook, "organization" | "workspaceId">;

const attributes = {
  name: z.string().min(1).max(90),
  url: z.url({ protocol: /^https?$/ }),
  token: z.string().default(""),
  triggers: z.array(z.enum(triggers)).min(1),
  "destination-type": z.literal("generic").optional(),
  enabled: z.literal(true).optional(),
};

async function ofOrganization(call: Call) {
  const found = await wholeOrganization(call);
  return found && { ...found, owner: { organization: found.organization, workspaceId: null } };
}

async function ofWorkspace(call: Call) {
  const found = await inWorkspace(call);
  return found && { ...found, owner: { organization: found.workspace.organization, workspaceId: found.workspace.id } };
}

async function ofWebhook(call: Call): Promise<(Scope & { readonly webhook: Webhook }) | undefined> {
  const webhook = await findWebhook(call.database, param(call, "webhook"));
  if (webhook === undefined) return undefined;
  const { organization, workspaceId } = webhook;
  return workspaceId === null ? { webhook, organization } : withWorkspace(call, workspaceId, { webhook });
}

export const webhookRoutes: readonly Route[] = [
  route("GET /organizations/:organization/notification-configurations", "admin", ofOrganization, list),
  route("POST /organizations/:organization/notification-configurations", "admin", ofOrganization, create),
  route("GET /workspaces/:workspace/notification-configurations", "admin", ofWorkspace, list),
  route("POST /workspaces/:workspace/notification-configurations", "admin", ofWorkspace, create),
  route("DELETE /notification-configurations/:webhook", "admin", ofWebhook, (call) =>
    deleteWebhook(call.database, call.webhook.id).then(() => sendNothing(call)),
  ),
];

async function list(call: Call & { readonly owner: Owner }): Promise<Response> {
  const all = await listWebhooks(call.database, call.owner);
  return sendList(
    call,
    all.filter(({ workspaceId }) => workspaceId === call.owner.workspaceId),
    webhookResource,
  );
}

async function create(call: Call & { readonly owner: Owner }): Promise<Response> {
  const given = await readResource(call, { attributes, relationships: {} });
  const settings = { ...call.owner, name: given.name, triggers: given.triggers };
  return send(
    call,
    webhookResource(await createWebhook(call.database, settings, { url: given.url, secret: given.token })),
    201,
  );
}

function webhookResource({ id, name, workspaceId, lastDelivery, ...webhook }: Webhook): Resource {
  return {
    type: "notification-configurations",
    id,
    attributes: {
      name,
      triggers: webhook.triggers,
      "destination-type": "generic",
      enabled: true,
      "last-delivery": lastDelivery,
    },
    relationships: { subscribable: link("workspaces", workspaceId) },
  };
}
