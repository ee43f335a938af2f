import { html } from "hono/html";
import type { RunStatus } from "../database/schema.js";
import { runPath } from "../runs/notify.js";
import type { Run } from "../store/runs.js";
import type { Variable } from "../store/variables.js";
import type { Workspace } from "../store/workspaces.js";
import { badge, type Html, type Link, type Tone, time } from "./layout.js";

export const statuses: Readonly<Record<RunStatus, readonly [Tone, string]>> = {
  pending: ["neutral", "Waiting"],
  plan_queued: ["busy", "Plan queued"],
  planning: ["busy", "Planning"],
  planned: ["attention", "Needs approval"],
  planned_and_saved: ["attention", "Saved plan"],
  confirmed: ["busy", "Approved"],
  apply_queued: ["busy", "Apply queued"],
  applying: ["busy", "Applying"],
  applied: ["good", "Applied"],
  planned_and_finished: ["good", "Planned"],
  discarded: ["neutral", "Discarded"],
  canceled: ["neutral", "Canceled"],
  errored: ["bad", "Failed"],
};

export function statusBadge({ kind, status, hasChanges, holdReason, cancellation, endedAt }: Run): Html {
  if (kind === "drift" && status === "planned_and_finished" && hasChanges) return badge("attention", "Has changes");
  if (status === "planned" && holdReason !== null) return badge("bad", "Needs a person");
  if (endedAt === null && cancellation !== null) return badge("busy", "Canceling");
  return badge(...statuses[status]);
}

export function runTitle({ message, kind, options }: Run): string {
  const what = { normal: "", destroy: "destroy ", "refresh-only": "refresh " }[options.mode];
  const title = {
    apply: what || "apply",
    saved: `saved ${what}plan`,
    speculative: `${what}plan`,
    drift: "drift check",
  }[kind];
  return message || title.replace(/^./, (first) => first.toUpperCase());
}

export function changeCounts({ summary, hasChanges }: Run): Html | string {
  if (summary === null) return "";
  if (!hasChanges) return html`<span class="muted">No changes</span>`;
  const count = (tone: Tone, amount: number, verb: string): Html =>
    html`<span class="${amount > 0 ? tone : "muted"}">${amount} to ${verb}</span>`;
  return html`<span class="counts">${summary.import > 0 && count("busy", summary.import, "import")}
    ${count("good", summary.add, "add")} ${count("attention", summary.change, "change")} ${count("bad", summary.destroy, "destroy")}
    ${summary.forget > 0 && count("bad", summary.forget, "forget")}</span>`;
}

export function driftBadge(workspace: Workspace): Html {
  const { drift } = workspace;
  if (drift === null) return html`<span class="muted">No drift check yet</span>`;
  const shown = {
    none: badge("good", "No drift"),
    drifted: badge("attention", "Drifted"),
    failed: badge("bad", "Check failed"),
  };
  return html`<a href="${runPath(workspace, drift.runId)}">${shown[drift.status]}</a> ${time(new Date(drift.checkedAt))}`;
}

export function workspacePath({ organization, name }: Workspace): string {
  return `/app/${organization}/${name}`;
}

export function trailTo(workspace: Workspace): readonly Link[] {
  const { organization, name } = workspace;
  return [
    { text: organization, href: `/app/${organization}` },
    { text: name, href: workspacePath(workspace) },
  ];
}

export function variableCells({ key, value, category, isHcl, isSensitive }: Variable): readonly unknown[] {
  return [
    html`<code>${key}</code>`,
    isSensitive ? badge("neutral", "Sensitive") : html`<code class="value">${value}</code>`,
    category === "env" ? "Environment" : isHcl ? "Expression" : "String",
  ];
}
