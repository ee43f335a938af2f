import { html } from "hono/html";
import { z } from "zod";
import { sendArtifact } from "../api/run-routes.js";
import type { Phase } from "../database/schema.js";
import { inRun } from "../http/finders.js";
import { validated, wholeNumber } from "../http/input.js";
import { type Route, route } from "../http/route.js";
import { limits } from "../limits.js";
import { type ApprovalWarning, approvalWarnings } from "../runs/approval-warnings.js";
import { goingBackWarning } from "../runs/behind/going-back.js";
import { type Decision, isPossible, permittedDecisions } from "../runs/decisions.js";
import { readLosses } from "../runs/losses.js";
import { groupPath, runPath } from "../runs/notify.js";
import { isRetryable } from "../runs/repeat-run.js";
import { hasPhaseEnded, isHeldBack, isStartedByCommit, shownStatus } from "../runs/status.js";
import { waitOfRun } from "../runs/waits.js";
import { may } from "../security/access.js";
import { type Configuration, findConfiguration } from "../store/configurations.js";
import { listEvents, type RunEvent } from "../store/run-events.js";
import { groupsOfRuns } from "../store/run-groups.js";
import { readLog } from "../store/run-logs.js";
import type { Run } from "../store/runs.js";
import { apiForm, fixedLink, hidden } from "./api-forms.js";
import { objectsPage, progressSection } from "./apply-progress.js";
import { uploadLine } from "./configuration-field.js";
import { decisionForm, seenField, seenWarningsField } from "./decision-form.js";
import { authorOf, changeCounts, statusBadge, statuses, trailTo, waitText } from "./describe.js";
import { groupNotice } from "./group/group-links.js";
import { holdTone } from "./hold-reason.js";
import { interruptionNotice } from "./interruption-notice.js";
import { type Html, live, notice, sendPage, table, time } from "./layout.js";
import { logAsText } from "./log-text.js";
import { commitLine } from "./repository-pages.js";
import { roundList } from "./round-list.js";
import { runFacts } from "./run-facts.js";
import { changedFilesPage } from "./run-inputs/changed-files-page.js";
import { inputsOfPage } from "./run-inputs/inputs-section.js";
import { stateWritesPage } from "./run-inputs/state-writes-page.js";
import { loadWording, type Wording } from "./wording.js";
import { fixDriftButton, type RunPageRequest } from "./workspace-frame.js";

const base = "/app/:organization/:workspace/runs/:run";

/** A job writes the plan's page, so its author controls it. It gets an origin of its own, and no network. */
const planPolicy =
  "sandbox allow-scripts; default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline'; form-action 'none'; frame-ancestors 'self'";

export const runPages: readonly Route[] = [
  route(`GET ${base}`, "read", inRun, showRun),
  changedFilesPage,
  stateWritesPage,
  objectsPage,
  route(`GET ${base}/plan`, "read", inRun, (request) => {
    request.http.header("Content-Security-Policy", planPolicy);
    return sendArtifact(request, "html", "text/html; charset=utf-8");
  }),
  route(`GET ${base}/log`, "read", inRun, async ({ http, database, run }) => {
    const query = z.object({ phase: z.enum(["plan", "apply"]), offset: wholeNumber.default(0) });
    const { phase, offset } = validated(query, http.req.query());
    const stored = await readLog(database, { runId: run.id, phase }, offset, 2 * limits.logBytes);
    return http.body(logAsText(stored.toString()), 200, {
      "X-Log-Offset": String(offset + stored.length),
      "Content-Type": "text/plain; charset=utf-8",
      "X-Log-Complete": String(hasPhaseEnded(run, phase)),
    });
  }),
];

async function showRun(request: RunPageRequest): Promise<Response> {
  const { http, database, workspace, run, token } = request;
  // A button that may start a group leads here, and its plans are approved together on the group's page.
  const group =
    http.req.query("group") === undefined ? undefined : (await groupsOfRuns(database, [run.id])).get(run.id);
  if (group !== undefined) return http.redirect(groupPath({ organization: workspace.organization, id: group.id }), 303);
  const { summary, status, holdReason, hasStartedApply, endedAt } = run;
  const path = runPath(workspace, run.id);
  const log = (phase: Phase, title: string, isOpen: boolean): Html =>
    html`<details ${isOpen && "open"}><summary>${title} <a href="${path}/log?phase=${phase}">Plain text</a></summary>
      <pre class="log" tabindex="0" data-log="${path}/log?phase=${phase}"></pre></details>`;
  const showsPlan = summary !== null && run.hasChanges;
  const plan = html`<details ${(!hasStartedApply || status === "planned") && "open"}><summary>Plan <a href="${path}/plan">Full window</a></summary>
    <iframe title="Plan" sandbox="allow-scripts" loading="lazy" src="${path}/plan"></iframe></details>`;
  const isDriftFinding = workspace.drift?.runId === run.id && run.hasChanges;
  const configuration = await findConfiguration(database, run.configurationId);
  const goingBack = configuration && (await goingBackWarning(database, workspace, configuration));
  const losses = hasStartedApply ? await readLosses(database, run.id) : [];
  const events = (await listEvents(database, run.id)).filter(({ action }) => !action.endsWith("_queued"));
  const warnings = await approvalWarnings(database, request, token);
  const texts = [...warnings.map(({ stored }) => stored), ...events.map(({ comment }) => comment)];
  const wording = await loadWording(request, workspace.organization, [run.message, holdReason, ...texts]);
  const inputs = await inputsOfPage(request);
  const history = events.map((event) => eventRow(event, run, wording));
  const heading = html`<div class="heading">
      <div><h1>${wording.linkedTitle(run)} ${statusBadge(run)}</h1>
        <p class="muted">${authorOf(run, configuration?.ingress)} · ${time(run.createdAt)}${optionsOf(run)}<br>${runFacts(run, events)}</p></div>
      <div class="row">${changeCounts(run)}${retryButton(request)}${configuration && goingBack !== undefined && goBackButton(request, configuration)}${isDriftFinding && fixDriftButton(request)}</div>
    </div>
    ${await commitLine(request)}${configuration && (await uploadLine(request, configuration))}${await groupNotice(request)}`;
  const notices = html`${warnings.map((each) => warningNotice(each, run, wording))}${seenWarningsField(warnings)}
    ${isHeldBack(run) && notice("neutral", wording.reason(holdReason ?? ""))}${inputs.warning}${await waitingNotice(request)}`;
  const aftermath = html`${workspace.latestRunId === run.id && status !== "planned" && (await interruptionNotice(request))}
    ${losses.map(({ severity, summary, detail }) => html`<pre class="notice ${severity === "error" ? "bad" : "attention"}">${summary}\n\n${detail}</pre>`)}`;
  // The page is never loaded again. Each part changes by itself, so the reader keeps the place and the keyboard.
  const isLive = endedAt === null;
  const part = (id: string, content: Html | false): Html => live(id, content, isLive);
  const body = html`${part("run", heading)}${await roundList(database, workspace, run)}
    ${part("warnings", notices)}${decisionForm(request, await decisionButtons(request), isLive)}
    ${part("aftermath", aftermath)}
    ${await progressSection(request)}
    ${part("apply-log", hasStartedApply && status !== "planned" && log("apply", "Apply log", true))}
    ${part("since-approval", inputs.changes)}
    ${part("plan", html`${showsPlan && plan}${seenField("number:/attempt", run.attempt)}`)}
    ${part("earlier-log", hasStartedApply && status === "planned" && log("apply", "Apply log", false))}
    ${part("plan-log", log("plan", "Plan log", !showsPlan))}
    ${part("run-inputs", inputs.section)}
    <h2>History</h2>${part("history", table(["When", "What", "Who", "Comment"], history, ""))}`;
  return sendPage(request, { title: `${wording.title(run)} · ${workspace.name}`, trail: trailTo(workspace), body });
}

function optionsOf({ options: { mode, targets, replace, refresh } }: Run): string {
  const flags = [
    ...(mode === "normal" ? [] : [`-${mode}`]),
    ...targets.map((each) => `-target=${each}`),
    ...replace.map((each) => `-replace=${each}`),
    ...(refresh ? [] : ["-refresh=false"]),
  ];
  return flags.length === 0 ? "" : ` · ${flags.join(" ")}`;
}

function warningNotice({ kind, stored }: ApprovalWarning, run: Run, wording: Wording): Html {
  if (kind !== "hold") return notice("attention", wording.reason(stored));
  return html`<div class="notice ${holdTone(run)}" role="alert"><span class="value">${wording.reason(stored)}</span></div>`;
}

async function waitingNotice({ database, run, workspace }: RunPageRequest): Promise<Html | false> {
  const wait = await waitOfRun(database, run, workspace);
  return wait !== undefined && notice("busy", waitText(wait));
}

const buttons: Readonly<Record<Decision, string>> = {
  apply: "Approve and apply",
  discard: "Discard",
  cancel: "Cancel run",
  "force-cancel": "Force cancel",
};

async function decisionButtons({ database, run, workspace, token }: RunPageRequest): Promise<readonly Html[]> {
  const permitted = await permittedDecisions(database, token, workspace, run);
  const texts = run.options.mode === "destroy" ? { ...buttons, apply: "Approve and destroy" } : buttons;
  const button = (decision: Decision): Html =>
    html`<button name="endpoint" value="POST /runs/${run.id}/actions/${decision}" class="${decision === "apply" && "primary"}">${texts[decision]}</button>`;
  return permitted.filter((decision) => isPossible(decision, run)).map(button);
}

/** An applied run of an older commit can be repeated, and the button says what that does. */
function goBackButton(request: RunPageRequest, configuration: Configuration): Html | false {
  const { run, workspace, token } = request;
  const isOffered = run.status === "applied" && configuration.status === "uploaded" && configuration.ingress !== null;
  const question = "This plans to undo what later commits have changed. The workspace is then behind its branch.";
  const form = { button: "Go back to this commit", question, back: runPath(workspace, ":id") };
  const fields = html`${fixedLink(workspace.id, "workspace")}${fixedLink(configuration.id, "configuration-version")}
    ${hidden("switch:attributes.auto-apply")}${hidden("text:attributes.message", `Go back to ${configuration.ingress?.commit.slice(0, 7)}`)}`;
  return isOffered && may(token, "plan", { workspace }) && apiForm(request, "POST /runs", form, fields);
}

/** Not for an apply that a later run has replaced. A pull request's plan has a button of its own. */
function retryButton(request: RunPageRequest): Html | false {
  const { run, workspace, token } = request;
  const isCurrent = run.kind === "speculative" ? !isStartedByCommit(run) : run.id === workspace.latestRunId;
  const isOffered = isRetryable(run) && isCurrent && may(token, "plan", { workspace });
  const form = { button: "Retry", look: "primary", back: `${runPath(workspace, ":id")}?group` } as const;
  return isOffered && apiForm(request, `POST /runs/${run.id}/actions/retry`, form);
}

const eventTexts: ReadonlyMap<string, string> = new Map([
  ...Object.entries(statuses).map(([status, [, text]]) => [status, text] as const),
  ["pending", "Created"],
  ["interrupted", "Interrupted"],
  ["commented", "Comment"],
  ["cancel_requested", "Cancellation requested"],
  ["force_cancel_requested", "Canceled by force"],
]);

/** The server writes this comment in the name of the person who has put another run first. */
const putFirstPattern = /^run-\w+ was put first\.$/;

function eventRow({ action, actor, comment, createdAt }: RunEvent, run: Run, wording: Wording): readonly unknown[] {
  const text = actor === null || putFirstPattern.test(comment) ? wording.reason(comment) : wording.typed(comment);
  const what = eventTexts.get(action === "canceled" ? shownStatus(run) : action);
  return [time(createdAt), what, actor, comment && html`<span class="value">${text}</span>`];
}
