import {
  argumentError,
  bool,
  type CapsuleType,
  type CtyFunction,
  capsuleValue,
  conversionErrorMessage,
  convert,
  dynamic,
  dynamicUnknown,
  falseValue,
  functionError,
  isConversionError,
  isNull,
  isWhollyKnown,
  trueValue,
  unknownValue,
  withMark,
} from "@landform/cty";
import { type Diagnostic, DiagnosticList, formatRange } from "@landform/diagnostics";
import { languageHas, withoutLowerBound } from "@landform/dialect";
import {
  applyTypeDefaults,
  dialectOf,
  type ExpressionClosure,
  evaluate,
  expressionClosureOf,
  expressionClosureType,
  parseTypeConstraint,
  type Scope,
  traversalsIn,
} from "@landform/hcl";
import { argument, defineFunction } from "./define.js";

// Functions whose arguments are expressions rather than values.

export const tryFunction: CtyFunction = defineFunction({
  description: "The value of the first expression that can be evaluated without errors.",
  variadic: { name: "expressions", type: expressionClosureType, description: "Expressions, tried in order." },
  mayBeNull: true,
  returns: dynamic,
  call(args) {
    if (args.length === 0) return functionError("at least one argument is required");
    const failures: Diagnostic[] = [];
    for (const each of args) {
      const closure = expressionClosureOf(each);
      if (waitsForReferences(closure)) return dynamicUnknown;
      const { expression, scope, warnings } = closure;
      const diags = new DiagnosticList();
      const value = evaluate(expression, inOwnRelease(scope), diags);
      for (const found of diags.items) if (found.extra?.kind === "suspiciousInput") warnings?.add(asWarning(found));
      const refusals = diags.items.filter(isRefusal);
      for (const refusal of refusals) warnings?.add(refusal);
      if (refusals.length > 0) return dynamicUnknown;
      // Once all is known, the expression may still fail, or have another type and other marks.
      if (!diags.hasErrors) return isWhollyKnown(value) ? value : dynamicUnknown;
      failures.push(...diags.items.filter(({ severity }) => severity === "error"));
    }
    const list = failures.map(failureLine).join("");
    return functionError(`every argument failed:\n${list}\nAdd a fallback, such as null, as the last argument`);
  },
});

/** Where errors are caught, accepting what only a later release accepts would change the result. */
function inOwnRelease(scope: Scope | undefined): Scope | undefined {
  const dialect = dialectOf(scope);
  const ownRelease = withoutLowerBound(dialect);
  return scope === undefined || ownRelease === dialect ? scope : { parent: scope, dialect: ownRelease };
}

/** Otherwise `try(jsondecode(file(...)), {})` would silently ignore a file that only has a byte order mark. */
function asWarning(diagnostic: Diagnostic): Diagnostic {
  return diagnostic.severity === "warning"
    ? diagnostic
    : { ...diagnostic, severity: "warning", summary: "Error ignored by try" };
}

function isRefusal({ extra }: Diagnostic): boolean {
  return extra?.kind === "refusedCall";
}

/** Old releases do not try an expression while a part of something that it refers to is unknown. */
function waitsForReferences({ expression, scope }: ExpressionClosure): boolean {
  if (!languageHas(dialectOf(scope), "tryWaitsForReferences")) return false;
  return traversalsIn(expression).some((traversal) => {
    const diags = new DiagnosticList();
    const value = evaluate({ kind: "traversal", traversal, range: expression.range }, scope, diags);
    return !diags.hasErrors && !isWhollyKnown(value);
  });
}

function failureLine({ summary, detail, subject }: Diagnostic): string {
  const place = subject === undefined ? "" : ` (at ${formatRange(subject)})`;
  return `- ${summary}${place}\n  ${detail}\n`;
}

export const can: CtyFunction = defineFunction({
  description: "Tells whether an expression can be evaluated without errors.",
  parameters: [{ name: "expression", type: expressionClosureType, description: "The expression to try." }],
  mayBeNull: true,
  returns: bool,
  call(args) {
    const closure = expressionClosureOf(argument(args, 0));
    if (waitsForReferences(closure)) return unknownValue(bool);
    const { expression, scope, warnings } = closure;
    const diags = new DiagnosticList();
    const value = evaluate(expression, inOwnRelease(scope), diags);
    for (const refusal of diags.items.filter(isRefusal)) warnings?.add(refusal);
    if (diags.hasErrors) return falseValue;
    return isWhollyKnown(value) ? trueValue : unknownValue(bool);
  },
});

export const convertFunction: CtyFunction = defineFunction({
  description: "Converts a value to a type.",
  parameters: [
    {
      name: "value",
      type: dynamic,
      description: "The value to convert.",
      allowNull: true,
      allowUnknown: true,
      allowDynamic: true,
    },
    { name: "type", type: expressionClosureType, description: "A type, written as for a variable." },
  ],
  mayBeNull: true,
  returns: dynamic,
  call(args) {
    const diags = new DiagnosticList();
    const { type, defaults } = parseTypeConstraint(expressionClosureOf(argument(args, 1)).expression, diags);
    const [problem] = diags.items;
    if (problem !== undefined) return argumentError(1, problem.detail.replace(/\.$/, ""));
    const given = argument(args, 0);
    const value = defaults === undefined || isNull(given) ? given : applyTypeDefaults(given, defaults);
    const converted = convert(value, type);
    if (!isConversionError(converted)) return converted;
    return argumentError(0, conversionErrorMessage({ ...converted, path: [] }));
  },
});

/** What `type` returns: the type is in the capsule. The value is marked "type" too; only the console shows it. */
export const typeCapsule: CapsuleType = { kind: "capsule", name: "type" };

export const typeFunction: CtyFunction = defineFunction({
  description: "The type of a value.",
  parameters: [
    {
      name: "value",
      type: dynamic,
      description: "Any value.",
      allowNull: true,
      allowUnknown: true,
      allowDynamic: true,
    },
  ],
  returns: typeCapsule,
  call: (args) => withMark(capsuleValue(typeCapsule, argument(args, 0).type), "type"),
});
