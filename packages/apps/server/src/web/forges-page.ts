import { html } from "hono/html";
import { serviceProviders } from "../api/forge-resources.js";
import { organizationMember } from "../http/finders.js";
import { type Route, route } from "../http/route.js";
import { withPrefix } from "../ids.js";
import { may } from "../security/access.js";
import { type ForgeConnection, listConnections } from "../store/forge-connections.js";
import { apiForm, choiceField, deleteButton, field, hidden, textArea, textField } from "./api-forms.js";
import { connectionNotices } from "./forge-notices.js";
import { type Html, notice, table } from "./layout.js";
import { type OrganizationPageRequest, sendOrganizationTab } from "./organization-frame.js";
import { shown } from "./shown-values.js";
import { knownHostSection, sshKeySection } from "./ssh-key-forms.js";

export const forgesPage: Route = route("GET /app/:organization/@forges", "read", organizationMember, showForges);

async function showForges(request: OrganizationPageRequest): Promise<Response> {
  const { database, organization, token } = request;
  const mayManage = may(token, "manage-vcs", { organization });
  const connections = await listConnections(database, organization);
  const rows = connections.map((connection) => [
    titleOf(connection),
    connection.url,
    html`<code>${withPrefix("ot", connection.id)}</code>`,
    html`Their own repository${connection.readableRepositories.map((pattern) => html`, <code>${pattern}</code>`)}`,
    mayManage && buttons(request, connection),
  ]);
  const warnings = connections
    .filter(({ readableRepositories }) => readableRepositories.includes("*"))
    .map((connection) =>
      notice(
        "attention",
        html`Whoever may plan in a workspace that uses the connection <b>${titleOf(connection)}</b> can read every repository that its token reads.
          Narrow its readable repositories from <code>*</code> to those that runs need. The audit log shows what they fetch.`,
      ),
    );
  const failures = await Promise.all(connections.map((each) => connectionNotices(request, each, titleOf(each))));
  const body = html`${failures.flat()}${warnings}${table(["Name", "Address", "Token ID", "Runs may read", ""], rows, "No forge is connected.")}
    ${mayManage && connectForms(request)}${await sshKeySection(request)}${await knownHostSection(request)}`;
  return sendOrganizationTab(request, "Forges", body);
}

function titleOf({ name, appId, serviceProvider }: ForgeConnection): string | undefined {
  return name || (appId === null ? serviceProviders[serviceProvider]?.title : `GitHub App ${appId}`);
}

function buttons(request: OrganizationPageRequest, { id, appId, readableRepositories }: ForgeConnection): Html {
  const dialog = (heading: string, fields: Html): Html =>
    apiForm(request, `PATCH /oauth-clients/${id}`, { opener: heading, heading, button: "Save" }, fields);
  return html`<div class="row end">${dialog("Readable repositories", readableField(readableRepositories))}
    ${appId === null ? dialog("Replace the token", tokenField()) : dialog("Replace the key", keyField())}
    ${deleteButton(request, `/oauth-clients/${id}`, "this connection, and disconnect its workspaces")}</div>`;
}

function connectForms(request: OrganizationPageRequest): Html {
  const endpoint = `POST /organizations/${request.organization}/oauth-clients` as const;
  const fields = html`<div class="row">${textField("Name", "name")}${choiceField("Kind", "service-provider", Object.keys(serviceProviders))}</div>
    ${textField("Address, such as https://github.com", "http-url")}${tokenField()}${readableField([])}`;
  const appFields = html`${hidden("text:attributes.service-provider", "github")}${textField("Address", "http-url", "https://github.com")}
    ${textField("App ID", "key")}${keyField()}${readableField([])}`;
  const appForm = { opener: "Connect a GitHub App", heading: "Connect a GitHub App", button: "Connect the App" };
  return html`${apiForm(request, endpoint, { heading: "Connect a forge", button: "Connect" }, fields)}
    ${apiForm(request, endpoint, appForm, appFields)}`;
}

function readableField(patterns: readonly string[]): Html {
  return field(
    "Other repositories that runs may read",
    textArea("lines:attributes.readable-repositories", patterns.join("\n")),
    "For private modules and submodules. One a line, such as acme/network or acme/terraform-*. Whoever may plan can read them.",
  );
}

function tokenField(): Html {
  const name = "text:attributes.oauth-token-string";
  return field("Access token", html`<input type="password" name="${name}" required autocomplete="off">${shown(name)}`);
}

function keyField(): Html {
  return field("Private key", textArea("text:attributes.private-key"), "The text of the App's .pem file.");
}
