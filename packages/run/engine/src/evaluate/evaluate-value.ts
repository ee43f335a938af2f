import { convert, dynamicUnknown, isConversionError, type Type, type Value } from "@landform/cty";
import { DiagnosticList, type DiagnosticSink } from "@landform/diagnostics";
import { type Body, conversionMessage, type Expression, evaluate } from "@landform/hcl";
import { decodeBody } from "@landform/lang";
import type { BlockSchema } from "@landform/schema";
import { errorAt } from "../diagnostics.js";
import { checkArgumentsForDamage } from "./damaged-strings.js";
import { reportDeprecated, reportDeprecatedArguments, type ValueUse } from "./deprecation.js";
import { blaming } from "./failure.js";
import type { ModuleScope } from "./module-scope.js";

/** The value of `expression`; `undefined` when evaluating it reported an error. */
export function evaluateValue(
  expression: Expression,
  scope: ModuleScope,
  diags: DiagnosticSink,
  use?: ValueUse,
): Value | undefined {
  return orUndefined(blaming({ scope }, diags), (found) => {
    scope.checks?.expressions([expression], found);
    return found.hasErrors
      ? dynamicUnknown
      : reportDeprecated(evaluate(expression, scope, found), expression, found, use);
  });
}

/** The value of `expression` as a `type`; `undefined`, and reported, where it is none. */
export function convertArgument(
  value: Value,
  type: Type,
  expression: Expression,

  diags: DiagnosticSink,
): Value | undefined {
  const converted = convert(value, type);
  if (!isConversionError(converted)) return converted;
  const detail = `Invalid expression value: ${conversionMessage(converted)}.`;
  diags.add(errorAt(expression.range, "Incorrect value type", detail));
  return undefined;
}

/** As `decodeBody`; `undefined` when there was an error. `address` of what has the body, if messages should tell it. */
export function evaluateBody(
  body: Body,
  schema: BlockSchema,
  scope: ModuleScope,
  diags: DiagnosticSink,
  address?: string,
): Value | undefined {
  return orUndefined(blaming({ scope }, diags), (found) => {
    const inner = scope.checks === undefined ? scope : scope.checks.body(body, schema, found);
    if (inner === undefined) return dynamicUnknown;
    const value = decodeBody(body, schema, inner, found);
    checkArgumentsForDamage(value, body, found);
    return reportDeprecatedArguments(value, body, address, found);
  });
}

/** What `work` returns, unless it reports an error. */
export function orUndefined<T>(diags: DiagnosticSink, work: (found: DiagnosticList) => T): T | undefined {
  const found = new DiagnosticList();
  const result = work(found);
  found.addTo(diags);
  return found.hasErrors ? undefined : result;
}
