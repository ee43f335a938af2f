import { asBool, bool, convert, isConversionError, withoutMarks } from "@landform/cty";
import type { DiagnosticExtra, DiagnosticSink } from "@landform/diagnostics";
import type { Expression } from "@landform/hcl";
import { valueError } from "../diagnostics.js";
import { evaluateValue } from "./evaluate-value.js";
import { type Repetition, single } from "./repetition.js";
import type { RepetitionContext } from "./repetition-context.js";

/** `lifecycle { enabled }` (OpenTofu): a known boolean that is neither sensitive nor ephemeral. */
export function evaluateEnabled(
  expression: Expression,
  context: RepetitionContext,
  diags: DiagnosticSink,
): Repetition | undefined {
  const marked = evaluateValue(expression, context.scope, diags);
  if (marked === undefined) return undefined;
  const { value, marks } = withoutMarks(marked);
  const refuse = (detail: string, extra?: DiagnosticExtra): undefined => {
    diags.add(valueError(expression, context.scope, "Invalid enabled argument", detail, extra));
    return undefined;
  };
  if (marks.has("sensitive")) return refuse(sensitive, { kind: "expression", causedBySensitive: true });
  if (marks.has("ephemeral")) return refuse(unsuitable("the given value is ephemeral"));
  if (value.kind === "null") return refuse(unsuitable("the given value is null"));
  const converted = convert(value, bool);
  if (isConversionError(converted)) return refuse(unsuitable(converted.message));
  if (converted.kind === "known") return asBool(converted) ? single : { kind: "disabled" };
  if (context.defersUnknown === true) return { kind: "unknown" };
  return context.allowUnknown === true ? single : refuse(unknown, { kind: "expression", causedByUnknown: true });
}

const sensitive =
  '"enabled" comes from a sensitive value, which the presence of the object would reveal. If that is acceptable, wrap the value in nonsensitive().';

function unsuitable(why: string): string {
  return `"enabled" must be true or false, but this value cannot be used: ${why}.`;
}

const unknown =
  '"enabled" depends on a value that is not known until apply, so the object cannot be planned. Use a value that is known when planning, or add -rounds to plan the object after the value has been applied.';
