import { html } from "hono/html";
import { restoreReason } from "../../database/restore-hold.js";
import type { RunStatus } from "../../database/schema.js";
import { inGroup } from "../../http/finders.js";
import { type AuthenticatedRequest, type Route, route } from "../../http/route.js";
import { sumCounts } from "../../runs/counts.js";
import type { GroupView, MemberView } from "../../runs/group/describe-group.js";
import { runPath } from "../../runs/notify.js";
import { findConfiguration } from "../../store/configurations.js";
import { countProgress, type ProgressCounts } from "../../store/run-progress.js";
import { hidden } from "../api-forms.js";
import { progressBar } from "../apply-progress.js";
import { changeCounts, summaryCounts, waitText } from "../describe.js";
import { badge, type Html, notice, sendPage, type Tone, table, time } from "../layout.js";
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
  // The page loads itself again when this changes, so that an approval always names the plans that are shown.
  const revision = status === "needs_approval" ? version : status;
  const live = group.endedAt === null && html`data-live="${revision}"`;
  const title = groupTitle(view);
  const author = group.createdBy;
  const wording = await loadWording(request, group.organization, [title, ...members.map(reasonOf)]);
  const rows = members.map((member) => rowOf(member, view, progress, wording));
  const hiddenText = `It has ${hiddenCount} more ${hiddenCount === 1 ? "workspace" : "workspaces"} that you may not read.`;
  const body = html`<div class="heading">
      <div><h1>${wording.linkedMessage(title)} ${groupBadge(view)}</h1>
        <p class="muted">${author && `${author} · `}${time(group.createdAt)}${group.kind === "plan" && " · Plans only"}</p></div>
      <div class="row" id="totals" ${live}>${totalCounts(members)}</div>
    </div>
    ${await commitNotice(request)}${hiddenCount > 0 && notice("neutral", hiddenText)}${restoreNotice(view)}${decisionForm(request)}
    <section id="members" ${live}>${groupGraph(view, progress)}
      ${table(["Workspace", "Status", "Changes", "Cause"], rows, "", "members")}</section>
    ${status !== "running" && plans(members)}`;
  const { organization } = group;
  const trail = [
    { text: organization, href: tabPath(organization, "Workspaces") },
    { text: "Runs", href: tabPath(organization, "Runs") },
  ];
  return sendPage(request, { title: `${wording.message(title)} · Group`, trail, body });
});

function restoreNotice({ status, members }: GroupView): Html | false {
  const isRestored = members.some(({ workspace }) => workspace.isRestored);
  return status === "needs_approval" && isRestored && notice("attention", restoreReason);
}

export function groupTitle({ group: { message, createdBy, creatorTokenId } }: GroupView): string {
  return message || `Group of runs${creatorTokenId !== null && createdBy !== "" ? ` by ${createdBy}` : ""}`;
}

/** A group that a person has stopped has not failed. */
export function groupBadge({ status, members }: GroupView): Html {
  const has = (wanted: RunStatus): boolean => members.some(({ shown }) => shown?.status === wanted);
  const isDiscarded = status === "failed" && has("discarded") && !has("errored") && !has("applied");
  return isDiscarded ? badge("neutral", "Discarded") : badge(...statuses[status]);
}

export function totalCounts(members: readonly MemberView[]): Html | false {
  const changing = members.filter(({ shown }) => shown?.hasChanges || shown?.options.round?.previousRunId);
  const total = sumCounts(changing.flatMap(({ counts }) => counts ?? []));
  const isDone = changing.every(({ shown }) => shown?.summary?.applied !== undefined);
  return changing.length > 0 && summaryCounts(total, isDone ? "done" : "planned");
}

/** The group's commit. Its details come from a run that the visitor may read. */
async function commitNotice({ database, view: { group, members } }: GroupPageRequest): Promise<Html | false> {
  const run = members.find(({ shown }) => shown !== undefined)?.shown;
  if (run === undefined || group.commitId === null) return false;
  const { ingress } = (await findConfiguration(database, run.configurationId)) ?? {};
  return ingress?.commit === group.commitId && html`<div class="notice"><span>${commitText(ingress)}</span></div>`;
}

/** The disabled button is the form's default, so Enter in the comment decides nothing. */
function decisionForm({ http, view: { group, status, version, mayApprove } }: GroupPageRequest): Html | false {
  if (status !== "needs_approval") return false;
  if (!mayApprove) return notice("attention", "It waits for a person who may apply in all of its workspaces.");
  const actions = `POST /run-groups/${group.id}/actions`;
  return html`<form class="row decision" method="post" action="/forms">
      ${hidden("back", http.req.path)}${hidden("text:/version", version)}<button disabled hidden></button>
      <input name="text:/comment" maxlength="1000" placeholder="Comment (optional)" aria-label="Comment">
      <button name="endpoint" value="${actions}/apply" class="primary">Approve and apply all</button>
      <button name="endpoint" value="${actions}/discard">Discard</button>
    </form>`;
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
