import { type Diagnostic, escapeLine, renderDiagnostic } from "@landform/diagnostics";
import { diagnosticDocument, formatJson } from "@landform/json-output";
import { report } from "../views/report.js";
import type { ViewContext } from "../views/view-context.js";
import type { LintResult } from "./lint-pass.js";
import { mergeSharedFindings } from "./shared-findings.js";

export function showText(context: ViewContext, { findings, problems, fixed, baselines, sources }: LintResult): void {
  const { out, style, width } = context.terminal;
  for (const file of fixed ?? []) out(`Fixed ${escapeLine(file)}\n`);
  for (const { file, count } of baselines) out(`Accepted ${counted(count)} in ${escapeLine(file)}\n`);
  const messages = mergeSharedFindings(findings);
  out(messages.map((finding) => renderDiagnostic(withId(finding), { sources, style, width })).join(""));
  report(context, problems, { sources });
  if (findings.length === 0) return;
  if (findings.length > 10) out(`\n${countsByRule(findings)}`);
  const fixable = fixed === undefined ? findings.filter(({ fix }) => fix?.isSafe).length : 0;
  const advice = fixable === 0 ? "" : ` Add -fix to correct ${findings.length === 1 ? "it" : `${fixable} of them`}.`;
  out(`\n${style.bold(`${counted(findings.length)}.`)}${advice}\n`);
}

function counted(findings: number): string {
  return `${findings} ${findings === 1 ? "finding" : "findings"}`;
}

/** One line for each rule, the most frequent first. */
function countsByRule(findings: readonly Diagnostic[]): string {
  const groups = [...Map.groupBy(findings, ({ code }) => code)].sort(([, a], [, b]) => b.length - a.length);
  return groups.map(([code, { length }]) => `${String(length).padStart(5)}  ${code}\n`).join("");
}

/** The diagnostics have the form of `validate -json`, and a finding has the ID of its rule as `code`. */
export function showJson({ terminal }: ViewContext, { findings, problems, fixed = [], sources }: LintResult): void {
  const document = {
    format_version: "1.0",
    error_count: problems.filter(({ severity }) => severity === "error").length,
    finding_count: findings.length,
    diagnostics: [
      ...problems.map((problem) => diagnosticDocument(problem, sources)),
      ...findings.map((finding) => ({
        code: finding.code,
        ...diagnosticDocument(finding, sources),
        fixable: finding.fix?.isSafe === true,
      })),
    ],
    fixed_files: fixed,
  };
  terminal.out(`${formatJson(document, "indented")}\n`);
}

/** The summary ends with the ID of the rule, as in OpenTofu. */
export function withId(finding: Diagnostic): Diagnostic {
  return { ...finding, summary: `${finding.summary} (${finding.code})` };
}
