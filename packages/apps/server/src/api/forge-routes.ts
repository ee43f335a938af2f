import { createPrivateKey } from "node:crypto";
import { type ForgeKind, readWebhook, settingsProblem } from "@landform/forge";
import { z } from "zod";
import { RequestError } from "../errors.js";
import { noteResult } from "../http/audit-trail.js";
import { inConfiguration, inRun, organizationMember, wholeOrganization } from "../http/finders.js";
import { readBody } from "../http/input.js";
import { type AuthenticatedRequest, existing, type IncomingRequest, param, type Route, route } from "../http/route.js";
import { limits } from "../limits.js";
import {
  createConnection,
  deleteConnection,
  type ForgeConnection,
  findConnection,
  listConnections,
  updateConnection,
} from "../store/forge-connections.js";
import { forgetPullPlan } from "../store/pull-requests.js";
import {
  findRepository,
  hintRepository,
  hintWorkspace,
  listRepositories,
  readWebhookSecret,
} from "../store/repositories.js";
import { webhookPath } from "../vcs/check-repository.js";
import { askForge, checkForgeAccepts } from "../vcs/open-forge.js";
import {
  clientResource,
  ingressResource,
  ofConnection,
  serviceProviders,
  tokenResource,
  withConnection,
} from "./forge-resources.js";
import { only, readResource } from "./read-document.js";
import { send, sendList, sendNothing } from "./send.js";

type ConnectionCall = AuthenticatedRequest & { readonly connection: ForgeConnection };

const address = z.url({ protocol: /^https?$/ }).max(1000);

const repositoryPattern = z
  .string()
  .max(500)
  .refine(
    (text) => text === "*" || /^[\w.*-]+(\/[\w.*-]+)+$/.test(text),
    'Write each as OWNER/NAME, without the forge\'s address. "*" stands for any text, as in "acme/terraform-*"',
  );

const changedAttributes = {
  "readable-repositories": z.array(repositoryPattern).max(1000).optional(),
  name: z.string().max(90).optional(),
  "oauth-token-string": z.string().max(10_000).optional(),
  "private-key": z.string().max(10_000).optional(),
  "organization-scoped": only(true),
};

const attributes = {
  ...changedAttributes,
  "service-provider": z.enum(Object.keys(serviceProviders)),
  "http-url": address,
  "api-url": address.optional(),
  key: z
    .string()
    .regex(/^[\w.-]{0,100}$/, "Give the ID of a GitHub App")
    .optional(),
};

export const forgeRoutes: readonly Route[] = [
  ...(
    [
      ["oauth-clients", clientResource],
      ["oauth-tokens", tokenResource],
    ] as const
  ).flatMap(([name, resourceOf]) => [
    route(`GET /organizations/:organization/${name}`, "read", organizationMember, async (request) =>
      sendList(request, await listConnections(request.database, request.organization), resourceOf),
    ),
    route(`GET /${name}/:connection`, "read", withConnection, (request) =>
      send(request, resourceOf(request.connection)),
    ),
    route(`DELETE /${name}/:connection`, "manage-vcs", ofConnection, remove),
  ]),
  route("POST /organizations/:organization/oauth-clients", "manage-vcs", wholeOrganization, async (request) => {
    const given = await readResource(request, { attributes, relationships: {} });
    const { name = "", "service-provider": serviceProvider, "http-url": url } = given;
    const readableRepositories = given["readable-repositories"] ?? [];
    const forge = { ...forgeOf(serviceProvider, url, given["api-url"]), appId: given.key || null };
    const token = secretOf(given, forge) ?? "";
    await checkSettings({ ...forge, url }, token);
    const settings = { organization: request.organization, name, serviceProvider, url, readableRepositories, ...forge };
    return send(request, clientResource(await createConnection(request.database, settings, token)), 201);
  }),
  route("PATCH /oauth-clients/:connection", "manage-vcs", ofConnection, async (request) => {
    const { database, connection } = request;
    const given = await readResource(request, { attributes: changedAttributes, relationships: {} });
    const token = secretOf(given, connection);
    if (token !== undefined) await checkSettings(connection, token);
    const { name, "readable-repositories": readableRepositories } = given;
    const updated = await updateConnection(database, connection, { name, readableRepositories, token });
    for (const { id } of await listRepositories(database, connection.id)) await hintRepository(database, id);
    return send(request, clientResource(updated));
  }),
  // Its only attribute in HCP Terraform is an SSH key, which this refuses by name.
  route("PATCH /oauth-tokens/:connection", "manage-vcs", ofConnection, async (request) => {
    await readResource(request, { attributes: {}, relationships: {} });
    return send(request, tokenResource(request.connection));
  }),
  route("GET /configuration-versions/:configuration/ingress-attributes", "read", inConfiguration, (request) => {
    const resource = ingressResource(request.configuration);
    return resource ? send(request, resource) : request.http.json({ data: null });
  }),
  route("POST /runs/:run/actions/plan-again", "plan", inRun, async (request) => {
    const { database, run } = request;
    if (run.endedAt === null || !(await forgetPullPlan(database, run.id)))
      throw new RequestError(409, "Only the last plan of an open pull request can be repeated, once it has ended.");
    await hintWorkspace(database, run.workspaceId);
    return sendNothing(request, 202);
  }),
];

/** A forge signs its deliveries in place of a token. Their content is not used: a worker asks the forge. */
export const deliveryRoute: Route<IncomingRequest> = {
  endpoint: `POST ${webhookPath(":repository")}`,
  async answer(request) {
    const { database, http } = request;
    const { id, connectionId } = existing(await findRepository(database, param(request, "repository")));
    const { kind } = existing(await findConnection(database, connectionId));
    const secret = existing(await readWebhookSecret(database, id));
    const event = readWebhook(kind, http.req.raw.headers, await readBody(request, limits.deliveryBytes), secret);
    if (event === undefined) throw new RequestError(401, "The delivery's signature is missing or wrong.");
    if (event.type !== "other") await hintRepository(database, id);
    return sendNothing(request, 202);
  },
};

/** The `tfe` provider accepts only HCP Terraform's names, so `github_enterprise` with the address of Gitea's API is Gitea. */
function forgeOf(provider: string, url: string, apiUrl: string | undefined): Pick<ForgeConnection, "kind" | "apiUrl"> {
  const { kind } = existing(serviceProviders[provider]);
  const kinds: readonly ForgeKind[] = provider === "github_enterprise" ? [kind, "gitea"] : [kind];
  if (apiUrl === undefined) return { kind, apiUrl: apiUrlOf(kind, url) };
  const found = kinds.find((each) => apiUrlOf(each, url) === new URL(apiUrl).href.replace(/\/+$/, ""));
  if (found !== undefined) return { kind: found, apiUrl };
  throw new RequestError(422, `api-url: For this http-url, this server supports only ${apiUrlOf(kind, url)}.`);
}

function apiUrlOf(kind: ForgeKind, url: string): string {
  const { origin, pathname, hostname } = new URL(url);
  if (kind === "github" && /^github\.com$|\.ghe\.com$/.test(hostname)) return `https://api.${hostname}`;
  return `${origin}${pathname.replace(/\/+$/, "")}/api/${{ github: "v3", gitlab: "v4", gitea: "v1" }[kind]}`;
}

/** The `tfe` provider sends no `private-key` for GitHub, so an App's key may also come in place of a token. */
function secretOf(
  given: z.infer<z.ZodObject<typeof changedAttributes>>,
  { appId }: Pick<ForgeConnection, "appId">,
): string | undefined {
  if (given["private-key"] && appId === null)
    throw new RequestError(422, "private-key: Only a GitHub App has one. Give the App's ID as key.");
  return given["private-key"] || given["oauth-token-string"] || undefined;
}

async function checkSettings(
  forge: Pick<ForgeConnection, "kind" | "url" | "apiUrl" | "appId">,
  secret: string,
): Promise<void> {
  const { kind, url, appId } = forge;
  if (appId !== null && kind !== "github") throw new RequestError(422, "key: Only GitHub has Apps.");
  if (appId !== null && !isPrivateKey(secret))
    throw new RequestError(422, "private-key: Give the text of the App's .pem file.");
  if (secret === "") throw new RequestError(422, "oauth-token-string: Give an access token of the forge's account.");
  const problem = settingsProblem({ kind, url, token: appId === null ? secret : "any", repository: "any/repository" });
  if (problem !== undefined) throw new RequestError(422, problem);
  await checkForgeAccepts(forge, secret);
}

function isPrivateKey(text: string): boolean {
  try {
    return createPrivateKey(text).asymmetricKeyType === "rsa";
  } catch {
    return false;
  }
}

async function remove(request: ConnectionCall): Promise<Response> {
  noteResult(request.trail, request.connection.id, { name: request.connection.name });
  const { database, connection } = request;
  // Only now is there a token to remove the webhooks with. One that stays gets 404, and one that is needed is set up again.
  await Promise.allSettled(
    (await listRepositories(database, connection.id)).map(
      async ({ identifier, webhookId }) =>
        webhookId !== null && askForge(database, connection, identifier, (forge) => forge.deleteWebhook(webhookId)),
    ),
  );
  await database.transaction((transaction) => deleteConnection(transaction, connection.id));
  return sendNothing(request);
}
