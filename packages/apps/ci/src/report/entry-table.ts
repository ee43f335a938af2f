import { formatCount } from "@landform/diagnostics";
import { changesKey, markdownCode as code, hasChanges, tallyOf } from "@landform/plan-view/review";
import { markdownLink } from "./link.js";
import type { Report, ReportEntry } from "./report.js";

/** A table with the counts of each entry, and a line for those without changes. Entries with the same changes share a row. */
export function entryTable({ entries, noun = "Root" }: Report): readonly string[] {
  const isDone = ({ outcome }: ReportEntry): boolean => outcome === "planned" || outcome === "applied";
  const hasRow = (entry: ReportEntry): boolean =>
    entry.plan ? !isUnchanged(entry) : !isDone(entry) || entry.url !== undefined;
  const alike = Map.groupBy(entries.filter(hasRow), ({ outcome, plan, applied }) =>
    JSON.stringify([outcome, plan && changesKey(plan), applied]),
  );
  const rows = [...alike.values()].map(tableCellsOf);
  const titles = [noun, "Add", "Change", "Destroy", "Other", "Result"];
  const hasOneResult = rows.every((cells) => cells.at(-1) === rows[0]?.at(-1)) && entries.every(isDone);
  const isShown = titles.map((title, column) =>
    title === "Result" ? !hasOneResult : rows.some((cells) => cells[column] !== ""),
  );
  const line = (cells: readonly string[]): string => `| ${cells.filter((_, column) => isShown[column]).join(" | ")} |`;
  const unchanged = entries.filter((entry) => entry.plan !== undefined && !hasRow(entry));
  return [
    ...(rows.length === 0 ? [] : [[titles, [":--", "--:", "--:", "--:", ":--", ":--"], ...rows].map(line).join("\n")]),
    ...(unchanged.length === 0 ? [] : [`No changes in ${formatEntryNames(unchanged, 20)}.`]),
  ];
}

/**
 * Whether an entry can be listed under "No changes": its plan is complete, has no errors, and at most reads data
 * sources.
 */
function isUnchanged({ plan, applied, outcome }: ReportEntry): boolean {
  if (applied && applied.add + applied.change + applied.destroy > 0) return false;
  if (plan === undefined || !["planned", "applied", "skipped"].includes(outcome)) return false;
  const { add, change, destroy, others } = tallyOf([plan]);
  const onlyReads = plan.mode !== "refresh-only" && add + change + destroy + others.length === 0;
  return onlyReads || !hasChanges(plan);
}

function tableCellsOf(alike: readonly ReportEntry[]): readonly string[] {
  const { plan, applied, outcome = "" } = alike[0] ?? {};
  const tally = plan && { ...tallyOf([plan]), ...applied };
  const [add = "", change = "", destroy = ""] = tally ? [tally.add, tally.change, tally.destroy].map(formatCount) : [];
  const counts = [add, change, tally?.destroy ? `**${destroy}**` : destroy];
  // Escape `|`, which ends a table cell even inside a code span.
  return [formatEntryNames(alike, 100).replaceAll("|", "\\|"), ...counts, tally?.others.join(", ") ?? "", outcome];
}

function formatEntryNames(entries: readonly ReportEntry[], most: number): string {
  const names = entries.slice(0, most).map(({ name, url }) => markdownLink(code(name), url));
  return `${names.join(", ")}${entries.length > most ? ` and ${formatCount(entries.length - most)} more` : ""}`;
}
