import {
  type ConsolidatedDiagnostic,
  consolidate,
  type Diagnostic,
  describeLostObjects,
  escapeControls,
  gatherLostObjects,
  hasErrors,
  lostObjectsOf,
  renderDiagnostic,
  type SourceLookup,
  sortDiagnostics,
  type TextStyle,
  withoutRepeats,
} from "@landform/diagnostics";
import { type Dialect, ownNameOf } from "@landform/dialect";
import type { DeprecationLevel } from "../arguments/view-flags.js";
import { showsText } from "./output-mode.js";
import type { ViewContext } from "./view-context.js";

export interface ReportOptions {
  readonly sources?: SourceLookup;
}

/** Beyond this many, errors with one summary are shown once and counted. `-json` still has every one. */
const mostErrorsListed = 500;

const noSources: SourceLookup = { source: () => undefined };

/** Show errors on standard error and warnings on standard output. Returns whether there were errors. */
export function report(context: ViewContext, diagnostics: readonly Diagnostic[], options: ReportOptions = {}): boolean {
  const { terminal, jsonLog, compactWarnings, consolidated, deprecations, dialect, spacedDiagnostics } = context;
  const failed = hasErrors(diagnostics);
  for (const { summary, detail } of diagnostics.filter(isInformation))
    showInformation(context, detail === "" ? summary : `${summary}:\n${detail}`);
  const sorted = sortDiagnostics(diagnostics.filter((each) => !isInformation(each)));
  for (const diagnostic of sorted) jsonLog?.diagnostic(diagnostic, options.sources ?? noSources);
  const lost = lostObjectsOf(sorted);
  if (lost.length > 0) jsonLog?.line({ level: "info", message: describeLostObjects(lost), fields: { type: "log" } });
  if (!showsText(context)) return failed;
  const warn = context.printsDocument === true ? terminal.err : terminal.out;
  const isFlood = sorted.filter(({ severity }) => severity === "error").length > mostErrorsListed;
  const grouped = isFlood ? [...consolidated, "error" as const] : consolidated;
  const distinct = withoutRepeats(consolidate(filterDeprecations(sorted, deprecations), grouped));
  const { diagnostics: shown, list } = gatherLostObjects(distinct, terminal.width);
  const compact = compactWarnings && !failed;
  if (compact && shown.length > 0) warn(compactText(shown, terminal.style, dialect));
  for (const diagnostic of compact ? [] : shown) {
    const text = renderDiagnostic(diagnostic, {
      sources: options.sources ?? noSources,
      style: terminal.style,
      width: terminal.width,
      difference: context.differenceOf?.(diagnostic, terminal.style),
    });
    const shownText = spacedDiagnostics ? `${text}\n` : text;
    if (diagnostic.severity === "error") terminal.err(shownText);
    else warn(shownText);
  }
  if (list !== "") terminal.err(list);
  return failed;
}

/** What is left to report of `findings` that a summary has listed: an error that points there, if one of them is an error. */
export function afterSummary({ jsonLog }: ViewContext, findings: readonly Diagnostic[]): readonly Diagnostic[] {
  if (jsonLog !== undefined) return findings;
  const detail = "The summary lists the errors.";
  return hasErrors(findings) ? [{ severity: "error", summary: "The plan has not passed its policies", detail }] : [];
}

/** A listener that shows a warning at once, such as that the backend is not answering. */
export function showNotice(context: ViewContext): (warning: Diagnostic) => void {
  return (warning) => void report(context, [warning]);
}

/** Show one error that has no source range, and return the exit code. */
export function reportError(context: ViewContext, summary: string, detail = ""): number {
  report(context, [{ severity: "error", summary, detail }]);
  return 1;
}

function isInformation({ extra }: Diagnostic): boolean {
  return extra?.kind === "information" || (extra?.kind === "policy" && extra.isInformation === true);
}

function showInformation(context: ViewContext, message: string): void {
  const { out, err } = context.terminal;
  if (showsText(context)) (context.printsDocument === true ? err : out)(`${escapeControls(message)}\n`);
  context.jsonLog?.line({ level: "info", message, fields: { type: "log" } });
}

/** Drop deprecation warnings that are repeated, or that `level` excludes. */
function filterDeprecations(diagnostics: readonly Diagnostic[], level: DeprecationLevel): readonly Diagnostic[] {
  const seen = new Set<string>();
  return diagnostics.filter(({ extra }) => {
    if (extra?.kind !== "deprecation") return true;
    const isNew = !seen.has(extra.cause);
    seen.add(extra.cause);
    return isNew && (level === "all" || (level === "local" && !extra.isRemote));
  });
}

function compactText(
  warnings: readonly ConsolidatedDiagnostic[],
  { bold, yellow }: TextStyle,
  dialect: Dialect,
): string {
  const lines = warnings.map(({ summary, subject, similar }) => {
    if (subject === undefined) return `- ${summary}`;
    const more = similar === undefined ? "" : ` (and ${similar} more)`;
    return `- ${summary}\n  on ${subject.filename} line ${subject.start.line}${more}`;
  });
  return `\n${bold(yellow("Warnings:"))}\n\n${escapeControls(lines.join("\n"))}\n\nTo see the full warning notes, run ${ownNameOf(dialect)} without -compact-warnings.\n`;
}
