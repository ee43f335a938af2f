import { html } from "hono/html";
import { tokenAttributes } from "../api/token-routes.js";
import { anyToken } from "../http/finders.js";
import { type AuthenticatedRequest, type Route, route } from "../http/route.js";
import { may } from "../security/access.js";
import { listOrganizations } from "../store/organizations.js";
import { listTokens, type TokenRecord } from "../store/tokens.js";
import { findWorkspace } from "../store/workspaces.js";
import { apiForm, type Choice, choiceField, field, hidden, select, textField } from "./api-forms.js";
import { badge, type Html, sendPage, table, time } from "./layout.js";

/** `terraform login` opens this path. */
export const tokenPage: Route = route("GET /app/settings/tokens", "read", anyToken, async (request) => {
  const { database, token } = request;
  const rows = await Promise.all((await listTokens(database, token)).map((each) => rowOf(request, each)));
  const places = (await listOrganizations(database, token))
    .filter(({ name }) => token.role === "admin" && may(token, "own", { organization: name }))
    .map(({ name }): Choice => [`POST /organizations/${name}/tokens`, name]);
  const fields = html`${tokenFields()}${field("Organization", select("endpoint", places), "For one workspace, use its Access settings.")}`;
  const form = { opener: "New token", heading: "New token for a person or a pipeline", button: "Create" };
  const login = { button: "Create a token for login", look: "primary" } as const;
  const body = html`<div class="heading">
      <div><h1>Tokens</h1><p class="muted">A token for login has your rights, and ends when they do.</p></div>
      <div class="row">${places.length > 0 && apiForm(request, "POST /tokens", form, fields)}
        ${apiForm(request, "POST /account/tokens", login, hidden("text:attributes.description", "login"))}</div>
    </div>
    ${table(["Holder", "Role", "For", "Expires", ""], rows, "")}`;
  return sendPage(request, { title: "Tokens", body });
});

export function tokenFields(): Html {
  const days = html`<input name="days:attributes.expired-at" type="number" min="1" value="90" required>`;
  return html`<div class="row">${textField("Holder", "name")}${choiceField("Role", "role", tokenAttributes.role.options)}${field("Days", days)}</div>`;
}

async function rowOf(request: AuthenticatedRequest, listed: TokenRecord): Promise<readonly unknown[]> {
  const { id, name, description, role, organization, workspaceId, expiresAt } = listed;
  const workspace = workspaceId === null ? undefined : await findWorkspace(request.database, workspaceId);
  const form = { button: "Revoke", look: "quiet", question: `Revoke this token of ${name}?` } as const;
  return [
    html`${name} <span class="muted">${description}</span> ${id === request.token.id && badge("neutral", "Signed in")}<div><code class="muted">${id}</code></div>`,
    role,
    workspace
      ? `${organization}/${workspace.name}`
      : (organization ?? (role === "member" ? "Your teams" : "The whole server")),
    time(expiresAt),
    html`<div class="row end">${apiForm(request, `DELETE /tokens/${id}`, form)}</div>`,
  ];
}
