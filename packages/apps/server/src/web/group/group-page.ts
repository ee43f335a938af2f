import { html } from "hono/html";
import { restoreReason } from "../../database/restore-hold.js";
import type { RunStatus } from "../../database/schema.js";
import { inGroup } from "../../http/finders.js";
import { type AuthenticatedRequest, type Route, route } from "../../http/route.js";
import { type ApprovalWarning, approvalWarnings } from "../../runs/approval-warnings.js";
import { sumCounts } from "../../runs/counts.js";
import type { GroupView, MemberView } from "../../runs/group/describe-group.js";
import { runPath } from "../../runs/notify.js";
import { shownStatus } from "../../runs/status.js";
import { findConfiguration } from "../../store/configurations.js";
import { countProgress, type ProgressCounts } from "../../store/run-progress.js";
import { progressBar } from "../apply-progress.js";
import { decisionForm, seenField, seenWarningsField } from "../decision-form.js";
import { changeCounts, summaryCounts, waitText } from "../describe.js";
import { badge, type Html, live, notice, sendPage, type Tone, table, time } from "../layout.js";
import { tabPath } from "../organization-frame.js";
import { commitText } from "../repository-pages.js";
import { loadWording, type Wording } from "../wording.js";
import { causeTexts, memberBadge, memberPath } from "./describe-member.js";
import { groupGraph } from "./group-graph.js";

type GroupPageRequest = AuthenticatedRequest & { readonly view: GroupView };

const statuses: Readonly<Record<GroupView["status"], readonly [Tone, string]>> = {
  running: ["busy", "In progress"],
  needs_approval: ["attention", "Needs approval"],
  finished: ["good", "Finished"],
  failed: ["bad", "Incomplete"],
};

export const groupPage: Route = route("GET /app/:organization/run-groups/:group", "read", inGroup, async (request) => {
  const { database, view } = request;
  const { group, status, members, hiddenCount, version } = view;
  const progress = await countProgress(
    database,
    members.flatMap(({ run }) => run?.id ?? []),
  );
  const isLive = group.endedAt === null;
  const warnings = status === "needs_approval" ? await warningsOf(request) : [];
  const title = groupTitle(view);
  const author = group.createdBy;
  const wording = await loadWording(request, group.organization, [
    title,
    ...members.map(reasonOf),
    ...warnings.map(({ stored }) => stored),
  ]);
  const rows = members.map((member) => rowOf(member, view, progress, wording));
  const hiddenText = `It has ${hiddenCount} more ${hiddenCount === 1 ? "workspace" : "workspaces"} that you may not read.`;
  const heading = html`<div class="heading">
      <div><h1>${wording.linkedMessage(title)} ${groupBadge(view)}</h1>
        <p class="muted">${author && `${author} · `}${time(group.createdAt)}${group.kind === "plan" && " · Plans only"}</p></div>
      <div class="row" id="totals">${totalCounts(members)}</div>
    </div>
    ${await commitNotice(request)}${hiddenCount > 0 && notice("neutral", hiddenText)}`;
  const notices = html`${restoreNotice(view, warnings)}${warningNotices(warnings, wording)}${seenWarningsField(warnings)}${rightsNotice(view)}`;
  const body = html`${live("group", heading, isLive)}${live("warnings", notices, isLive)}
    ${decisionForm(request, decisionButtons(view), isLive)}
    <section id="members" ${isLive && "data-live"}>${groupGraph(view, progress)}
      ${table(["Workspace", "Status", "Changes", "Cause"], rows, "", "members")}</section>
    ${live("plans", status !== "running" && html`${plans(members)}${seenField("text:/version", version)}`, isLive)}`;
  const { organization } = group;
  const trail = [
    { text: organization, href: tabPath(organization, "Workspaces") },
    { text: "Runs", href: tabPath(organization, "Runs") },
  ];
  return sendPage(request, { title: `${wording.message(title)} · Group`, trail, body });
});

type MemberWarning = ApprovalWarning & { readonly name: string };

/** Those of the runs that an approval of the group confirms. */
async function warningsOf({ database, token, view }: GroupPageRequest): Promise<readonly MemberWarning[]> {
  const warnings: MemberWarning[] = [];
  for (const { run, workspace } of view.members) {
    const own = run?.status === "planned" ? await approvalWarnings(database, { run, workspace }, token) : [];
    warnings.push(...own.map((warning) => ({ ...warning, name: workspace.name })));
  }
  return warnings;
}

/** Workspaces with the same warning share a notice. The reason of a hold is in the workspace's row. */
function warningNotices(warnings: readonly MemberWarning[], wording: Wording): readonly Html[] {
  const byText = Map.groupBy(
    warnings.filter(({ kind }) => kind !== "hold"),
    ({ stored }) => stored,
  );
  return Array.from(byText, ([stored, same]) =>
    notice("attention", html`<b>${same.map(({ name }) => name).join(", ")}:</b> ${wording.reason(stored)}`),
  );
}

function restoreNotice({ status, members }: GroupView, warnings: readonly ApprovalWarning[]): Html | false {
  const isRestored = members.some(({ workspace }) => workspace.isRestored);
  const isSaid = warnings.some(({ kind, stored }) => kind === "caution" && stored.includes(restoreReason));
  return status === "needs_approval" && isRestored && !isSaid && notice("attention", restoreReason);
}

export function groupTitle({ group: { message, createdBy, creatorTokenId } }: GroupView): string {
  return message || `Group of runs${creatorTokenId !== null && createdBy !== "" ? ` by ${createdBy}` : ""}`;
}

/** A group that a person has stopped has not failed. */
export function groupBadge({ status, members }: GroupView): Html {
  const has = (wanted: RunStatus): boolean =>
    members.some(({ shown }) => shown !== undefined && shownStatus(shown) === wanted);
  const isDiscarded = status === "failed" && has("discarded") && !has("errored") && !has("applied");
  return isDiscarded ? badge("neutral", "Discarded") : badge(...statuses[status]);
}

/** What the members have applied, and what they can still apply. Until one has applied, that is all that they have planned. */
export function totalCounts(members: readonly MemberView[]): Html | false {
  const changing = members.filter(({ shown }) => shown?.hasChanges || shown?.options.round?.previousRunId);
  const applied = changing.flatMap((member) => member.applied ?? []);
  const open = changing.filter(
    ({ state, shown }) => applied.length === 0 || state === "waiting" || shown?.endedAt === null,
  );
  const planned = open.flatMap(({ shown }) => shown?.summary ?? []);
  return (
    changing.length > 0 &&
    html`${applied.length > 0 && summaryCounts(sumCounts(applied), "done")} ${planned.length > 0 && summaryCounts(sumCounts(planned), "planned")}`
  );
}

/** The group's commit. Its details come from a run that the visitor may read. */
async function commitNotice({ database, view: { group, members } }: GroupPageRequest): Promise<Html | false> {
  const run = members.find(({ shown }) => shown !== undefined)?.shown;
  if (run === undefined || group.commitId === null) return false;
  const { ingress } = (await findConfiguration(database, run.configurationId)) ?? {};
  return ingress?.commit === group.commitId && html`<div class="notice"><span>${commitText(ingress)}</span></div>`;
}

function rightsNotice({ status, mayApprove }: GroupView): Html | false {
  const text = "It waits for a person who may apply in all of its workspaces.";
  return status === "needs_approval" && !mayApprove && notice("attention", text);
}

function decisionButtons({ group, status, mayApprove }: GroupView): readonly Html[] {
  if (status !== "needs_approval" || !mayApprove) return [];
  const actions = `POST /run-groups/${group.id}/actions`;
  return [
    html`<button name="endpoint" value="${actions}/apply" class="primary">Approve and apply all</button>`,
    html`<button name="endpoint" value="${actions}/discard">Discard</button>`,
  ];
}

function rowOf(
  member: MemberView,
  view: GroupView,
  progress: ReadonlyMap<string, ProgressCounts>,
  wording: Wording,
): readonly unknown[] {
  const { workspace, run, wait } = member;
  const counts = run && run.status !== "applied" ? progress.get(run.id) : undefined;
  const reason = reasonOf(member);
  return [
    html`<a class="name" href="${memberPath(member)}">${workspace.name}</a>`,
    memberBadge(member, view),
    html`${totalCounts([member])}${counts && progressBar(counts)}`,
    html`${causeTexts(member).map((text) => html`<div>${text}</div>`)}${reason && html`<div class="value help">${wording.reason(reason)}</div>`}${wait && html`<div class="help">${waitText(wait)}</div>`}`,
  ];
}

function reasonOf({ reason, run }: MemberView): string | undefined {
  const holdReason = run?.status === "planned" ? run.holdReason : null;
  return reason ?? holdReason ?? undefined;
}

/** A closed entry does not load its plan. */
function plans(members: readonly MemberView[]): Html | false {
  const entries = members.flatMap(({ workspace, shown }) => {
    if (shown === undefined || shown.summary === null || !shown.hasChanges) return [];
    const path = `${runPath(workspace, shown.id)}/plan`;
    return html`<details><summary>${workspace.name} ${changeCounts(shown)}<a href="${path}">Full window</a></summary>
      <iframe title="Plan of ${workspace.name}" sandbox="allow-scripts" loading="lazy" src="${path}"></iframe></details>`;
  });
  return entries.length > 0 && html`<h2>Plans</h2>${entries}`;
}
