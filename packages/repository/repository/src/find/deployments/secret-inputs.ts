import path from "node:path";
import { isComponentFile } from "@landform/config";
import type { Diagnostic, SourceLookup, SourceRange } from "@landform/diagnostics";
import { declarationsIn } from "@landform/hcl";
import { rootError } from "../../root.js";

/** An error if a sensitive input goes to a variable that is not. Only the variable can keep it secret in a plan. */
export function unmarkedVariableErrors(
  variable: string,
  range: SourceRange,
  sources: ReadonlyMap<string, Uint8Array>,
): readonly Diagnostic[] {
  const isPublic = [...sources]
    .flatMap(([file, text]) =>
      isComponentFile(path.basename(file)) ? declarationsIn(new TextDecoder().decode(text), file) : [],
    )
    .some(({ name, isSecret }) => name === variable && !isSecret);
  const detail = `This input is sensitive, but var.${variable} is not, so plans would show it. Add sensitive = true to the variable.`;
  return isPublic ? [rootError("Sensitive input for a variable that is not sensitive", detail, range)] : [];
}

/** Deployment files are evaluated before any variable marks their values, so an error could quote a secret. */
export function withoutSecretValues(diagnostic: Diagnostic, lookup: SourceLookup): Diagnostic {
  const { severity, summary, subject, values = [], functionCall } = diagnostic;
  if (subject === undefined || (values.length === 0 && functionCall === undefined)) return diagnostic;
  if (!lookup.hasSecret?.(subject.filename, subject.start.line, subject.end.line)) return diagnostic;
  return { severity, summary, subject, detail: "The details are not shown, because they could quote a secret." };
}
