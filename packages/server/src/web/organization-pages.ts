import { html } from "hono/html";
import { anyToken, organizationMember, wholeOrganization } from "../http/finders.js";
import { pageRequest } from "../http/input.js";
import { type Route, route } from "../http/route.js";
import { runPath } from "../runs/notify.js";
import { listAuditEvents } from "../store/audit-events.js";
import { listOrganizations } from "../store/organizations.js";
import { findRuns, type Run } from "../store/runs.js";
import { listWorkspaces } from "../store/workspace-list.js";
import type { Workspace } from "../store/workspaces.js";
import { driftBadge, statusBadge, workspacePath } from "./describe.js";
import { badge, checkbox, pager, sendPage, table, time } from "./layout.js";
import { sendOrganizationTab } from "./organization-frame.js";

export const organizationPages: readonly Route[] = [
  route("GET /app", "read", anyToken, async (request) => {
    const organizations = await listOrganizations(request.database, request.token);
    const [only] = organizations;
    if (only !== undefined && organizations.length === 1) return request.http.redirect(`/app/${only.name}`);
    const rows = organizations.map(({ name, workspaceCount }) => [
      html`<a href="/app/${name}">${name}</a>`,
      workspaceCount,
    ]);
    const body = html`<h1>Organizations</h1>${table(["Name", "Workspaces"], rows, "You are in no organization yet.")}`;
    return sendPage(request, { title: "Organizations", body });
  }),
  route("GET /app/:organization", "read", organizationMember, async (request) => {
    const { database, http, organization, token } = request;
    const filter = {
      namePart: http.req.query("name") ?? "",
      isDrifted: http.req.query("drifted") === "on",
      projectId: http.req.query("project"),
    };
    const page = await listWorkspaces(database, { organization, holder: token }, filter, pageRequest(request, 50));
    const runs = await findRuns(
      database,
      page.items.flatMap(({ latestRunId }) => latestRunId ?? []),
    );
    const rows = page.items.map((workspace) =>
      rowOf(
        workspace,
        runs.find(({ id }) => id === workspace.latestRunId),
      ),
    );
    const firstSteps = html`There is no workspace yet. Add <code>cloud { workspaces { name = "example" } }</code> to a
      <code>terraform</code> block, and run <code>terraform init</code>.`;
    const body = html`<div class="heading">
        <h1>Workspaces <span class="muted">${page.total}</span></h1>
        <form class="row" role="search">
          <input type="search" name="name" value="${filter.namePart}" placeholder="Name" aria-label="Name">
          ${checkbox("drifted", "Drifted", filter.isDrifted)}<button>Filter</button>
        </form>
      </div>
      ${table(["Name", "Latest run", "Drift", "Objects"], rows, request.record.workspaceCount === 0 ? firstSteps : "No workspace matches.")}
      ${pager(request, page)}`;
    return sendOrganizationTab(request, "Workspaces", body);
  }),
  route("GET /app/:organization/@audit", "own", wholeOrganization, async (request) => {
    const page = pageRequest(request, 50);
    const { items, hasMore } = await listAuditEvents(request.database, request.organization, page);
    const rows = items.map(({ createdAt, actor, request: line, subject, members, status }) => [
      time(createdAt),
      actor,
      html`<code class="value">${line}</code>`,
      html`${subject} <span class="muted">${members.join(", ")}</span>`,
      status === null ? badge("attention", "Unknown") : status < 400 ? badge("good", "Done") : badge("bad", "Refused"),
    ]);
    const older = hasMore && html`<nav class="pager"><a href="?page[number]=${page.number + 1}">Older</a></nav>`;
    const list = table(["When", "Who", "Request", "What", ""], rows, "Nothing has been changed yet.");
    return sendOrganizationTab(request, "Audit log", html`${list}${older}`);
  }),
];

function rowOf(workspace: Workspace, run: Run | undefined): readonly unknown[] {
  const { name, lockTokenId, tags, tagNames, resourceCount } = workspace;
  return [
    html`<a class="name" href="${workspacePath(workspace)}">${name}</a> ${lockTokenId !== null && badge("neutral", "Locked")}
      ${Object.entries({ ...Object.fromEntries(tagNames.map((key) => [key, ""])), ...tags }).map(([key, value]) => html`<span class="tag">${value === "" ? key : `${key}: ${value}`}</span>`)}`,
    run
      ? html`<a href="${runPath(workspace, run.id)}">${statusBadge(run)}</a> ${time(run.createdAt)}`
      : html`<span class="muted">None</span>`,
    driftBadge(workspace),
    resourceCount,
  ];
}
