import { html } from "hono/html";
import type { InWorkspace } from "../http/finders.js";
import type { AuthenticatedRequest } from "../http/route.js";
import { behindReasons } from "../runs/behind/reasons.js";
import { holdsLock } from "../runs/locks.js";
import { groupPath, runPath } from "../runs/notify.js";
import { may } from "../security/access.js";
import type { Permission } from "../security/permissions.js";
import { staysHalfApplied } from "../store/half-applied.js";
import { unstartedMembers } from "../store/run-groups.js";
import { findRun, type Run } from "../store/runs.js";
import { apiForm, type Form, field, fixedLink, hidden, select, switchField, textArea, textField } from "./api-forms.js";
import { configurationField } from "./configuration-field.js";
import { objectCount, statusBadge, tagLinks, trailTo, workspacePath } from "./describe.js";
import { repositoryNotice } from "./forge-notices.js";
import { holdSummary, holdTone } from "./hold-reason.js";
import { interruptionNotice } from "./interruption-notice.js";
import { ago, type Html, live, navigation, notice, sendPage } from "./layout.js";
import { unconfirmedNotice } from "./unconfirmed-notice.js";
import { loadWording, triggerMessagesOf } from "./wording.js";
import { workspaceFacts } from "./workspace-facts.js";

export type WorkspacePageRequest = AuthenticatedRequest & InWorkspace;
export type RunPageRequest = WorkspacePageRequest & { readonly run: Run };

/** The path of each, and the permission that it needs. */
type Tabs = Readonly<Record<string, readonly [string, Permission]>>;

const tabs = {
  Runs: ["", "read"],
  Outputs: ["/outputs", "read-outputs"],
  Resources: ["/resources", "read-state"],
  States: ["/states", "read-state-history"],
  Variables: ["/variables", "read-variables"],
  Dependencies: ["/dependencies", "read"],
  Settings: ["/settings", "read"],
} as const satisfies Tabs;

const settingsTabs = {
  General: ["/settings", "read"],
  Repository: ["/repository", "read"],
  Access: ["/access", "admin"],
  Triggers: ["/triggers", "admin"],
  Notifications: ["/notifications", "admin"],
} as const satisfies Tabs;

/** One tab of a workspace, below its name, its actions and what needs attention. */
export async function sendTab(
  request: WorkspacePageRequest,
  tab: keyof typeof tabs | keyof typeof settingsTabs,
  content: Html,
): Promise<Response> {
  const { workspace, token } = request;
  const { name, description, resourceCount, drift } = workspace;
  const links = (all: Tabs) =>
    Object.entries(all)
      .filter(([, [, permission]]) => may(token, permission, { workspace }))
      .map(([text, [suffix]]) => ({ text, href: workspacePath(workspace) + suffix }));
  const isSetting = tab in settingsTabs;
  const noDrift = drift?.status === "none" && html` · No drift, checked ${ago(new Date(drift.checkedAt))}`;
  const facts = html`<h1>${name}</h1><p class="muted">${description && `${description} · `}${objectCount(resourceCount)}${noDrift} ${tagLinks(workspace)}<br>${await workspaceFacts(request.database, workspace)}</p>`;
  // What stands above the list of runs must not contradict it.
  const isLive = tab === "Runs";
  const body = html`<div class="heading">
      ${live("facts", facts, isLive)}
      <div class="row">${live("actions", html`${driftCheckButton(request)}${lockButton(request)}`, isLive)}${await newRunButton(request)}</div>
    </div>
    ${live("notices", await notices(request), isLive)}
    ${navigation("tabs", links(tabs), isSetting ? "Settings" : tab)}
    ${isSetting ? html`<div class="split">${navigation("side", links(settingsTabs), tab)}<div>${content}</div></div>` : content}`;
  return sendPage(request, { title: `${name} · ${tab}`, trail: trailTo(workspace), body });
}

/** Starts a run that waits for approval. */
export async function runForm(request: WorkspacePageRequest, form: Form, fields?: Html): Promise<Html> {
  const { database, workspace } = request;
  const configuration = await configurationField(database, workspace);
  const all = html`${fields}${configuration}${fixedLink(workspace.id, "workspace")}${hidden("switch:attributes.auto-apply")}`;
  return apiForm(request, "POST /runs", { ...form, back: runPath(workspace, ":id") }, all);
}

const runKinds = [
  ["", "Plan, and apply after approval"],
  ["plan-only", "Plan only"],
  ["refresh-only", "Refresh the state, and change no object"],
] as const;

function mayRun(request: WorkspacePageRequest): boolean {
  return request.workspace.executionMode !== "local" && may(request.token, "plan", request);
}

function driftCheckButton(request: WorkspacePageRequest): Html | false {
  const { workspace } = request;
  const { id, appliedRunId, resourceCount, isHalfApplied } = workspace;
  if (!mayRun(request) || appliedRunId === null || resourceCount === 0 || isHalfApplied) return false;
  const form = { button: "Check for drift", back: runPath(workspace, ":id") };
  return apiForm(request, `POST /workspaces/${id}/actions/check-drift`, form);
}

function lockButton(request: WorkspacePageRequest): Html | false {
  const { id, name, lockHolder } = request.workspace;
  if (lockHolder !== null || !may(request.token, "lock", request)) return false;
  const form = { opener: "Lock", heading: `Lock ${name}`, button: "Lock" };
  const reason = textField("Reason (optional)", "reason", "", "Applies wait until the workspace is unlocked.");
  return apiForm(request, `POST /workspaces/${id}/actions/lock`, form, reason);
}

async function newRunButton(request: WorkspacePageRequest): Promise<Html | false> {
  if (!mayRun(request)) return false;
  const start = {
    opener: "New run",
    look: "primary",
    heading: "New run",
    button: "Start",
  } as const;
  const runFields = html`${textField("Message (optional)", "message")}
    ${field("Kind", select("choice:attributes", runKinds))}
    ${switchField("Include the workspaces that depend on its outputs", "include-readers")}
    ${field("Replace (optional)", textArea("lines:attributes.replace-addrs", "", 2), "One address a line, such as aws_instance.web[0].")}
    ${field("Target (optional)", textArea("lines:attributes.target-addrs", "", 2), "One address a line. The run plans only these, and what they depend on.")}`;
  return runForm(request, start, runFields);
}

async function notices(request: WorkspacePageRequest): Promise<Html> {
  const { failedChecks } = request.workspace;
  return html`${await repositoryNotice(request)}${await lockNotice(request)}${await interruptionNotice(request)}${await unconfirmedNotice(request)}${halfAppliedNotice(request)}${await behindNotice(request)}${driftNotice(request)}${restoreNotice(request)}
    ${failedChecks.length > 0 && notice("bad", html`Failed checks: ${addressList(failedChecks)}. The log of the last run or drift check has their messages.`)}`;
}

async function lockNotice(request: WorkspacePageRequest): Promise<Html | false> {
  const { database, workspace, token } = request;
  const { id, lockHolder, lockRunId, lockReason } = workspace;
  if (lockHolder === null) return false;
  const run = await findRun(database, lockRunId);
  if (run !== undefined) return currentRunNotice(request, run);
  const question = "Unlock only if the holder has stopped. Otherwise two runs can change the same objects.";
  const isOwn = may(token, "lock", request) && (await holdsLock(database, workspace, token));
  const [action, button] = isOwn ? ["unlock", "Unlock"] : ["force-unlock", "Force unlock"];
  const form = { button, question, dependsOn: [lockHolder, lockReason] };
  const unlock = apiForm(request, `POST /workspaces/${id}/actions/${action}`, form);
  const text = html`Locked by <b>${lockHolder}</b>${lockReason && `: ${lockReason}`}`;
  return notice("neutral", text, (isOwn || may(token, "admin", request)) && unlock);
}

async function currentRunNotice(request: WorkspacePageRequest, run: Run): Promise<Html> {
  const { workspace, token } = request;
  const reason = may(token, "read", request) ? holdSummary(run) : undefined;
  const wording = await loadWording(request, workspace.organization, [...triggerMessagesOf([run]), reason]);
  const text = html`${statusBadge(run)} <a href="${runPath(workspace, run.id)}">${wording.title(run)}</a> holds the lock. Later applies wait for it.
    ${reason && html`<span class="reason">${wording.reason(reason)}</span>`}`;
  return notice(run.status === "planned" ? holdTone(run) : "busy", text);
}

function halfAppliedNotice(request: WorkspacePageRequest): Html | false {
  const { workspace, token } = request;
  const text = html`<b>Half applied.</b> An apply has stopped halfway, or has left a round undone. Apply again to finish it, without a target. Drift checks are paused until then.`;
  return may(token, "read", request) && staysHalfApplied(workspace) && notice("bad", text);
}

async function behindNotice(request: WorkspacePageRequest): Promise<Html | false> {
  const { database, workspace, token } = request;
  if (workspace.behind === null || !may(token, "read", request)) return false;
  const reason = (await behindReasons(database, [workspace], token)).get(workspace.id);
  if (workspace.behind.isCatchingUp) {
    // A run that has started is in the list below, but a member of a group has none until its turn.
    const [member] = await unstartedMembers(database, [workspace.id]);
    if (member === undefined) return false;
    const group = groupPath({ organization: workspace.organization, id: member.groupId });
    return notice("busy", html`<b>Catching up.</b> ${reason} Its run waits in <a href="${group}">a group</a>.`);
  }
  const form = { button: "Catch up", back: `${runPath(workspace, ":id")}?group` };
  const button =
    may(token, "plan", request) && apiForm(request, `POST /workspaces/${workspace.id}/actions/catch-up`, form);
  return notice("attention", html`<b>Behind.</b> ${reason}`, button);
}

function restoreNotice({ workspace }: WorkspacePageRequest): Html | false {
  const advice =
    workspace.executionMode === "local" ? "Check the plan before you apply." : "Its next apply needs approval.";
  const text = html`<b>The database may have lost writes in a failover or a restore,</b> so this state may lack objects. ${advice}`;
  return workspace.isRestored && notice("attention", text);
}

function driftNotice(request: WorkspacePageRequest): Html | false {
  const { workspace } = request;
  const { drift } = workspace;
  if (drift === null || drift.status === "none") return false;
  const check = html`<a href="${runPath(workspace, drift.runId)}">${drift.isFromApply ? "apply" : "drift check"}</a>`;
  const when = ago(new Date(drift.checkedAt));
  if (drift.status === "failed") return notice("bad", html`The ${check} failed. ${when}`);
  const places = drift.addresses.length > 0 && html` in ${addressList(drift.addresses)}`;
  const finding = drift.isFromApply ? "a loss or an ignored update" : "changes";
  return notice("attention", html`The ${check} found ${finding}${places}. ${when}`, fixDriftButton(request));
}

export function fixDriftButton(request: WorkspacePageRequest): Html | false {
  const { workspace, token } = request;
  const form = { button: "Fix drift", back: runPath(workspace, ":id") };
  const mayFix = workspace.lockRunId === null && may(token, "plan", request);
  return mayFix && apiForm(request, `POST /workspaces/${workspace.id}/actions/fix-drift`, form);
}

function addressList(addresses: readonly string[]): Html {
  const first = addresses.slice(0, 3).map((address, index) => html`${index > 0 && ", "}<code>${address}</code>`);
  return html`${first}${addresses.length > first.length && " and more"}`;
}
