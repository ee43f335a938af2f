import { html } from "hono/html";
import { withPool } from "../api/pool-routes.js";
import { type AuthenticatedRequest, existing, param, type Route, route } from "../http/route.js";
import { loadOfPools, queuedJobs } from "../pools/pool-queue.js";
import { runPath } from "../runs/notify.js";
import { may } from "../security/access.js";
import { runningJobs } from "../store/jobs.js";
import { listPoolTokens } from "../store/pool-tokens.js";
import { allowsWorkspace, type Pool } from "../store/pools.js";
import { findRuns } from "../store/runs.js";
import { runningWorkers } from "../store/workers.js";
import { findWorkspaces, selectWorkspaces, type Workspace } from "../store/workspaces.js";
import { apiForm, textField } from "./api-forms.js";
import { statusBadge, workspacePath } from "./describe.js";
import { ago, badge, type Html, live, table, time } from "./layout.js";
import { sendOrganizationTab, tabHeading } from "./organization-frame.js";
import { describeScope, scopeFields } from "./scope-fields.js";
import { loadWording, triggerMessagesOf } from "./wording.js";

type PoolPageRequest = AuthenticatedRequest & { readonly pool: Pool };

async function inOrganization(request: AuthenticatedRequest) {
  const found = await withPool(request);
  return found?.organization === param(request, "organization") ? found : undefined;
}

export const poolPage: Route = route("GET /app/:organization/@pools/:pool", "read", inOrganization, async (request) => {
  const { database, organization, pool, token } = request;
  const { waiting, running } = existing((await loadOfPools(database, [pool]))[0]);
  const mayManage = may(token, "manage-pools", { organization });
  const form = { opener: "Limit", heading: `Who may use ${pool.name}`, button: "Save" };
  const limit = mayManage && apiForm(request, `PATCH /agent-pools/${pool.id}`, form, await scopeFields(request, pool));
  const users = await selectWorkspaces(database).where("poolId", "=", pool.id).orderBy("name").execute();
  const visible = users.filter((workspace) => may(token, "read", { workspace }));
  const jobs = html`<h2>Workers</h2>${await workerTable(request)}<h2>Queue</h2>${await queueTable(request, visible)}`;
  const body = html`${live("load", tabHeading(pool.name, `Jobs: ${running} running, ${waiting} waiting for a worker.`))}
    <div class="row"><span>Open to: <b>${await describeScope(request, pool)}</b></span>${limit}</div>
    ${live("jobs", jobs)}
    <h2>Used by</h2>${userTable(pool, visible, users.length)}
    ${mayManage && (await tokenSection(request))}`;
  return sendOrganizationTab(request, "Pools", body);
});

async function workerTable({ database, pool, token }: PoolPageRequest): Promise<Html> {
  const jobs = await runningJobs(database, [pool.id]);
  const workspaceIds = jobs.map(({ workspaceId }) => workspaceId);
  const workspaces = await findWorkspaces(database, workspaceIds);
  const showJob = ({ action, runId, workspaceId }: (typeof jobs)[number]): Html => {
    const verb = action === "plan" ? "Planning" : "Applying";
    const workspace = workspaces.find(({ id }) => id === workspaceId);
    if (workspace === undefined || !may(token, "read", { workspace }))
      return html`<div>${verb} another workspace</div>`;
    return html`<div><a href="${runPath(workspace, runId)}">${verb} ${workspace.name}</a></div>`;
  };
  const rows = (await runningWorkers(database, pool.id)).map(({ id, version, tokenId, seenAt }) => {
    const own = jobs.filter(({ workerId }) => workerId === id);
    return [
      html`<span class="name">${id}</span>`,
      version,
      tokenId === null ? "The database" : "A token",
      own.length > 0 ? own.map(showJob) : html`<span class="muted">Idle</span>`,
      ago(seenAt),
    ];
  });
  const whenEmpty = `No worker is running.${jobs.length > 0 ? " Start one, which takes over the jobs of those that have gone." : ""}`;
  return table(["Worker", "Version", "Holds", "Jobs", "Last seen"], rows, whenEmpty);
}

const mostRows = 100;

async function queueTable(request: PoolPageRequest, visible: readonly Workspace[]): Promise<Html> {
  const { database, pool } = request;
  const ids = (await queuedJobs(database, [pool.id])).map(({ runId }) => runId);
  const runs = new Map((await findRuns(database, ids)).map((run) => [run.id, run]));
  const waiting = ids.flatMap((id) => runs.get(id) ?? []).filter(({ endedAt }) => endedAt === null);
  const listed = waiting.slice(0, mostRows);
  const wording = await loadWording(request, pool.organization, triggerMessagesOf(listed));
  const rows = listed.map((run) => {
    const workspace = visible.find(({ id }) => id === run.workspaceId);
    if (workspace === undefined) return ["A run of another workspace", "", "", ago(run.createdAt)];
    const title = html`<a class="name" href="${runPath(workspace, run.id)}">${wording.title(run)}</a>`;
    return [title, workspace.name, statusBadge(run), ago(run.createdAt)];
  });
  return table(["Run", "Workspace", "Status", "Created"], rows, "No run is waiting for a worker.");
}

function userTable(pool: Pool, visible: readonly Workspace[], total: number): Html {
  const rows = visible
    .slice(0, mostRows)
    .map((workspace) => [
      html`<a class="name" href="${workspacePath(workspace)}">${workspace.name}</a>`,
      allowsWorkspace(pool, workspace) ? badge("good", "Allowed") : badge("bad", "Not allowed"),
    ]);
  const rest = total > rows.length ? [[`Other workspaces: ${total - rows.length}`, ""]] : [];
  return table(["Workspace", "Access"], [...rows, ...rest], "No workspace has chosen this pool.");
}

async function tokenSection(request: PoolPageRequest): Promise<Html> {
  const { database, pool, url } = request;
  const revoke = { button: "Revoke", look: "quiet", question: "Revoke this token, and end its workers?" } as const;
  const rows = (await listPoolTokens(database, pool.id)).map(({ id, description, createdAt, usedAt }) => [
    description || id,
    time(createdAt),
    usedAt === null ? "Never" : ago(usedAt),
    html`<div class="row end">${apiForm(request, `DELETE /authentication-tokens/${id}`, revoke)}</div>`,
  ]);
  const form = { opener: "New token", heading: "New token for this pool's workers", button: "Create" };
  const description = textField("Description", "description");
  return html`<h2>Tokens</h2>
    <p class="muted">A token receives the variables and states of this pool's runs. Start a worker with
      <code>LANDFORM_WORKER_TOKEN=… landform worker -server=${url}</code></p>
    ${table(["Description", "Created", "Last used", ""], rows, "This pool has no tokens.")}
    <div class="row below">${apiForm(request, `POST /agent-pools/${pool.id}/authentication-tokens`, form, description)}</div>`;
}
