import type { VariableConfig } from "@landform/config";
import type { Path, Type, Value } from "@landform/cty";
import type { Diagnostic, DiagnosticSink } from "@landform/diagnostics";
import { type Body, type FailedExpression, failure, type Scope } from "@landform/hcl";

/**
 * What an error is about: an expression, the argument at a provider's `path`, or the value that a variable was given.
 * Of other errors only the scope is known.
 */
export type Failure =
  | FailedExpression
  | { readonly scope: Scope; readonly body: Body; readonly type: Type; readonly path: Path }
  | { readonly scope: Scope; readonly variable: VariableConfig; readonly given: Value }
  | { readonly scope: Scope };

export interface TraceableError extends Diagnostic {
  readonly [failure]?: Failure;
}

export function failureOf(diagnostic: TraceableError): Failure | undefined {
  return diagnostic.severity === "error" ? diagnostic[failure] : undefined;
}

/** A sink for the errors that are about `failed`, unless they say otherwise. */
export function blaming(failed: Failure, diags: DiagnosticSink): DiagnosticSink {
  return {
    add(diagnostic) {
      if (diagnostic.severity !== "error" || failure in diagnostic) return diags.add(diagnostic);
      const error: TraceableError = { ...diagnostic, [failure]: failed };
      diags.add(error);
    },
  };
}
