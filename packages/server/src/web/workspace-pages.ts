import { html } from "hono/html";
import { sendState } from "../api/state-routes.js";
import { inRun, inStateVersion, inWorkspace } from "../http/finders.js";
import { pageRequest } from "../http/input.js";
import { type Route, route } from "../http/route.js";
import { startDriftCheck } from "../runs/drift.js";
import { unlockWorkspace } from "../runs/locks.js";
import { runPath } from "../runs/notify.js";
import { restoreState } from "../runs/states.js";
import { may } from "../security/access.js";
import { listRuns } from "../store/runs.js";
import { listStateVersions, type StateVersion } from "../store/state-versions.js";
import { workspaceForUpdate } from "../store/workspaces.js";
import { changeCounts, runTitle, statusBadge, workspacePath } from "./describe.js";
import { badge, pager, postButton, table, time } from "./layout.js";
import { backTo, sendTab, type WorkspacePageRequest } from "./workspace-frame.js";

const base = "/app/:organization/:workspace";

export const workspacePages: readonly Route[] = [
  route(`GET ${base}`, "read", inWorkspace, showRuns),
  route(`GET ${base}/runs`, "read", inWorkspace, showRuns),
  route(`POST ${base}/check-drift`, "plan", inWorkspace, async ({ database, http, token, workspace }) => {
    const run = await database.transaction(async (transaction) =>
      startDriftCheck(transaction, await workspaceForUpdate(transaction, workspace.id), token),
    );
    return http.redirect(runPath(workspace, run.id), 303);
  }),
  route(`POST ${base}/unlock`, "lock", inWorkspace, (request) => unlock(request, false)),
  route(`POST ${base}/force-unlock`, "admin", inWorkspace, (request) => unlock(request, true)),
  route(`GET ${base}/states`, "read-state-history", inWorkspace, async (request) => {
    const page = await listStateVersions(request.database, request.workspace.id, pageRequest(request));
    const rows = page.items.map((version) => versionRow(request, version));
    const headings = ["Serial", "Stored", "By", "Objects", ""];
    return sendTab(
      request,
      "States",
      html`${table(headings, rows, "The workspace has no state yet.")}${pager(request, page)}`,
    );
  }),
  route(`GET ${base}/states/:version`, "read-state-history", inStateVersion, (request) => {
    request.http.header(
      "Content-Disposition",
      `attachment; filename="${request.workspace.name}.${request.version.serial}.tfstate"`,
    );
    return sendState(request, request.version);
  }),
  route(`POST ${base}/states/:version/restore`, "write-state", inStateVersion, async (request) => {
    await restoreState(request.database, request.token, request.version);
    return backTo(request, "States");
  }),
];

/** Clients print links in the form that HCP Terraform has. */
export const aliasPages: readonly Route[] = [
  route("GET /app/:organization/workspaces/:workspace", "read", inWorkspace, (request) => backTo(request, "Runs")),
  route("GET /app/:organization/workspaces/:workspace/runs/:run", "read", inRun, ({ http, workspace, run }) =>
    http.redirect(runPath(workspace, run.id)),
  ),
];

async function unlock(request: WorkspacePageRequest, force: boolean): Promise<Response> {
  const { database, workspace, token } = request;
  await database.transaction((transaction) => unlockWorkspace(transaction, workspace.id, token, force));
  return backTo(request, "Runs");
}

async function showRuns(request: WorkspacePageRequest): Promise<Response> {
  const { database, workspace } = request;
  const page = await listRuns(database, workspace, pageRequest(request));
  const rows = page.items.map((run) => [
    html`<a class="name" href="${runPath(workspace, run.id)}">${runTitle(run)}</a>`,
    statusBadge(run),
    changeCounts(run),
    run.createdBy,
    time(run.createdAt),
  ]);
  const empty = html`There is no run yet. Start one with <code>terraform apply</code>.`;
  return sendTab(
    request,
    "Runs",
    html`${table(["Run", "Status", "Changes", "By", "Started"], rows, empty)}${pager(request, page)}`,
  );
}

function versionRow({ workspace, token }: WorkspacePageRequest, version: StateVersion): readonly unknown[] {
  const { id, serial, runId, restoredFrom, createdBy, createdAt, resourceCount } = version;
  const path = `${workspacePath(workspace)}/states/${id}`;
  const isCurrent = id === workspace.stateVersionId;
  const question = `Make serial ${serial} the current state? No object changes, and objects that were created since are forgotten.`;
  const restore =
    !isCurrent && may(token, "write-state", { workspace }) && postButton(`${path}/restore`, "Restore", question);
  return [
    html`${serial} ${isCurrent && badge("good", "Current")} ${restoredFrom !== null && badge("neutral", "Restored")}`,
    time(createdAt),
    runId === null ? createdBy : html`<a href="${runPath(workspace, runId)}">Run by ${createdBy}</a>`,
    resourceCount,
    html`<div class="row end">${restore}<a href="${path}">Download</a></div>`,
  ];
}
