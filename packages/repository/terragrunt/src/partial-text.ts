import { asString, convert, hasDamagedString, isConversionError, string, withoutMarks } from "@landform/cty";
import { DiagnosticList, hasErrors } from "@landform/diagnostics";
import { type Expression, evaluate, parseConfig, type Scope, tokensIn } from "@landform/hcl";

/**
 * The name of the placeholder variable for unknown parts of generated configuration. Code that loads such a file must
 * declare it.
 */
export const unknownVariable = "landform_unknown";

const reference = `var.${unknownVariable}`;

export interface PartialText {
  readonly text: string;
  /** False if unknown parts that may hold whole blocks or arguments are left out. */
  readonly isComplete: boolean;
}

/**
 * The configuration that a template with unknown parts generates, with a reference to `unknownVariable` for each part.
 * So `region = "${run_cmd(…)}"` does not hide the provider block around it. Undefined if the result does not parse.
 */
export function partialText(template: Expression, scope: Scope): PartialText | undefined {
  if (template.kind !== "template") return undefined;
  const parts = template.parts.map((part) => knownText(part, scope));
  const whole = referencesAsInterpolations(parts.map((part) => part ?? reference).join(""));
  if (whole !== undefined) return { text: whole, isComplete: true };
  const startsLine = (index: number): boolean => /(?:^|\n)[ \t]*$/.test(parts[index - 1] ?? "");
  const text = referencesAsInterpolations(
    parts.map((part, index) => part ?? (startsLine(index) ? "" : reference)).join(""),
  );
  return text === undefined ? undefined : { text, isComplete: false };
}

function knownText(expression: Expression, scope: Scope): string | undefined {
  const problems = new DiagnosticList();
  const value = convert(withoutMarks(evaluate(expression, scope, problems)).value, string);
  if (problems.hasErrors || isConversionError(value) || value.kind !== "known") return undefined;
  return hasDamagedString(value) ? undefined : asString(value);
}

/** Turn the references that have landed in strings into interpolations. Undefined if the result does not parse. */
function referencesAsInterpolations(text: string): string | undefined {
  const bytes = Buffer.from(text);
  let result = "";
  let end = 0;
  for (const { range } of tokensIn(parseConfig(bytes, "").value, ["quotedText", "plainText"])) {
    const literal = bytes.toString("utf8", range.start.byte, range.end.byte);
    result += bytes.toString("utf8", end, range.start.byte) + literal.replaceAll(reference, () => `\${${reference}}`);
    end = range.end.byte;
  }
  result += bytes.toString("utf8", end);
  return hasErrors(parseConfig(result, "").diagnostics) ? undefined : result;
}
