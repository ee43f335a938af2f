import type { AnalyzedModule, SourceFile } from "@landform/analysis";
import { conversionMessage, convertToConstraint, parseVariablesFile, type VariableConfig } from "@landform/config";
import { isConversionError, type Value } from "@landform/cty";
import { type Diagnostic, DiagnosticList, hasErrors, quoted } from "@landform/diagnostics";
import { type Attribute, didYouMean, evaluate, justAttributes } from "@landform/hcl";

/**
 * Without `module`, only the values themselves are checked. With `onlyTypos`, an undeclared name is reported only if it is
 * close to a variable that the file does not set.
 */
export function checkVariablesFile(
  file: SourceFile,
  module: AnalyzedModule | undefined,
  { onlyTypos = false } = {},
): readonly Diagnostic[] {
  const diags = new DiagnosticList();
  parseVariablesFile(file.source, file.path, diags);
  if (diags.hasErrors) return diags.items.slice(0, 1);
  const variables = module?.root.module.variables;
  const isComplete = module?.hasPrograms === false && !hasErrors(module.diagnostics);
  const attributes = justAttributes(file.body, diags);
  const unset = [...(variables?.keys() ?? [])].filter((name) => !attributes.has(name));
  return [...attributes.values()].flatMap((attribute): readonly Diagnostic[] => {
    const { name, nameRange } = attribute;
    const variable = variables?.get(name);
    if (variables === undefined || variable !== undefined || !isComplete) return checkValue(attribute, variable);
    const suggestion = didYouMean(name, unset);
    if (onlyTypos && suggestion === "") return [];
    const advice = suggestion || " Declare it, or remove it from the file.";
    const detail = `The module has no variable ${quoted(name)}, so the value is ignored.${advice}`;
    return [{ severity: "warning", summary: "Value for undeclared variable", detail, subject: nameRange }];
  });
}

function checkValue({ name, expression }: Attribute, variable: VariableConfig | undefined): readonly Diagnostic[] {
  const diags = new DiagnosticList();
  const value = evaluate(expression, undefined, diags);
  const detail = variable === undefined || diags.hasErrors ? undefined : mismatch(value, variable);
  if (detail !== undefined)
    diags.add({ severity: "error", summary: "Invalid value for input variable", detail, subject: expression.range });
  // An explanation may quote a key, or a word whose quotes are missing.
  const isSecret = variable !== undefined && (variable.sensitive || variable.ephemeral);
  const secretDetail = `The secret var.${name} needs a constant value that fits its type.`;
  return diags.items.map((problem) => (isSecret ? { ...problem, detail: secretDetail } : problem));
}

function mismatch(value: Value, variable: VariableConfig): string | undefined {
  const converted = convertToConstraint(value, variable);
  if (!isConversionError(converted)) return undefined;
  return `The value does not fit the type of var.${variable.name}: ${conversionMessage(converted)}.`;
}
