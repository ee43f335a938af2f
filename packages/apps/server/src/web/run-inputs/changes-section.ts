import { html } from "hono/html";
import { changedVariables, type VariableChange } from "../../runs/inputs/changed-variables.js";
import type { ApprovedFiles, InputRecord } from "../../runs/inputs/input-record.js";
import { runPath } from "../../runs/notify.js";
import { isConfirmable } from "../../runs/status.js";
import { may } from "../../security/access.js";
import { findRun } from "../../store/runs.js";
import { badge, type Html } from "../layout.js";
import type { RunPageRequest } from "../workspace-frame.js";
import { filesPart } from "./changed-files-page.js";
import { writesPart } from "./state-writes-page.js";

/** What has changed between the last approval and a run. False if nothing has that the visitor may see. */
export async function changesSection(request: RunPageRequest, record: InputRecord | undefined): Promise<Html | false> {
  const { database, workspace, run } = request;
  if (record === undefined)
    return (
      isConfirmable(run) &&
      frame(
        request,
        false,
        html`<p>An earlier release has started this run, and has not recorded what has changed.</p>`,
      )
    );
  const { approved } = record;
  if (approved === null) return false;
  const writes = await writesPart(request, approved);
  const variables = await variablesPart(request, record, approved);
  const files = filesPart(request, approved);
  if (!writes && !variables && !files) return false;
  const approvedRun = await findRun(database, approved.runId);
  const link = approvedRun !== undefined && html`<a href="${runPath(workspace, approvedRun.id)}">Approved run</a>`;
  return frame(request, link, html`${writes}${variables}${files}`);
}

function frame({ run }: RunPageRequest, link: Html | false, content: Html): Html {
  const isOpen = !run.hasStartedApply || isConfirmable(run);
  return html`<details id="changes" ${isOpen && "open"}><summary>Since the last approval ${link}</summary>
    <div class="since">${content}</div></details>`;
}

const mostVariables = 100;

const variableBadges = {
  added: badge("good", "New"),
  changed: badge("attention", "Changed"),
  removed: badge("bad", "Deleted"),
} as const;

const categoryTags = {
  run: html`<span class="tag">-var</span>`,
  env: html`<span class="tag">Environment</span>`,
  terraform: false,
} as const;

async function variablesPart(
  { database, workspace, run, token }: RunPageRequest,
  record: InputRecord,
  approved: ApprovedFiles,
): Promise<Html | false> {
  if (!may(token, "read-variables", { workspace })) return false;
  const changes = record.changedVariables ?? (await changedVariables(database, run.id, approved.runId));
  if (changes === undefined)
    return html`<div id="variables"><p>The variables cannot be compared, because an earlier release has not recorded them.</p></div>`;
  const count = changes.length === 1 ? "1 variable differs" : `${changes.length} variables differ`;
  return (
    changes.length > 0 &&
    html`<div id="variables"><p><b>${count}</b> from the approved ones.
        ${changes.length > mostVariables && `These are the first ${mostVariables}.`}</p>
      <ul>${changes.slice(0, mostVariables).map(variableEntry)}</ul></div>`
  );
}

function variableEntry({ category, key, kind }: VariableChange): Html {
  return html`<li><code>${key}</code> ${categoryTags[category]} ${variableBadges[kind]}</li>`;
}
