import { html } from "hono/html";
import { inRun, inWorkspace } from "../http/finders.js";
import { pageRequest } from "../http/input.js";
import { type Route, route } from "../http/route.js";
import { runPath } from "../runs/notify.js";
import { findConfigurations } from "../store/configurations.js";
import { findLink } from "../store/repository-links.js";
import { listRuns } from "../store/runs.js";
import { authorOf, changeCounts, statusBadge, workspacePath } from "./describe.js";
import { groupTags } from "./group/group-links.js";
import { ago, live, pager, table } from "./layout.js";
import { loadWording, triggerMessagesOf } from "./wording.js";
import { sendTab, type WorkspacePageRequest } from "./workspace-frame.js";

const base = "/app/:organization/:workspace";

export const workspacePages: readonly Route[] = [
  route(`GET ${base}`, "read", inWorkspace, showRuns),
  route(`GET ${base}/runs`, "read", inWorkspace, showRuns),
];

/** Clients print links in the form that HCP Terraform has. */
export const aliasPages: readonly Route[] = [
  route("GET /app/:organization/workspaces/:workspace", "read", inWorkspace, ({ http, workspace }) =>
    http.redirect(workspacePath(workspace), 303),
  ),
  route("GET /app/:organization/workspaces/:workspace/runs/:run", "read", inRun, ({ http, workspace, run }) =>
    http.redirect(runPath(workspace, run.id)),
  ),
];

async function showRuns(request: WorkspacePageRequest): Promise<Response> {
  const { database, workspace } = request;
  const page = await listRuns(database, workspace, pageRequest(request));
  const groups = await groupTags(request, workspace.organization, page.items);
  const configurations = await findConfigurations(
    database,
    page.items.map(({ configurationId }) => configurationId),
  );
  const wording = await loadWording(request, workspace.organization, triggerMessagesOf(page.items));
  const rows = page.items.map((run) => [
    html`<a class="name" href="${runPath(workspace, run.id)}">${wording.title(run)}</a> ${groups.get(run.id)}`,
    statusBadge(run),
    changeCounts(run),
    authorOf(run, configurations.find(({ id }) => id === run.configurationId)?.ingress),
    ago(run.createdAt),
  ]);
  const block = `cloud {\n  hostname     = "${new URL(request.url).host}"\n  organization = "${workspace.organization}"\n  workspaces { name = "${workspace.name}" }\n}`;
  const first = (await findLink(database, workspace.id))
    ? "Push a commit to the repository"
    : html`<a href="${workspacePath(workspace)}/repository">Connect a repository</a>`;
  const empty = html`There is no run yet. ${first}, or add this to
    a <code>terraform</code> block and run <code>init</code> and <code>apply</code>: <code class="secret">${block}</code>`;
  const list = table(["Run", "Status", "Changes", "By", "Started"], rows, empty, "compact");
  return sendTab(request, "Runs", live("runs", html`${list}${pager(request, page)}`));
}
