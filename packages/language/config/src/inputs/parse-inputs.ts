import { dynamicNull, stringValue, type Value } from "@landform/cty";
import { type Diagnostic, DiagnosticList, type DiagnosticSink, quoted } from "@landform/diagnostics";
import { didYouMean, evaluate, parseExpression } from "@landform/hcl";
import type { VariableConfig } from "../variable.js";
import type { InputValue, RawInput } from "./input-value.js";

/**
 * Read what was given for the variables of the root module: by name, those of the declared ones that could be read.
 * Reported: what can't be read, what no variable is declared for, and required variables that nothing was given for.
 */
export function parseInputs(
  given: ReadonlyMap<string, RawInput>,
  variables: ReadonlyMap<string, VariableConfig>,
  diags: DiagnosticSink,
): ReadonlyMap<string, InputValue> {
  const values = new Map<string, InputValue>();
  for (const [name, raw] of given) {
    const variable = variables.get(name);
    const value = variable && parseInput(raw, variable, diags);
    if (value !== undefined) values.set(name, value);
  }
  reportUndeclared(given, variables, diags);
  for (const variable of variables.values()) {
    if (variable.default !== undefined || values.has(variable.name)) continue;
    const raw = given.get(variable.name);
    diags.add(raw === undefined ? missingInput(variable) : unreadableInput(variable, raw));
  }
  return values;
}

/** `variables` of which none must be given. */
export function withoutRequired(variables: ReadonlyMap<string, VariableConfig>): ReadonlyMap<string, VariableConfig> {
  return new Map([...variables].map(([name, variable]) => [name, { default: dynamicNull, ...variable }]));
}

/** The error for a required variable of the root module that has no value. */
export function missingInput(variable: VariableConfig): Diagnostic {
  if (variable.missingError !== undefined) return variable.missingError;
  return {
    severity: "error",
    summary: "No value for required variable",
    detail: `The root module input variable ${quoted(variable.name)} is not set, and has no default. Set it with -var, in a .tfvars file, or in TF_VAR_${variable.name}.`,
    subject: variable.range,
    extra: { kind: "missingInput" },
  };
}

function unreadableInput(variable: VariableConfig, raw: RawInput): Diagnostic {
  const advice =
    raw.kind === "text"
      ? 'Write it as in a .tfvars file, such as ["a", "b"] or { key = "value" }, and quote it for the shell.'
      : `Correct it in ${quoted(raw.expression.range.filename)}.`;
  const detail = `The value given for ${quoted(variable.name)} cannot be read, and the variable has no default. ${advice}`;
  return { ...missingInput(variable), detail };
}

/** Read one value by the rules of its variable; `undefined` when that failed, which was reported. */
export function parseInput(raw: RawInput, variable: VariableConfig, diags: DiagnosticSink): InputValue | undefined {
  const problems = new DiagnosticList();
  const value = readInput(raw, variable, problems);
  problems.addTo(diags);
  if (problems.hasErrors) return undefined;
  return raw.kind === "text"
    ? { value, source: raw.source }
    : {
        value,
        source: raw.source,
        range: raw.expression.range,
        expression: raw.expression,
        ...(raw.isFallback && { isFallback: true }),
      };
}

function readInput(raw: RawInput, variable: VariableConfig, diags: DiagnosticList): Value {
  if (raw.kind === "expression") return evaluate(raw.expression, undefined, diags);
  if (variable.parsing === "literal") return stringValue(raw.text);
  const { value, diagnostics } = parseExpression(raw.text, `<value for var.${variable.name}>`);
  diags.addAll(diagnostics);
  return diags.hasErrors ? stringValue(raw.text) : evaluate(value, undefined, diags);
}

/** At most so many warnings, then a summary. */
const maxUndeclaredWarnings = 2;

function reportUndeclared(
  given: ReadonlyMap<string, RawInput>,
  variables: ReadonlyMap<string, VariableConfig>,
  diags: DiagnosticSink,
): void {
  let inFiles = 0;
  for (const [name, raw] of given) {
    if (variables.has(name) || raw.source === "environment") continue;
    if (raw.kind === "text") {
      const detail = `-var sets ${quoted(name)}, but the root module has no such variable.${didYouMean(name, variables) || " Declare it, or remove the option."}`;
      diags.add({ severity: "error", summary: "Value for undeclared variable", detail });
      continue;
    }
    if (failsToEvaluate(raw)) continue;
    inFiles++;
    if (inFiles > maxUndeclaredWarnings) continue;
    const detail = `${quoted(raw.expression.range.filename)} sets ${quoted(name)}, but the root module has no such variable, so the value is ignored.${didYouMean(name, variables) || " Declare it, or remove it from the file."}`;
    diags.add({ severity: "warning", summary: "Value for undeclared variable", detail });
  }
  if (inFiles <= maxUndeclaredWarnings) return;
  const extra = inFiles - maxUndeclaredWarnings;
  const detail = `Values for ${extra} more undeclared ${extra === 1 ? "variable" : "variables"} are ignored too.`;
  diags.add({ severity: "warning", summary: "Values for undeclared variables", detail });
}

/** No variable asked for this value, so its problems are nobody's. */
function failsToEvaluate(raw: RawInput & { readonly kind: "expression" }): boolean {
  const problems = new DiagnosticList();
  evaluate(raw.expression, undefined, problems);
  return problems.hasErrors;
}
