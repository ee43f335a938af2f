import path from "node:path";
import { type Diagnostic, escapeLine, type SourceRange } from "@landform/diagnostics";

/** Merge each finding that several directories share into its first occurrence, which then lists the other places. */
export function mergeSharedFindings(findings: readonly Diagnostic[]): readonly Diagnostic[] {
  const groups = Map.groupBy(findings, explanationOf);
  const shared = new Map([...groups].filter(([, group]) => isInSeveralDirectories(group)));
  return findings.flatMap((finding) => {
    const [first = finding, ...others] = shared.get(explanationOf(finding)) ?? [];
    if (finding !== first) return [];
    return others.length === 0 ? finding : withOtherPlaces(finding, others);
  });
}

/** All that the message says besides its own place. */
function explanationOf({
  code,
  summary,
  detail,
  note,
  address,
  values,
  functionCall,
  related,
  subject,
}: Diagnostic): string {
  const places = [...(related ?? []), ...(subject?.callers ?? [])].map(placeOf);
  return JSON.stringify([code, summary, detail, note, address, values, functionCall?.name, places, !subject]);
}

function isInSeveralDirectories(findings: readonly Diagnostic[]): boolean {
  return new Set(findings.map(({ subject }) => subject && path.dirname(subject.filename))).size > 1;
}

function withOtherPlaces(finding: Diagnostic, others: readonly Diagnostic[]): Diagnostic {
  const places = others.flatMap(({ subject }) => (subject ? `  ${placeOf(subject)}` : []));
  const heading = `The same finding is in ${places.length} more ${places.length === 1 ? "place" : "places"}:`;
  const list = [heading, ...places].join("\n");
  return { ...finding, note: finding.note === undefined ? list : `${finding.note}\n\n${list}` };
}

function placeOf({ filename, start }: SourceRange): string {
  return `${escapeLine(filename)} line ${start.line}`;
}
