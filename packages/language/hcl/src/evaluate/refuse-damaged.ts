import { dynamicUnknown, isDamagedString, type Value } from "@landform/cty";
import type { Diagnostic, DiagnosticSink, SourceRange } from "@landform/diagnostics";
import type { Expression } from "../syntax/expression.js";

/** `value`, unless it is a damaged string. An object that has one passes, because its other attributes are whole. */
export function refuseDamaged(value: Value, { range }: Expression, diags: DiagnosticSink): Value {
  if (!isDamagedString(value)) return value;
  diags.add(damagedStringError(range));
  return dynamicUnknown;
}

/** `try` and `can` do not hide this error, because their fallback would be a wrong value too. */
export function damagedStringError(subject: SourceRange): Diagnostic {
  return {
    severity: "error",
    summary: "String is not valid UTF-8",
    detail:
      'This value has bytes that are not UTF-8, and using it as a string would replace them. Pass the data in Base64, as in the attribute content_base64. For text in another encoding, convert that with textdecodebase64(VALUE, "ISO-8859-1") or the like.',
    subject,
    extra: { kind: "refusedCall", isDamagedString: true },
  };
}
