import { type Diagnostic, type InputPlace, isLossReport, mapInputs, withoutKeys } from "@landform/diagnostics";
import type { SecretMasker } from "./secret-masker.js";

/** Mask the texts of a diagnostic. One without a secret is returned as it is. */
export function maskDiagnostic(given: Diagnostic, { hasSecret, maskMessage }: SecretMasker): Diagnostic {
  const masked = (place: InputPlace): InputPlace =>
    hasSecret(place.path ?? "") || hasSecret(String(place.name ?? "")) ? withoutKeys(place) : place;
  const diagnostic = mapInputs(given, masked, maskMessage);
  const { summary, detail, values, compared: _, ...rest } = diagnostic;
  const loss = isLossReport(diagnostic) ? diagnostic.extra : undefined;
  const texts = [summary, detail, ...(loss?.addresses ?? []), ...(values ?? []).map(({ statement }) => statement)];
  if (!texts.some(hasSecret)) return diagnostic;
  return {
    ...rest,
    summary: hasFixedSummary(diagnostic) ? summary : maskMessage(summary),
    detail: maskMessage(detail),
    ...(loss && { extra: { ...loss, addresses: loss.addresses.map((address) => maskMessage(address)) } }),
    ...(values && { values: values.map((each) => ({ ...each, statement: maskMessage(each.statement) })) }),
  };
}

/** A provider's summary can quote a value. Those of conditions, policies and expressions cannot. */
function hasFixedSummary({ extra, values, functionCall }: Diagnostic): boolean {
  return extra?.kind === "check" || extra?.kind === "policy" || values !== undefined || functionCall !== undefined;
}
