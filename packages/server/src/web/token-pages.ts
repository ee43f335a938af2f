import { html } from "hono/html";
import { z } from "zod";
import { tokenAttributes } from "../api/token-routes.js";
import { RequestError } from "../errors.js";
import { noteToken } from "../http/audit-trail.js";
import { anyToken } from "../http/finders.js";
import { readForm, validated } from "../http/input.js";
import { type AuthenticatedRequest, existing, param, type Route, route } from "../http/route.js";
import { type Grant, may } from "../security/access.js";
import { findOrganization, listOrganizations } from "../store/organizations.js";
import {
  checkMayIssue,
  copyToken,
  expiryAfter,
  type IssuedToken,
  issueToken,
  listTokens,
  revokeToken,
  type TokenRecord,
} from "../store/tokens.js";
import { findWorkspace, findWorkspaceByName } from "../store/workspaces.js";
import { badge, type Html, postButton, select, sendPage, table, time } from "./layout.js";

/** `terraform login` opens this path. */
const path = "/app/settings/tokens";

export const tokenPages: readonly Route[] = [
  route(`GET ${path}`, "read", anyToken, (request) => showTokens(request)),
  route(`POST ${path}/copy`, "read", anyToken, async (request) =>
    showTokens(request, await copyToken(request.database, request.token, "login")),
  ),
  route(`POST ${path}`, "admin", anyToken, async (request) => {
    await checkMayIssue(request.database, request.token);
    const form = await readForm(request);
    const given = validated(z.object(tokenAttributes), { ...form, "expired-at": expiryAfter(Number(form.days)) });
    const { "expired-at": expiresAt, ...rest } = given;
    return showTokens(
      request,
      await issueToken(request.database, { ...rest, ...(await scopeOf(request, form)), expiresAt }),
    );
  }),
  route(`POST ${path}/:token/revoke`, "read", anyToken, async (request) => {
    noteToken(request.trail, existing(await revokeToken(request.database, request.token, param(request, "token"))));
    return request.http.redirect(path, 303);
  }),
];

async function scopeOf(
  { database, token }: AuthenticatedRequest,
  { organization = "", workspace: name = "" }: Readonly<Record<string, string>>,
): Promise<Omit<Grant, "role">> {
  const workspace = await findWorkspaceByName(database, organization, name);
  const exists = name === "" ? await findOrganization(database, organization) : workspace;
  if (exists === undefined || !may(token, "admin", workspace ? { workspace } : { organization }))
    throw new RequestError(403, "That organization or workspace does not exist, or you are not its administrator.");
  return { organization, workspaceId: workspace?.id ?? null };
}

async function showTokens(request: AuthenticatedRequest, issued?: IssuedToken): Promise<Response> {
  const { database, token } = request;
  if (issued !== undefined) noteToken(request.trail, issued);
  const rows = await Promise.all((await listTokens(database, token)).map((each) => rowOf(request, each)));
  const organizations = (await listOrganizations(database, token)).map(({ name }) => name);
  const secret = html`<div class="card" role="status"><h2>The token for ${issued?.name}</h2>
    <p>Copy it now. The server keeps only its hash.</p><code class="secret">${issued?.secret}</code></div>`;
  const body = html`<div class="heading">
      <div><h1>Tokens</h1><p class="muted">A token for login has your rights, and ends when they do.</p></div>
      ${postButton(`${path}/copy`, "Create a token for login")}
    </div>
    ${issued && secret} ${table(["Holder", "Role", "For", "Expires", ""], rows, "")} ${token.role === "admin" && issueForm(organizations)}`;
  return sendPage(request, { title: "Tokens", body });
}

async function rowOf({ database, token }: AuthenticatedRequest, listed: TokenRecord): Promise<readonly unknown[]> {
  const { id, name, description, role, organization, workspaceId, expiresAt } = listed;
  const workspace = workspaceId === null ? undefined : await findWorkspace(database, workspaceId);
  return [
    html`${name} <span class="muted">${description}</span> ${id === token.id && badge("neutral", "Signed in")}`,
    role,
    workspace
      ? `${organization}/${workspace.name}`
      : (organization ?? (role === "member" ? "Your teams" : "The whole server")),
    time(expiresAt),
    html`<div class="row end">${postButton(`${path}/${id}/revoke`, "Revoke", `Revoke this token of ${name}?`)}</div>`,
  ];
}

function issueForm(organizations: readonly string[]): Html {
  return html`<form class="card" method="post" action="${path}">
    <h2>Create a token for a person or a pipeline</h2>
    <div class="row">
      <label>Holder <input name="name" required></label>
      <label>Role ${select("role", tokenAttributes.role.options)}</label>
      <label>Organization ${select("organization", organizations)}</label>
      <label>Workspace <input name="workspace" placeholder="All"></label>
      <label>Days <input name="days" type="number" min="1" value="90" required></label>
    </div>
    <button class="primary">Create</button>
  </form>`;
}
