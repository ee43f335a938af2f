import type { Diagnostic } from "@landform/diagnostics";

/** Equal for diagnostics that report one problem: those of one kind, and identical ones without a kind. */
export function repeatKey(diagnostic: Diagnostic): string {
  const { severity, extra } = diagnostic;
  return JSON.stringify(extra === undefined ? diagnostic : [severity, extra.kind]);
}
