import type { Diagnostic } from "./diagnostic.js";
import { isLossReport } from "./loss-report.js";

/** The order in which people see them: warnings before errors, those without a place first, then by file and position. */
export function sortDiagnostics(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  return [...diagnostics].sort(compareDiagnostics);
}

function compareDiagnostics(a: Diagnostic, b: Diagnostic): number {
  if (a.severity !== b.severity) return a.severity === "warning" ? -1 : 1;
  if (a.subject === undefined || b.subject === undefined)
    return Number(a.subject !== undefined) - Number(b.subject !== undefined);
  if (a.subject.filename !== b.subject.filename) return a.subject.filename < b.subject.filename ? -1 : 1;
  return a.subject.start.byte - b.subject.start.byte;
}

/** Each once, the first of those that would look the same. */
export function withoutRepeats<D extends Diagnostic>(diagnostics: readonly D[]): readonly D[] {
  const seen = new Set<string>();
  return diagnostics.filter((diagnostic) => addIfNew(seen, diagnostic));
}

/** Drop warnings that repeat the text and place of an earlier one, even if they are about another instance of its block. */
export function withoutRepeatedWarnings(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  const seen = new Set<string>();
  return diagnostics.filter((diagnostic) => {
    const { address, ...rest } = diagnostic;
    if (rest.severity === "error" || address === undefined || rest.extra !== undefined) return true;
    return addIfNew(seen, rest);
  });
}

/** Equal for the diagnostics of which only the first is shown. */
export function repeatKeyOf({ severity, summary, detail, note, address, subject, extra }: Diagnostic): string {
  const place = subject === undefined ? [] : [subject.filename, subject.start.byte, subject.end.byte];
  const object = extra?.kind === "check" ? extra.address : address;
  return JSON.stringify([severity, summary, detail, note, object, place]);
}

function addIfNew(seen: Set<string>, diagnostic: Diagnostic): boolean {
  const key = repeatKeyOf(diagnostic);
  const isNew = !seen.has(key);
  seen.add(key);
  return isNew;
}

export interface ConsolidatedDiagnostic extends Diagnostic {
  /** How many other diagnostics were merged into this one, if any. */
  readonly similar?: number;
}

/**
 * Show the first of the diagnostics of these severities that have one summary and tell how many more there are. Those
 * without a place would not say where else to look, and are merged only if they differ in nothing but their note.
 * Failed assertions of `check` blocks are never merged, nor are those that name a lost object: nothing else records it.
 */
export function consolidate(
  diagnostics: readonly Diagnostic[],
  severities: readonly Diagnostic["severity"][],
): readonly ConsolidatedDiagnostic[] {
  const groups = new Map<string, Diagnostic[]>();
  const result: (Diagnostic | readonly Diagnostic[])[] = [];
  for (const diagnostic of diagnostics) {
    const { severity, subject, note } = diagnostic;
    if (!severities.includes(severity) || (subject ?? note) === undefined || standsAlone(diagnostic)) {
      result.push(diagnostic);
      continue;
    }
    const key = mergeKeyOf(diagnostic);
    const group = groups.get(key);
    if (group !== undefined) {
      group.push(diagnostic);
      continue;
    }
    const fresh = [diagnostic];
    groups.set(key, fresh);
    result.push(fresh);
  }
  return result.flatMap((entry) => (isGroup(entry) ? mergeGroup(entry) : [entry]));
}

function mergeKeyOf({ severity, summary, detail, subject, extra }: Diagnostic): string {
  if (subject === undefined) return JSON.stringify([severity, summary, detail]);
  return `${severity} ${summary}${extra?.kind === "deprecation" ? extra.mergeKey : ""}`;
}

function standsAlone(diagnostic: Diagnostic): boolean {
  const { extra } = diagnostic;
  return (
    isLossReport(diagnostic) ||
    extra?.kind === "lostObject" ||
    extra?.kind === "policy" ||
    (extra?.kind === "check" && extra.objectKind === "check")
  );
}

function isGroup(entry: Diagnostic | readonly Diagnostic[]): entry is readonly Diagnostic[] {
  return Array.isArray(entry);
}

function mergeGroup(group: readonly Diagnostic[]): readonly ConsolidatedDiagnostic[] {
  const [first, ...more] = group;
  if (first === undefined || more.length === 0) return group;
  const others =
    more.length === 1 ? `one more similar ${first.severity}` : `${more.length} more similar ${first.severity}s`;
  return [{ ...first, similar: more.length, detail: `${first.detail}\n\n(and ${others} elsewhere)` }];
}
