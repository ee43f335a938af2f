import { type Diagnostic, escapeLine, escapeMessage, inputLines, isLossReport } from "@landform/diagnostics";
import type { Finding } from "./finding.js";
import type { ReviewedPlan } from "./review.js";

/** A plan's findings, errors first. */
export function findingsOf({ findings }: ReviewedPlan): readonly Finding[] {
  return findings.map(findingOf).sort((a, b) => Number(b.severity === "error") - Number(a.severity === "error"));
}

/** A policy's finding about many objects has each on an indented line. */
function hasList({ extra, detail }: Diagnostic): boolean {
  return extra?.kind === "policy" && /^\w+_policy\./.test(extra.policy) && detail.includes("\n  ");
}

function findingOf(diagnostic: Diagnostic): Finding {
  const { severity, summary, detail, address = "", subject, inputs, extra } = diagnostic;
  // The summary of a backend or a provider can have several paragraphs.
  const [first = "", ...rest] = summary.trim().split(/\n\s*\n/);
  return {
    severity: extra?.kind === "policy" && extra.isInformation ? "note" : severity,
    summary: escapeLine(first.replaceAll(/ *\n\s*/g, " ")),
    detail: escapeMessage([...rest, detail].join("\n\n")).trim(),
    ...((isLossReport(diagnostic) || extra?.kind === "unconfirmedObjects" || hasList(diagnostic)) && {
      keepsLines: true,
    }),
    ...(inputs && { inputs: [inputLines(inputs).map(escapeLine).join("\n")] }),
    address: escapeLine(address),
    location: subject === undefined ? "" : `${escapeLine(subject.filename)}:${subject.start.line}`,
  };
}
