import { html } from "hono/html";
import { anyToken, organizationMember, wholeOrganization } from "../http/finders.js";
import { pageRequest } from "../http/input.js";
import { type Route, route } from "../http/route.js";
import { listAuditEvents } from "../store/audit-events.js";
import { listOrganizations } from "../store/organizations.js";
import { listPolicies } from "../store/policies.js";
import { ago, badge, sendPage, table, time } from "./layout.js";
import { sendOrganizationTab, tabHeading } from "./organization-frame.js";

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
  route("GET /app/:organization/@policies", "read", organizationMember, async (request) => {
    const entries = (await listPolicies(request.database, request.organization)).map(
      ({ name, source, updatedBy, updatedAt }) => html`<details><summary><b>${name}</b>
        <span class="aside"></span><span class="muted">Changed by ${updatedBy} ${ago(updatedAt)}</span></summary><pre class="log">${source}</pre></details>`,
    );
    const list =
      entries.length > 0 ? html`<div class="entries">${entries}</div>` : html`<p class="empty">There is no policy.</p>`;
    const body = html`${tabHeading("Policies", "Each checks every plan, and again before its apply. They are uploaded through the API.")}${list}`;
    return sendOrganizationTab(request, "Policies", body);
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
    const list = table(["When", "Who", "Request", "What", ""], rows, "Nothing has been changed yet.", "audit");
    return sendOrganizationTab(
      request,
      "Audit log",
      html`${tabHeading("Audit log", "Each request that could change something, from the API or these pages, and each repository that a run has fetched.")}${list}${older}`,
    );
  }),
];
