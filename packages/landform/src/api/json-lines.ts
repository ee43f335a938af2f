import { type Diagnostic, isRecord, type SourceLookup } from "@landform/diagnostics";
import {
  changeSummaryLine,
  diagnosticDocument,
  diagnosticLine,
  formatPlainJson,
  type LogLine,
  outputsLine,
  planLines,
} from "@landform/json-output";
import { createSecretMasker, type SecretMasker, stateSecrets } from "@landform/plan";
import { type AppliedRun, appliedSummary, hiddenOutputs, type PlanToReview, planSecrets } from "@landform/project";

// The lines of `-json`. They hide all that the text hides, because a server's clients render them for people.

/** `diagnostic` is masked already, but the code that it quotes is not. */
export function maskedDiagnosticLine(
  diagnostic: Diagnostic,
  sources: SourceLookup,
  masker: SecretMasker | undefined,
): LogLine {
  const line = diagnosticLine(diagnostic, sources);
  const { snippet, ...document } = diagnosticDocument(diagnostic, sources);
  if (snippet === undefined || masker?.hasSecret(snippet.code) !== true) return line;
  const code = masker.maskMessage(snippet.code);
  const masked = { ...snippet, code, highlight_start_offset: 0, highlight_end_offset: 0 };
  return { ...line, fields: { ...line.fields, diagnostic: { ...document, snippet: masked } } };
}

/** The ID of an import is the only value in these lines. */
export function maskedPlanLines({ project, plan }: PlanToReview, secrets: readonly string[]): readonly LogLine[] {
  const { hasSecret } = createSecretMasker([...planSecrets(plan, project.root), ...secrets]);
  return planLines(plan, project.dialect).map((line) => {
    const { change } = line.fields;
    if (!isRecord(change) || !isRecord(change.importing) || !hasSecret(formatPlainJson(change.importing))) return line;
    return { ...line, fields: { ...line.fields, change: { ...change, importing: {} } } };
  });
}

export function maskedResultLines(
  { project, plan, counts, state }: AppliedRun,
  secrets: readonly string[],
): readonly LogLine[] {
  const isDestroy = plan.mode === "destroy";
  const summary = changeSummaryLine(appliedSummary(counts, isDestroy, project.dialect));
  if (isDestroy) return [summary];
  const all = [...planSecrets(plan, project.root), ...stateSecrets(state), ...secrets];
  const isHidden = hiddenOutputs(state.outputs, { showSensitive: false }, all);
  const outputs = [...state.outputs].map(
    ([name, output]) => [name, { ...output, sensitive: isHidden(output) }] as const,
  );
  return [summary, outputsLine(new Map(outputs))];
}
