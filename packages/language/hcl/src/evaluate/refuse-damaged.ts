import { hasDamagedString, type Value } from "@landform/cty";
import type { Diagnostic, DiagnosticSink, SourceRange } from "@landform/diagnostics";

/** Report an error if `value` has a string that is not UTF-8, and return whether it has. For values that leave the language. */
export function refuseDamaged(value: Value, range: SourceRange, diags: DiagnosticSink): boolean {
  if (!hasDamagedString(value)) return false;
  diags.add(damagedStringError(range));
  return true;
}

/** `try` and `can` do not hide this error, because their fallback would be a wrong value too. */
export function damagedStringError(subject: SourceRange): Diagnostic {
  return {
    severity: "error",
    summary: "String is not valid UTF-8",
    detail:
      'This value has bytes that are not UTF-8, and using it here would replace them. Pass the data in Base64, as in the attribute content_base64. For text in another encoding, convert that with textdecodebase64(VALUE, "ISO-8859-1") or the like.',
    subject,
    extra: { kind: "refusedCall", isDamagedString: true },
  };
}
