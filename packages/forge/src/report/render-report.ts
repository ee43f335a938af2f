import { type Diagnostic, formatCount, hasErrors } from "@landform/diagnostics";
import {
  markdownCode as code,
  hasChanges,
  markdownProse as prose,
  type ReviewedPlan,
  renderMarkdown,
  totalsOf,
} from "@landform/plan-view/review";
import type { StatusState } from "../forge.js";
import type { Report, ReportEntry, ReportOutcome } from "./report.js";

export interface RenderedReport {
  readonly body: string;
  readonly state: StatusState;
  /** For the status. It has no text from the pull request. */
  readonly description: string;
}

/** The least room that `renderMarkdown` takes. */
const leastPlanLength = 2_000;

/** A comment of at most `limit` UTF-8 bytes, and its status. The introduction takes at most a third of it. */
export function renderReport(report: Report, limit: number): RenderedReport {
  const { commit, entries, url, paragraphs = [], diagnostics = [] } = report;
  const { state, title } = report.verdict ?? verdictOf(report);
  const shown = entries.filter(isWorthShowing);
  const plans = shown.map(reviewedOf);
  const introduction = [
    `## ${title}`,
    `Commit ${code(commit.slice(0, 10))}${url === undefined ? "" : ` · ${link("Log", url)}`}`,
    ...paragraphs,
    ...diagnostics.map(diagnosticText),
    ...outcomeTable(entries),
    ...unchangedLine(entries.filter((entry) => entry.plan !== undefined && !isWorthShowing(entry))),
  ];
  const top = linesThatFit(introduction.join("\n\n"), limit / 3);
  const body = [top, ...plansThatFit(plans, limit - Buffer.byteLength(top) - 2)].join("\n\n").trimEnd();
  return { body, state, description: descriptionOf(title, report) };
}

/** "No changes" is said only if it holds for the whole commit. */
function descriptionOf(title: string, { entries, diagnostics = [] }: Report): string {
  const planned = entries.filter(({ plan }) => plan !== undefined).map(reviewedOf);
  if (planned.length === 0) return title;
  const lacking = entries.filter(({ plan, outcome }) => plan === undefined && outcome !== "planned").length;
  const isWhole = lacking === 0 && !hasErrors(diagnostics) && !entries.some(({ outcome }) => outcome === "failed");
  const hasTotals = isWhole || entries.some(({ plan }) => plan !== undefined && hasChanges(plan));
  const parts = [
    ...(lacking > 0 ? [`No plan for ${formatCount(lacking)} of ${formatCount(entries.length)}.`] : []),
    ...(hasTotals ? [totalsOf(planned)] : []),
  ];
  return parts.length === 0 ? title : `${title}: ${parts.join(" ")}`;
}

/** The plans of a report, as the views of `plan-view` take them. */
export function reviewedOf({ name, notes = [], diagnostics, plan }: ReportEntry): ReviewedPlan {
  return { name, notes, findings: diagnostics, ...(plan && { details: plan }) };
}

function verdictOf({ entries, diagnostics = [] }: Report): NonNullable<Report["verdict"]> {
  const has = (outcome: ReportOutcome): boolean => entries.some((entry) => entry.outcome === outcome);
  if (has("failed") || hasErrors(diagnostics)) return { state: "failure", title: "Failed" };
  if (has("denied")) return { state: "failure", title: "Denied by a policy" };
  if (has("pending")) return { state: "pending", title: "In progress" };
  if (has("skipped")) return { state: "failure", title: "Not complete" };
  if (has("waiting")) return { state: "success", title: "Planned up to the next round" };
  if (entries.length === 0) return { state: "success", title: "Nothing is affected" };
  return { state: "success", title: has("applied") && !has("planned") ? "Applied" : "Planned" };
}

function isWorthShowing({ plan, notes = [], diagnostics }: ReportEntry): boolean {
  return notes.length > 0 || diagnostics.length > 0 || (plan !== undefined && hasChanges(plan));
}

function diagnosticText({ severity, summary, detail }: Diagnostic): string {
  return `**${severity === "error" ? "Error" : "Warning"}:** ${prose(summary)}. ${prose(detail)}`.trimEnd();
}

/** Left out if the plans below say it all. */
function outcomeTable(all: readonly ReportEntry[]): readonly string[] {
  // A root that has been removed has only a note.
  const entries = all.filter(({ outcome, plan, url }) => outcome !== "planned" || (plan ?? url) !== undefined);
  const outcomes = new Set(entries.map(({ outcome }) => outcome));
  const isRedundant =
    entries.every(({ url }) => url === undefined) &&
    !outcomes.has("pending") &&
    !(outcomes.has("applied") && outcomes.size > 1);
  if (isRedundant) return [];
  const lines = entries.map(
    ({ name, outcome, url }) => `- ${code(name)}: ${url === undefined ? outcome : link(outcome, url)}`,
  );
  return [lines.join("\n")];
}

const mostUnchanged = 20;

function unchangedLine(entries: readonly ReportEntry[]): readonly string[] {
  if (entries.length === 0) return [];
  const names = entries.slice(0, mostUnchanged).map(({ name }) => code(name));
  const more = entries.length > mostUnchanged ? ` and ${formatCount(entries.length - mostUnchanged)} more` : "";
  return [`No changes in ${names.join(", ")}${more}.`];
}

function link(text: string, url: string): string {
  if (!URL.canParse(url) || !/^https?:/.test(url)) return text;
  const escaped = new URL(url).href.replace(/[()<>`\\]/g, (each) => `%${each.charCodeAt(0).toString(16)}`);
  return `[${text}](${escaped})`;
}

const cutNote = "\n\nThe rest of this part is left out for length.";

/** Lines are kept whole, because a code span that is cut open would turn its text into markup. */
function linesThatFit(text: string, room: number): string {
  if (Buffer.byteLength(text) <= room) return text;
  let left = room - cutNote.length;
  const kept = text.split("\n").filter((line) => {
    const size = Buffer.byteLength(line) + 1;
    if (size > left) return false;
    left -= size;
    return true;
  });
  return kept.join("\n").trimEnd() + cutNote;
}

/** `renderMarkdown` counts characters, and forges count bytes. */
function plansThatFit(plans: readonly ReviewedPlan[], room: number): readonly string[] {
  for (let maxLength = room; plans.length > 0 && maxLength >= leastPlanLength; ) {
    const text = renderMarkdown(plans, { maxLength, leadsWithDestructions: true });
    const size = Buffer.byteLength(text);
    if (size <= room) return [text];
    maxLength = Math.floor(Math.min(maxLength, text.length) * Math.min(room / size, 0.95));
  }
  return [];
}
