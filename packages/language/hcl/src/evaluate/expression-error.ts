import type { Type } from "@landform/cty";
import type {
  Diagnostic,
  DiagnosticExtra,
  ExpressionValue,
  FunctionCallContext,
  Severity,
  SourceRange,
} from "@landform/diagnostics";
import type { Expression } from "../syntax/expression.js";
import { expressionValues } from "./expression-values.js";
import type { Scope } from "./scope.js";

export interface ExpressionProblem {
  /** An error when not given. */
  readonly severity?: Severity;
  readonly summary: string;
  readonly detail: string;
  readonly subject: SourceRange;
  readonly context?: SourceRange;
  readonly functionCall?: FunctionCallContext;
  readonly extra?: DiagnosticExtra;
  readonly compared?: NonNullable<Diagnostic["compared"]>;
}

/** The key under which an error keeps what failed, for a later trace. It is a symbol, so that no serializer sees it. */
export const failure: unique symbol = Symbol("failure");

export interface FailedExpression {
  readonly expression: Expression;
  readonly scope: Scope | undefined;
  /** The type to which its value could not be converted. */
  readonly wanted?: Type | undefined;
}

export interface ExpressionError extends Diagnostic {
  readonly [failure]?: FailedExpression;
}

/**
 * A problem with the value of `expression`, which tells the values it depends on. They are looked up when they are first read:
 * most errors inside `try`, `can` and conditionals are never shown.
 */
export function expressionError(
  problem: ExpressionProblem,
  expression: Expression,
  scope: Scope | undefined,
  wanted?: Type,
): ExpressionError {
  let values: readonly ExpressionValue[] | undefined;
  return {
    severity: "error",
    ...problem,
    [failure]: { expression, scope, wanted },
    get values() {
      values ??= expressionValues(expression, scope, problem.extra);
      return values;
    },
  };
}
