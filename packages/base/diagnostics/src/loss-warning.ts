import type { Diagnostic, DiagnosticExtra } from "./diagnostic.js";

/** An apply has found that objects are not as the state says. The exit code does not show this, so every report must. */
export interface LossWarning extends Diagnostic {
  readonly extra: Extract<DiagnosticExtra, { readonly kind: "lost-objects" | "ineffective-update" }>;
}

export function isLossWarning(diagnostic: Diagnostic): diagnostic is LossWarning {
  const { severity, extra } = diagnostic;
  return severity === "warning" && (extra?.kind === "lost-objects" || extra?.kind === "ineffective-update");
}
