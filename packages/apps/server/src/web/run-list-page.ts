import { html } from "hono/html";
import { z } from "zod";
import type { RunKind, RunStatus } from "../database/schema.js";
import { organizationMember } from "../http/finders.js";
import { pageRequest, validated } from "../http/input.js";
import { type Route, route } from "../http/route.js";
import { describeGroup, type GroupView, type MemberView } from "../runs/group/describe-group.js";
import { groupPath, runPath } from "../runs/notify.js";
import { runSearchOf } from "../runs/words/knowledge.js";
import { may } from "../security/access.js";
import { findConfigurations } from "../store/configurations.js";
import { listProjects, type Project } from "../store/projects.js";
import { listVisibleRuns, type RunListFilter } from "../store/run-list.js";
import type { Run } from "../store/runs.js";
import { findWorkspaces, type Workspace } from "../store/workspaces.js";
import { type Choice, select } from "./api-forms.js";
import { authorOf, changeCounts, statusBadge, workspacePath } from "./describe.js";
import { groupTags } from "./group/group-links.js";
import { groupBadge, groupTitle, totalCounts } from "./group/group-page.js";
import { holdSummary } from "./hold-reason.js";
import { ago, type Html, live, olderLink, table } from "./layout.js";
import { type OrganizationPageRequest, sendOrganizationTab, tabHeading, tabPath } from "./organization-frame.js";
import { loadWording, triggerMessagesOf, type Wording } from "./wording.js";

/** By the value in the query: the text of the choice, and what it admits. */
type Choices<Value> = ReadonlyMap<string, readonly [text: string, values: readonly Value[]]>;

const statusChoices: Choices<RunStatus> = new Map([
  ["", ["Any status", []]],
  ["approval", ["Needs approval", ["planned", "planned_and_saved"]]],
  ["running", ["In progress", ["plan_queued", "planning", "confirmed", "apply_queued", "applying"]]],
  ["waiting", ["Waiting", ["pending"]]],
  ["failed", ["Failed", ["errored"]]],
  ["applied", ["Applied", ["applied"]]],
  ["planned", ["Planned", ["planned_and_finished"]]],
  ["stopped", ["Discarded or canceled", ["discarded", "canceled"]]],
]);

/** Scheduled drift checks would crowd out the runs that people have started. */
const kindChoices: Choices<RunKind> = new Map([
  ["", ["Applies and plans", ["apply", "saved", "speculative"]]],
  ["apply", ["Applies", ["apply", "saved"]]],
  ["plan", ["Plans only", ["speculative"]]],
  ["drift", ["Drift checks", ["drift"]]],
]);

const text = z.string().trim().default("");

const listQuery = z.object({
  search: text,
  workspace: text,
  status: z.enum([...statusChoices.keys()]).default(""),
  kind: z.enum([...kindChoices.keys()]).default(""),
  project: text,
  before: text,
});
type ListQuery = z.infer<typeof listQuery>;

export const runListPage: Route = route("GET /app/:organization/@runs", "read", organizationMember, async (request) => {
  const { database, http, organization, token } = request;
  const query = validated(listQuery, http.req.query());
  const scope = { organization, holder: token };
  const filter = filterOf(query, await runSearchOf(database, scope, query.search));
  const [{ items, hasMore }, allProjects] = await Promise.all([
    listVisibleRuns(database, scope, filter, pageRequest(request, 50).size),
    listProjects(database, organization),
  ]);
  const workspaces = await findWorkspaces(
    database,
    items.map(({ workspaceId }) => workspaceId),
  );
  const configurations = await findConfigurations(
    database,
    items.map(({ configurationId }) => configurationId),
  );
  const tags = await groupTags(request, organization, items);
  const wording = await loadWording(request, organization, [...triggerMessagesOf(items), ...items.map(holdSummary)]);
  const rows: (readonly unknown[])[] = [];
  for (const run of items) {
    const workspace = workspaces.find(({ id }) => id === run.workspaceId);
    if (workspace === undefined || !may(token, "read", { workspace })) continue;
    const author = authorOf(run, configurations.find(({ id }) => id === run.configurationId)?.ingress);
    const view =
      run.groupId === null || !filter.collapsesGroups ? undefined : await describeGroup(database, run.groupId, token);
    const affected = view?.members.filter(({ state }) => state !== "unchanged") ?? [];
    rows.push(
      view && affected.length > 1
        ? groupRow(view, affected, author, wording)
        : runRow(run, workspace, author, tags.get(run.id), wording),
    );
  }
  const projects = allProjects.filter((project) => may(token, "read-project", { project }));
  const whenEmpty = isFiltered(query) ? "No run matches." : "There is no run yet.";
  const list = table(["Run", "Workspace", "Status", "Changes", "By", "Started"], rows, whenEmpty, "runs", "compact");
  const body = html`${tabHeading("Runs", "Of all workspaces that you may read, the newest first.")}
    ${filterForm(request, query, projects)}
    ${live("runs", html`${list}${hasMore && olderLink(request, items.at(-1)?.id)}`)}`;
  return sendOrganizationTab(request, "Runs", body);
});

function filterOf(
  { workspace, status, kind, project, before }: ListQuery,
  search: RunListFilter["search"],
): RunListFilter {
  return {
    workspaces: { namePart: workspace, projectId: project },
    statuses: statusChoices.get(status)?.[1] ?? [],
    kinds: kindChoices.get(kind)?.[1] ?? [],
    search,
    before,
    // Whoever filters by workspace looks for its own runs.
    collapsesGroups: workspace === "",
  };
}

function isFiltered(query: ListQuery): boolean {
  return Object.values(query).some((value) => value !== "");
}

function filterForm({ organization }: OrganizationPageRequest, query: ListQuery, projects: readonly Project[]): Html {
  const textsOf = (choices: Choices<string>) => Array.from(choices, ([value, [label]]): Choice => [value, label]);
  const projectChoices = projects.map((each): Choice => [each.id, each.name]);
  return html`<form class="row filters" role="search">
    <input type="search" name="search" value="${query.search}" placeholder="Message, author or ID" aria-label="Search">
    <input type="search" name="workspace" value="${query.workspace}" placeholder="Workspace" aria-label="Workspace">
    ${select("status", textsOf(statusChoices), query.status, "Status")}${select("kind", textsOf(kindChoices), query.kind, "Kind")}
    ${projects.length > 1 && select("project", [["", "All projects"], ...projectChoices], query.project, "Project")}
    <button>Filter</button>${isFiltered(query) && html`<a href="${tabPath(organization, "Runs")}">Clear</a>`}
  </form>`;
}

function runRow(
  run: Run,
  workspace: Workspace,
  author: string,
  groupTag: Html | undefined,
  wording: Wording,
): readonly unknown[] {
  const reason = holdSummary(run);
  return [
    html`<a class="name" href="${runPath(workspace, run.id)}">${wording.title(run)}</a> ${groupTag}${reason && html`<div class="help reason">${wording.reason(reason)}</div>`}`,
    html`<a href="${workspacePath(workspace)}">${workspace.name}</a>`,
    statusBadge(run),
    changeCounts(run),
    author,
    ago(run.createdAt),
  ];
}

const mostNames = 3;

function groupRow(
  view: GroupView,
  affected: readonly MemberView[],
  author: string,
  wording: Wording,
): readonly unknown[] {
  const { group, members } = view;
  const links = affected
    .slice(0, mostNames)
    .map(
      ({ workspace }, index) => html`${index > 0 && ", "}<a href="${workspacePath(workspace)}">${workspace.name}</a>`,
    );
  const kind = group.kind === "plan" ? "Group of plans" : "Group";
  return [
    html`<a class="name" href="${groupPath(group)}">${wording.message(groupTitle(view))}</a> <span class="tag">${kind}</span>`,
    html`${links}${affected.length > mostNames && ` and ${affected.length - mostNames} more`}`,
    groupBadge(view),
    totalCounts(members),
    author,
    ago(group.createdAt),
  ];
}
