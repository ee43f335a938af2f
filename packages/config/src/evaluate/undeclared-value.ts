import type { Diagnostic, SourceRange } from "@landform/diagnostics";
import { didYouMean } from "@landform/hcl";
import type { Module } from "../module.js";

export function undeclaredVariable(
  { variables }: Pick<Module, "variables">,
  name: string,
  subject: SourceRange,
): Diagnostic {
  const suggestion =
    didYouMean(name, variables) || ` This variable can be declared with a variable "${name}" {} block.`;
  const detail = `An input variable with the name "${name}" has not been declared.${suggestion}`;
  return { severity: "error", summary: "Reference to undeclared input variable", detail, subject };
}

export function undeclaredLocal({ locals }: Pick<Module, "locals">, name: string, subject: SourceRange): Diagnostic {
  const detail = `A local value with the name "${name}" has not been declared.${didYouMean(name, locals)}`;
  return { severity: "error", summary: "Reference to undeclared local value", detail, subject };
}
