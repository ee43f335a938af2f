import { html } from "hono/html";
import { may } from "../security/access.js";
import { parseKnownHosts } from "../security/known-hosts.js";
import { listKnownHosts } from "../store/known-hosts.js";
import { listSshKeys, workspacesUsingKey } from "../store/ssh-keys.js";
import { findWorkspaces } from "../store/workspaces.js";
import { apiForm, type Choice, choiceField, deleteButton, field, textArea, textField } from "./api-forms.js";
import { counted } from "./describe.js";
import { type Html, table } from "./layout.js";
import type { OrganizationPageRequest } from "./organization-frame.js";
import type { WorkspacePageRequest } from "./workspace-frame.js";

/** For the organization's tab of forges. */
export async function sshKeySection(request: OrganizationPageRequest): Promise<Html> {
  const { database, organization, token } = request;
  const mayManage = may(token, "manage-vcs", { organization });
  const rows = await Array.fromAsync(await listSshKeys(database, organization), async ({ id, name }) => [
    name,
    html`<code>${id}</code>`,
    mayManage && deleteButton(request, `/ssh-keys/${id}`, `${name}${await usersOf(request, id)}`),
  ]);
  const fields = html`${textField("Name", "name")}${field("Private key", textArea("text:attributes.value"), "It must have no passphrase.")}`;
  const form = { opener: "New SSH key", heading: "New SSH key", button: "Add" };
  return html`<h2>SSH keys</h2>${table(["Name", "ID", ""], rows, "There are no keys for modules that runs fetch over SSH.")}
    ${mayManage && html`<div class="row below">${apiForm(request, `POST /organizations/${organization}/ssh-keys`, form, fields)}</div>`}`;
}

/** A clause that follows the key's name. It names only workspaces that the visitor sees. */
async function usersOf({ database, token }: OrganizationPageRequest, keyId: string): Promise<string> {
  const users = await findWorkspaces(database, await workspacesUsingKey(database, keyId));
  const names = users
    .filter((workspace) => may(token, "see", { workspace }))
    .map(({ name }) => name)
    .sort()
    .slice(0, 5);
  const rest =
    users.length > names.length
      ? [counted(users.length - names.length, names.length > 0 ? "other workspace" : "workspace")]
      : [];
  return users.length === 0 ? "" : `, the key of ${new Intl.ListFormat("en").format([...names, ...rest])}`;
}

/** For the organization's tab of forges. */
export async function knownHostSection(request: OrganizationPageRequest): Promise<Html> {
  const { database, organization, token } = request;
  const mayManage = may(token, "manage-vcs", { organization });
  const rows = (await listKnownHosts(database, organization)).map(({ id, name, value }) => [
    html`<span class="value">${name}</span>`,
    html`${parseKnownHosts(value).keys.map(({ description }) => html`<div class="value"><code>${description}</code></div>`)}`,
    mayManage && deleteButton(request, `/known-hosts/${id}`, name),
  ]);
  const help = "Paste the output of ssh-keyscan HOST. Compare it with the keys that the host's operator publishes.";
  const fields = field("Host keys", textArea("text:attributes.value", "", 5), help);
  const form = { opener: "New known host", heading: "New known host", button: "Add" };
  return html`<h2>Known hosts</h2>${table(["Host", "Fingerprints", ""], rows, "No host is listed. Runs fetch modules over SSH only from known hosts.")}
    ${mayManage && html`<div class="row below">${apiForm(request, `POST /organizations/${organization}/known-hosts`, form, fields)}</div>`}`;
}

/** For a workspace's settings. Empty if there is nothing to choose. */
export async function sshKeyForm(request: WorkspacePageRequest): Promise<Html | false> {
  const { database, workspace } = request;
  const keys = (await listSshKeys(database, workspace.organization)).map(({ id, name }): Choice => [id, name]);
  if (keys.length === 0) return false;
  const fields = choiceField("Runs fetch modules with", "id", [["", "No key"], ...keys], workspace.sshKeyId ?? "");
  return apiForm(
    request,
    `PATCH /workspaces/${workspace.id}/relationships/ssh-key`,
    { heading: "SSH key", button: "Assign" },
    fields,
  );
}
