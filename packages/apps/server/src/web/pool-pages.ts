import { html } from "hono/html";
import { organizationMember } from "../http/finders.js";
import { type Route, route } from "../http/route.js";
import { may } from "../security/access.js";
import { allowsWorkspace, listPools, type WorkerScope } from "../store/pools.js";
import { findSharedScope } from "../store/shared-scopes.js";
import { apiForm, type Choice, choiceField, deleteButton, textField } from "./api-forms.js";
import { badge, type Html, table } from "./layout.js";
import { type OrganizationPageRequest, sendOrganizationTab, tabPath } from "./organization-frame.js";
import { poolPage } from "./pool-page.js";
import { describeScope, scopeFields } from "./scope-fields.js";
import type { WorkspacePageRequest } from "./workspace-frame.js";

const poolsPage: Route = route("GET /app/:organization/@pools", "read", organizationMember, async (request) => {
  const { database, organization, token } = request;
  const mayManage = may(token, "manage-pools", { organization });
  const rows = (await listPools(database, organization)).map(async (pool) => [
    html`<a class="name" href="${tabPath(organization, "Pools")}/${pool.id}">${pool.name}</a>`,
    badge(pool.workerCount > 0 ? "good" : "attention", `${pool.workerCount} running`),
    await describeScope(request, pool),
    mayManage && deleteButton(request, `/agent-pools/${pool.id}`, pool.name),
  ]);
  const empty = "There are no pools. A pool keeps a workspace's runs on the workers that reach its network.";
  const body = html`${table(["Name", "Workers", "Open to", ""], await Promise.all(rows), empty)}${mayManage && (await newPoolForm(request))}
    ${await sharedWorkersSection(request, mayManage)}`;
  return sendOrganizationTab(request, "Pools", body);
});

export const poolPages: readonly Route[] = [poolsPage, poolPage];

/** For a workspace's settings. Empty if there is nothing to choose. */
export async function poolForm(request: WorkspacePageRequest): Promise<Html | false> {
  const { database, workspace } = request;
  const all = await listPools(database, workspace.organization);
  const pools = all.filter((pool) => pool.id === workspace.poolId || allowsWorkspace(pool, workspace));
  if (pools.length === 0) return false;
  const choices = [["", "The workers without a pool"], ...pools.map(({ id, name }): Choice => [id, name])] as const;
  const chosen = workspace.poolId ?? "";
  const form = { heading: "Pool", button: "Choose" };
  return apiForm(
    request,
    `PATCH /workspaces/${workspace.id}`,
    form,
    choiceField("Runs execute on", "agent-pool-id", choices, chosen),
  );
}

const nobody: WorkerScope = { allowsAll: false, allowedWorkspaces: [], allowedProjects: [], excludedWorkspaces: [] };

async function newPoolForm(request: OrganizationPageRequest): Promise<Html> {
  const form = { opener: "New pool", heading: "New pool", button: "Create" };
  const fields = html`${textField("Name", "name")}${await scopeFields(request, nobody)}`;
  return html`<div class="row below">${apiForm(request, `POST /organizations/${request.organization}/agent-pools`, form, fields)}</div>`;
}

async function sharedWorkersSection(request: OrganizationPageRequest, mayManage: boolean): Promise<Html> {
  const { database, organization } = request;
  const scope = await findSharedScope(database, organization);
  const form = { opener: "Limit", heading: "Who may use the workers without a pool", button: "Save" };
  const endpoint = `PATCH /organizations/${organization}/shared-workers` as const;
  return html`<h2>Workers without a pool</h2>
    <p class="muted">They run beside the database, and execute the runs of the workspaces that choose no pool.</p>
    <div class="row"><span>Open to: <b>${await describeScope(request, scope)}</b></span>
      ${mayManage && apiForm(request, endpoint, form, await scopeFields(request, scope))}</div>`;
}
