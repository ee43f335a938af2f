import { type Diagnostic, formatCount, hasErrors, isLossReport } from "@landform/diagnostics";
import type { StatusState } from "@landform/forge";
import {
  markdownCode as code,
  hasChanges,
  markdownProse as prose,
  type ReviewedPlan,
  renderSharedChanges,
  tallyOf,
} from "@landform/plan-view/review";
import { entriesOfAttempts } from "./entry-rounds.js";
import { entryTable } from "./entry-table.js";
import { markdownLink } from "./link.js";
import type { Report, ReportEntry, ReportOutcome } from "./report.js";

export interface RenderedReport {
  readonly body: string;
  readonly state: StatusState;
  /** The description for the commit status. It never contains text from the pull request. */
  readonly description: string;
}

/** The smallest length limit that `renderSharedChanges` accepts. */
const leastPlanLength = 2_000;

/**
 * Render a report as a comment of at most `limit` UTF-8 bytes, with its commit status. The comment has a summary table
 * (at most a third of the limit), then errors and destructions, then collapsed diffs.
 */
export function renderReport(given: Report, limit: number): RenderedReport {
  const report = { ...given, entries: given.entries.flatMap(entriesOfAttempts) };
  const { commit, entries, url, paragraphs = [], diagnostics = [] } = report;
  const { state, title } = report.verdict ?? statusAndTitleOf(given);
  const totals = formatTotals(report);
  const introduction = [
    `## ${title}`,
    `Commit ${code(commit.slice(0, 10))}${url === undefined ? "" : ` · ${markdownLink("Log", url)}`}`,
    ...paragraphs,
    ...diagnostics.map(diagnosticText),
    ...(totals === "" ? [] : [`**${totals}**`]),
    ...entryTable(report),
  ];
  const top = linesThatFit(introduction.join("\n\n"), limit / 3);
  const body = [top, ...plansThatFit(entries.map(toReviewedPlan), limit - Buffer.byteLength(top) - 2)].join("\n\n");
  return { body: body.trimEnd(), state, description: totals === "" ? title : `${title}: ${totals}` };
}

/** Remove the line that names the commit and the job, so that two reports can be compared. */
export function withoutCommitLine(body: string): string {
  return body.replace(/^Commit `.*\n*/m, "").trimEnd();
}

/** The summary line with the total counts. It says "No changes" only if every entry was planned without errors. */
function formatTotals({ entries, diagnostics = [] }: Report): string {
  const plans = entries.flatMap(({ plan }) => plan ?? []);
  if (plans.length === 0) return "";
  const lacking = entries.filter(
    ({ plan, outcome }) => plan === undefined && outcome !== "planned" && outcome !== "applied",
  ).length;
  const parts = lacking > 0 ? [`No plan for ${formatCount(lacking)} of ${formatCount(entries.length)}.`] : [];
  if (plans.some(hasChanges) || entries.some(({ applied }) => applied)) {
    const { others } = tallyOf(plans);
    const counts = entries.flatMap(({ plan, applied }) => applied ?? (plan ? tallyOf([plan]) : []));
    const main = (["add", "change", "destroy"] as const).map(
      (verb) => `${formatCount(counts.reduce((sum, each) => sum + each[verb], 0))} to ${verb}`,
    );
    parts.push(`${[...main, ...others].join(", ")}.`);
  } else if (lacking === 0 && !hasErrors(diagnostics) && !entries.some(({ outcome }) => outcome === "failed")) {
    parts.push("No changes.");
  }
  return parts.join(" ");
}

/** Convert a report entry to the input of `plan-view`'s renderers. */
export function toReviewedPlan({ name, notes = [], diagnostics, plan }: ReportEntry): ReviewedPlan {
  return { name, notes, findings: diagnostics, ...(plan && { details: plan }) };
}

/** A loss that is only a warning does not fail the status, so the title must point to it. */
export function appliedTitle(entries: readonly ReportEntry[]): string {
  const hasLoss = entries.some(({ diagnostics }) => diagnostics.some(isLossReport));
  return hasLoss ? "Applied, but objects need attention" : "Applied";
}

function statusAndTitleOf({ entries, diagnostics = [] }: Report): NonNullable<Report["verdict"]> {
  const has = (outcome: ReportOutcome): boolean => entries.some((entry) => entry.outcome === outcome);
  if (has("failed") || hasErrors(diagnostics)) return { state: "failure", title: "Failed" };
  if (has("denied")) return { state: "failure", title: "Denied by a policy" };
  if (has("pending")) return { state: "pending", title: "In progress" };
  if (has("skipped") || has("held back")) return { state: "failure", title: "Not complete" };
  if (has("waiting")) return { state: "success", title: "Planned up to the next round" };
  if (entries.length === 0) return { state: "success", title: "Nothing is affected" };
  return { state: "success", title: has("applied") && !has("planned") ? appliedTitle(entries) : "Planned" };
}

function diagnosticText({ severity, summary, detail }: Diagnostic): string {
  return `**${severity === "error" ? "Error" : "Warning"}:** ${prose(summary)}. ${prose(detail)}`.trimEnd();
}

const cutNote = "\n\nThe rest of this part is left out for length.";

/** Shorten text to `room` bytes by dropping whole lines. Cutting inside a code span would turn its text into markup. */
export function linesThatFit(text: string, room: number): string {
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

/** Render the plans in at most `room` bytes. The renderer limits characters, so this retries with lower limits. */
function plansThatFit(plans: readonly ReviewedPlan[], room: number): readonly string[] {
  for (let maxLength = room; maxLength >= leastPlanLength;) {
    const text = renderSharedChanges(plans, maxLength);
    const size = Buffer.byteLength(text);
    if (size <= room) return [text];
    maxLength = Math.floor(Math.min(maxLength, text.length) * Math.min(room / size, 0.95));
  }
  return [];
}
