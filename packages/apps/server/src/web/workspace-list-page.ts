import { html } from "hono/html";
import { z } from "zod";
import { organizationMember } from "../http/finders.js";
import { pageRequest, validated } from "../http/input.js";
import { type Route, route } from "../http/route.js";
import { behindReasons } from "../runs/behind/reasons.js";
import { may } from "../security/access.js";
import { halfAppliedWorkspaces } from "../store/half-applied.js";
import { listProjects, type Project } from "../store/projects.js";
import type { Run } from "../store/runs.js";
import {
  countByStatus,
  listWorkspaces,
  needsAttention,
  type WorkspaceFilter,
  type WorkspaceStatus,
  workspaceStatuses,
} from "../store/workspace-list.js";
import { staysBehind, type Workspace } from "../store/workspaces.js";
import { apiForm, type Choice, linkField, select, textField } from "./api-forms.js";
import { tagLinks, workspacePath } from "./describe.js";
import { holdSummary } from "./hold-reason.js";
import { ago, type Html, live, pager, type Tone, table } from "./layout.js";
import { type OrganizationPageRequest, sendOrganizationTab, tabPath } from "./organization-frame.js";
import { restoreHoldNotice } from "./restore-notice.js";
import { loadWording, triggerMessagesOf, type Wording } from "./wording.js";
import { statusBadges, withCurrentRuns } from "./workspace-status.js";

const statusTexts: Readonly<Record<WorkspaceStatus, string>> = {
  approval: "Needs approval",
  failed: "Failed",
  behind: "Behind",
  drifted: "Drifted",
  checks: "Failed checks",
  running: "In progress",
  locked: "Locked",
};

const tiles: readonly (readonly [WorkspaceStatus, Tone])[] = [
  ["approval", "attention"],
  ["failed", "bad"],
  ["behind", "attention"],
  ["drifted", "attention"],
  ["checks", "bad"],
];

const orders = [
  ["status", "Sort by status"],
  ["name", "Sort by name"],
  ["project", "Sort by project"],
  ["tag", "Sort by first tag"],
  ["-current-run.created-at", "Sort by latest run"],
] as const;

const listQuery = z.object({
  name: z.string().trim().default(""),
  status: z.enum(["", ...workspaceStatuses]).default(""),
  project: z.string().default(""),
  tag: z.string().default(""),
  sort: z.enum(orders.map(([order]) => order)).default("status"),
});
type ListQuery = z.infer<typeof listQuery>;

export const workspaceListPage: Route = route("GET /app/:organization", "read", organizationMember, async (request) => {
  const { database, http, organization, record, token } = request;
  const query = validated(listQuery, http.req.query());
  const halfAppliedIds = await halfAppliedWorkspaces(database, organization);
  const isHalfApplied = ({ id }: Workspace): boolean => halfAppliedIds.includes(id);
  const [place, filter] = [
    { organization, holder: token },
    { ...filterOf(query), halfAppliedIds },
  ];
  const [page, counts, allProjects] = await Promise.all([
    listWorkspaces(database, place, { ...filter, status: query.status || undefined }, pageRequest(request, 50)),
    countByStatus(database, place, filter),
    listProjects(database, organization),
  ]);
  const projects = allProjects.filter((project) => may(token, "read-project", { project }));
  const [{ listed, wording }, reasons, restoreNotice] = await Promise.all([
    withRunsInWords(request, page.items),
    behindReasons(
      database,
      page.items.filter((workspace) => staysBehind(workspace) && may(token, "read", { workspace })),
      token,
    ),
    restoreHoldNotice(request),
  ]);
  const firstSteps = html`There is no workspace yet. <code>init</code> creates the one that a <code>cloud</code> block names.`;
  const section = (heading: string | false, entries: typeof listed): Html => {
    const rows = entries.map(([workspace, run]) => {
      const current = currentRunCell(run, holdOf(request, workspace, run), reasons.get(workspace.id), wording);
      return rowOf(workspace, run, isHalfApplied(workspace), current, projects);
    });
    const whenEmpty = record.workspaceCount === 0 ? firstSteps : "No workspace matches.";
    return html`${heading && html`<h2>${heading}</h2>`}${table(["Workspace", "Status", "Current run", "Project", "Objects"], rows, whenEmpty, "workspaces", "compact")}`;
  };
  const urgent =
    query.sort === "status" && !query.status
      ? listed.filter(([each]) => needsAttention(each) || isHalfApplied(each))
      : [];
  const others = listed.slice(urgent.length);
  const lists = html`${urgent.length > 0 && section("Needs attention", urgent)}
    ${urgent.length === 0 ? section(false, others) : others.length > 0 && section("Everything else", others)}
    ${pager(request, page)}`;
  const body = html`<div class="heading">
      ${live("total", html`<h1>Workspaces <span class="muted">${page.total}</span></h1>`)}${creationForm(request, projects, query)}
    </div>
    ${restoreNotice}
    ${record.workspaceCount > 0 && html`${live("tiles", statusTiles(query, counts))}${filterForm(request, query, projects)}`}
    ${live("workspaces", lists)}`;
  return sendOrganizationTab(request, "Workspaces", body);
});

/** The current runs, and the words for their titles and reasons. No query is made for a single row. */
async function withRunsInWords(request: OrganizationPageRequest, workspaces: readonly Workspace[]) {
  const listed = await withCurrentRuns(request.database, workspaces);
  const wording = await loadWording(request, request.organization, [
    ...triggerMessagesOf(listed.flatMap(([, run]) => run ?? [])),
    ...listed.map(([workspace, run]) => holdOf(request, workspace, run)),
  ]);
  return { listed, wording };
}

function holdOf({ token }: OrganizationPageRequest, workspace: Workspace, run: Run | undefined): string | undefined {
  const summary = holdSummary(run);
  return summary && may(token, "read", { workspace }) ? summary : undefined;
}

/** Tags are separated by commas, and each is a name or `KEY=VALUE`. */
function filterOf({ name, project, tag, sort }: ListQuery): WorkspaceFilter {
  const tags = tag.split(",").flatMap((each) => (each.trim() === "" ? [] : [each.trim().split(/=(.*)/)]));
  return {
    namePart: name,
    projectId: project,
    tagNames: tags.flatMap(([key = "", value]) => (value ? [] : key)),
    tagValues: tags.flatMap(([key = "", value]) => (value ? [[key, value] as const] : [])),
    order: sort,
  };
}

/** A tile turns its filter on, or off again. */
function statusTiles(query: ListQuery, counts: ReadonlyMap<WorkspaceStatus, number>): Html {
  const links = tiles.map(([status, tone]) => {
    const [count, isChosen] = [counts.get(status) ?? 0, query.status === status];
    const target = Object.entries({ ...query, status: isChosen ? "" : status }).filter(([, value]) => value !== "");
    return html`<a href="?${new URLSearchParams(target).toString()}" aria-current="${isChosen}">
      <b class="${count > 0 ? tone : "muted"}">${count}</b> ${statusTexts[status]}</a>`;
  });
  return html`<nav class="tiles" aria-label="Needs attention">${links}</nav>`;
}

function filterForm({ organization }: OrganizationPageRequest, query: ListQuery, projects: readonly Project[]): Html {
  const { name, status, project, tag, sort } = query;
  const projectChoices = projects.map((each): Choice => [each.id, each.name]);
  return html`<form class="row filters" role="search">
    <input type="search" name="name" value="${name}" placeholder="Search by name" aria-label="Name">
    <input type="search" name="tag" value="${tag}" placeholder="Tag or key=value" aria-label="Tag">
    ${select("status", [["", "Any status"], ...Object.entries(statusTexts)], status, "Status")}
    ${projects.length > 1 && select("project", [["", "All projects"], ...projectChoices], project, "Project")}
    ${select("sort", orders, sort, "Order")}<button>Filter</button>
    ${name + status + project + tag !== "" && html`<a href="${tabPath(organization, "Workspaces")}">Clear</a>`}
  </form>`;
}

function rowOf(
  workspace: Workspace,
  run: Run | undefined,
  isHalfApplied: boolean,
  current: Html,
  projects: readonly Project[],
): readonly unknown[] {
  const project = projects.find(({ id }) => id === workspace.projectId);
  return [
    html`<a class="name" href="${workspacePath(workspace)}">${workspace.name}</a> ${tagLinks(workspace, project?.tags)}`,
    statusBadges(workspace, run, isHalfApplied),
    current,
    project && html`<a class="muted" href="?project=${project.id}">${project.name}</a>`,
    workspace.resourceCount,
  ];
}

function currentRunCell(
  run: Run | undefined,
  holdReason: string | undefined,
  behindReason: string | undefined,
  wording: Wording,
): Html {
  const title = run && wording.title(run);
  const current = run
    ? html`<div class="run"><span title="${title}">${title}</span> ${ago(run.createdAt)}</div>`
    : html`<span class="muted">No run yet</span>`;
  const reasons = [holdReason && wording.reason(holdReason), behindReason];
  return html`${current}${reasons.map((reason) => reason && html`<div class="help reason">${reason}</div>`)}`;
}

function creationForm(request: OrganizationPageRequest, readable: readonly Project[], query: ListQuery): Html | false {
  const { organization, token } = request;
  const projects = readable.filter((project) => may(token, "create-workspaces", { project }));
  if (projects.length === 0) return false;
  const chosen = query.project || projects.find(({ isDefault }) => isDefault)?.id;
  const fields = html`${textField("Name", "name", "", 'Letters, digits, "-" and "_".')}
    ${linkField("Project", projects, "project", chosen)}${textField("Description (optional)", "description")}`;
  const form = { opener: "New workspace", look: "primary", heading: "New workspace", button: "Create" } as const;
  const back = `/app/${organization}/:name`;
  return apiForm(request, `POST /organizations/${organization}/workspaces`, { ...form, back }, fields);
}
