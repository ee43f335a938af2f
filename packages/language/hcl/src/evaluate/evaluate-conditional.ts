import {
  bool,
  convert,
  dynamic,
  isConcealing,
  isConversionError,
  nullValue,
  type Type,
  unifyUnsafe,
  unionMarks,
  unknownValue,
  type Value,
  withMarks,
} from "@landform/cty";
import { rangeBetween, type SourceRange } from "@landform/diagnostics";
import type { ConditionalExpression, Expression } from "../syntax/expression.js";
import { conditionalRefinement } from "./conditional-refinement.js";
import { conversionMessage } from "./conversion-message.js";
import { describeTypeMismatch } from "./describe-type-mismatch.js";
import { evaluateNode } from "./evaluate.js";
import { droppingSink, type EvaluationSink, HeldDiagnostics } from "./evaluation-sink.js";
import { expressionError } from "./expression-error.js";
import { recorderOf, unrecorded } from "./recorder.js";
import type { Scope } from "./scope.js";

/**
 * Both results are evaluated, for the type that they have in common; only problems of the one that is taken are
 * reported. Marks of all three go to the result.
 */
export function evaluateConditional(
  expression: ConditionalExpression,
  scope: Scope | undefined,
  diags: EvaluationSink,
): Value {
  const report = (summary: string, detail: string, subject: SourceRange, about: Expression) => {
    diags.add(expressionError({ summary, detail, subject, context: expression.range }, about, scope));
  };
  const held = new HeldDiagnostics();
  const condition = evaluateNode(expression.condition, scope, held);
  const taken = resultTaken(condition);
  const recorder = recorderOf(scope);
  if (taken === true) recorder?.reach("true_side", expression.whenTrue.range);
  if (taken === false) recorder?.reach("false_side", expression.whenFalse.range);
  const idle = recorder === undefined ? scope : unrecorded(scope);
  const whenTrue = evaluateNode(
    expression.whenTrue,
    taken === true ? scope : idle,
    taken === true ? held : droppingSink(),
  );
  const whenFalse = evaluateNode(
    expression.whenFalse,
    taken === false ? scope : idle,
    taken === false ? held : droppingSink(),
  );

  const type = commonType(whenTrue, whenFalse);
  if (type === undefined) {
    const mismatch = describeTypeMismatch(whenTrue.type, whenFalse.type);
    report(
      "Inconsistent conditional result types",
      `The two results of this conditional have no common type. ${mismatch}.`,
      rangeBetween(expression.whenTrue.range, expression.whenFalse.range),
      expression,
    );
    return unknownValue(dynamic);
  }
  held.releaseTo(diags);
  switch (taken) {
    case "null":
      report(
        "Null condition",
        "The condition is null, not true or false. Compare it, as in x != null, or give it a default with coalesce.",
        expression.condition.range,
        expression.condition,
      );
      return unknownValue(type);
    case "invalid":
      report(
        "Incorrect condition type",
        'The condition is not true or false. Write a comparison, such as x != "" or length(x) > 0.',
        expression.condition.range,
        expression.condition,
      );
      return unknownValue(type);
  }
  const marks = unionMarks(condition.marks, unionMarks(whenTrue.marks, whenFalse.marks));
  if (taken === "unknown") return withMarks(unknownResult(type, whenTrue, whenFalse), marks);
  const result = convert(taken ? whenTrue : whenFalse, type);
  if (!isConversionError(result)) return withMarks(result, marks);
  const about = taken ? expression.whenTrue : expression.whenFalse;
  const detail = `The result for ${taken} does not fit the type of the other: ${conversionMessage(result)}.`;
  report("Inconsistent conditional result types", detail, about.range, about);
  return withMarks(unknownValue(type), marks);
}

function resultTaken(condition: Value): boolean | "unknown" | "null" | "invalid" {
  if (condition.kind === "null") return "null";
  if (condition.kind === "unknown") return "unknown";
  const converted = convert(condition, bool);
  if (isConversionError(converted)) return "invalid";
  return converted.kind === "known" && converted.raw === true;
}

/** The type of the result; `dynamic` also stands for "as it is", `undefined` for none in common. */
function commonType(whenTrue: Value, whenFalse: Value): Type | undefined {
  if (isUntypedNull(whenTrue)) return whenFalse.type;
  if (isUntypedNull(whenFalse)) return whenTrue.type;
  if (whenTrue.type.kind === "dynamic" || whenFalse.type.kind === "dynamic") return dynamic;
  return whenTrue.type === whenFalse.type ? whenTrue.type : unifyUnsafe([whenTrue.type, whenFalse.type])?.type;
}

function isUntypedNull(value: Value): boolean {
  return value.kind === "null" && value.type.kind === "dynamic" && [...value.marks].every(isConcealing);
}

function unknownResult(type: Type, whenTrue: Value, whenFalse: Value): Value {
  if (whenTrue.kind === "null" && whenFalse.kind === "null") return nullValue(type);
  return unknownValue(type, conditionalRefinement(whenTrue, whenFalse));
}
