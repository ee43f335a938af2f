import { html } from "hono/html";
import type { PlanSummary } from "landform";
import type { Ingress, RunStatus, Tags } from "../database/schema.js";
import { isHeldBack, shownStatus } from "../runs/status.js";
import type { Wait } from "../runs/waits.js";
import type { Run } from "../store/runs.js";
import type { Workspace } from "../store/workspaces.js";
import { holdTone } from "./hold-reason.js";
import { badge, type Html, type Link, type Tone } from "./layout.js";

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

export function statusBadge(run: Run): Html {
  const { kind, status, hasChanges, cancellation, endedAt } = run;
  if (isHeldBack(run)) return badge("neutral", "Held back");
  if (kind === "drift" && status === "planned_and_finished" && hasChanges) return badge("attention", "Has changes");
  if (status === "planned_and_finished" && !hasChanges) return badge("good", "No changes");
  if (status === "planned" && holdTone(run) === "bad") return badge("bad", statuses.planned[1]);
  if (endedAt === null && cancellation !== null) return badge("busy", "Canceling");
  if (status === "applied" && run.options.round?.remainder) return badge("neutral", "Round applied");
  return badge(...statuses[shownStatus(run)]);
}

export function changeCounts({ summary, hasChanges }: Run, length?: "short"): Html | string {
  if (summary === null || !hasChanges) return "";
  return summaryCounts(summary.applied ?? summary, length ?? (summary.applied ? "done" : "planned"));
}

export function summaryCounts(summary: PlanSummary, form: "planned" | "done" | "short"): Html {
  const counts = [
    ["busy", summary.import, "to import", "imported", "←"],
    ["good", summary.add, "to add", "added", "+"],
    ["attention", summary.change, "to change", "changed", "~"],
    ["bad", summary.destroy, "to destroy", "destroyed", "−"],
    ["bad", summary.forget, "to forget", "forgotten", "→"],
  ] as const;
  const shown = counts
    .filter(([, amount]) => amount > 0)
    .map(([tone, amount, planned, done, sign]) => {
      const texts = { planned: `${amount} ${planned}`, done: `${amount} ${done}`, short: `${sign}${amount}` };
      return html`<span class="${tone}">${texts[form]}</span> `;
    });
  return html`<span class="counts">${shown.length > 0 ? shown : html`<span class="muted">No object changes</span>`}</span>`;
}

export function waitText({ subject, path }: Wait): Html {
  return html`Waiting for ${path === undefined ? subject : html`<a href="${path}">${subject}</a>`}.`;
}

/** The author of a run's pull request or commit, unless a person has started it. */
export function authorOf({ createdBy }: Pick<Run, "createdBy">, ingress: Ingress | null | undefined): string {
  if (createdBy !== "repository" || !ingress) return createdBy;
  return ingress.mergedPull?.author ?? ingress.author;
}

export function workspacePath({ organization, name }: Pick<Workspace, "organization" | "name">): string {
  return `/app/${organization}/${name}`;
}

export function trailTo(workspace: Workspace): readonly Link[] {
  const { organization, name } = workspace;
  return [
    { text: organization, href: `/app/${organization}` },
    { text: name, href: workspacePath(workspace) },
  ];
}

export function objectCount(count: number): string {
  return counted(count, "object");
}

export function counted(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? "" : "s"}`;
}

/** Each leads to the list of the workspaces that have the tag. */
export function tagLinks({ organization, tags: own, tagNames }: Workspace, ofProject: Tags = {}): readonly Html[] {
  const tags = { ...ofProject, ...own };
  const texts = [...Object.entries(tags).map(([key, value]) => (value === "" ? key : `${key}=${value}`)), ...tagNames];
  return [...new Set(texts)]
    .sort()
    .map((tag) => html`<a class="tag" href="/app/${organization}?tag=${encodeURIComponent(tag)}">${tag}</a>`);
}

export function formatDuration(milliseconds: number): string {
  const seconds = Math.floor(milliseconds / 1000);
  return seconds < 60 ? `${seconds}s` : `${Math.floor(seconds / 60)}m ${seconds % 60}s`;
}
