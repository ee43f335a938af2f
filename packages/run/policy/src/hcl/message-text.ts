import { deepMarksOf, isSecret } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import { type Expression, evaluate, type Scope } from "@landform/hcl";
import { valueText } from "./functions.js";

/**
 * A template is shown part by part, so that one secret, unknown or faulty value does not cost the whole message.
 * A message never changes a verdict.
 */
export function messageText(message: Expression | undefined, scope: Scope): string | undefined {
  if (message === undefined) return undefined;
  const parts = message.kind === "template" ? message.parts : [message];
  return parts.map((part) => partText(part, scope)).join("") || undefined;
}

function partText(part: Expression, scope: Scope): string {
  const diags = new DiagnosticList();
  const value = evaluate(part, scope, diags);
  if (diags.hasErrors) return "(not available)";
  const marks = deepMarksOf(value);
  if (isSecret(marks) || marks.has("ephemeral")) return "(sensitive value)";
  return valueText(value) ?? "(known after apply)";
}
