import { asNumber, compareNumbers, number, toSafeInteger, withoutMarks } from "@landform/cty";
import { type DiagnosticSink, formatCount, limits } from "@landform/diagnostics";
import { hasFeature, shellWord } from "@landform/dialect";
import type { Expression } from "@landform/hcl";
import { errorAt } from "../diagnostics.js";
import { convertArgument, evaluateValue } from "./evaluate-value.js";
import { blaming } from "./failure.js";
import type { Repetition } from "./repetition.js";
import type { RepetitionContext } from "./repetition-context.js";

const maxCount = 2 ** 31 - 1;

/** `count`: a whole number from 0 to the limit on instances, sensitive or not. */
export function evaluateCount(
  expression: Expression,
  context: RepetitionContext,
  diags: DiagnosticSink,
): Repetition | undefined {
  const marked = evaluateValue(expression, context.scope, diags);
  if (marked === undefined) return undefined;
  const { value, marks } = withoutMarks(marked);
  const blamed = blaming({ expression, scope: context.scope }, diags);
  const refuse = (detail: string): undefined => {
    blamed.add(errorAt(expression.range, "Invalid count argument", detail));
    return undefined;
  };
  if (marks.has("ephemeral") && !hasFeature(context.dialect, "ephemeralCount"))
    return refuse(
      "The count comes from an ephemeral value, but the number of instances is stored in the plan and state. Use a value that is not ephemeral.",
    );
  if (value.kind === "null") return refuse("The count is null. Use a whole number, or 0 for no instances.");
  if (value.kind === "unknown") {
    if (context.allowUnknown === true) return { kind: "unknown", by: "count" };
    const problem = errorAt(expression.range, "Invalid count argument", unknownCount(context));
    blamed.add({ ...problem, extra: { kind: "expression", causedByUnknown: true } });
    return undefined;
  }
  const converted = convertArgument(value, number, expression, blamed);
  if (converted === undefined) return undefined;
  const given = asNumber(converted);
  if (compareNumbers(given, maxCount) > 0) return refuse(unsuitable(`it must be at most ${maxCount}`));
  const count = toSafeInteger(given);
  if (count === undefined) {
    return refuse(unsuitable("it must be a whole number"));
  }
  if (count < 0) return refuse(unsuitable("it must not be negative"));
  if (count > limits.resourceInstances) {
    return refuse(
      unsuitable(`${formatCount(count)} is more than the limit of ${formatCount(limits.resourceInstances)} instances`),
    );
  }
  return { kind: "count", count };
}

function unsuitable(why: string): string {
  return `This value cannot be a count: ${why}.`;
}

function unknownCount(context: RepetitionContext): string {
  return `The count depends on a value that is not known until apply, so the instances cannot be planned. Use a value that is known when planning, or ${applyInTwoSteps(context)}.`;
}

/** The advice for a `count` or `for_each` that is unknown. */
export function applyInTwoSteps({ dialect, excludable }: RepetitionContext): string {
  if (excludable === undefined) return "first create what it depends on with -target";
  const byHand =
    dialect.name === "tofu"
      ? `apply once with -exclude=${shellWord(excludable)} and then again without it`
      : "first create what it depends on with -target";
  return `add -rounds to plan them after the value has been applied. You can also ${byHand}`;
}
