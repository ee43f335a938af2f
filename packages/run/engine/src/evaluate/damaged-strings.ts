// The evaluator refuses an expression that yields a damaged string. These checks cover the uses that it does not see.
import { expressionsInBody } from "@landform/analysis";
import type { ProvisionerConfig } from "@landform/config";
import { hasDamagedString, isDamagedString, type Value, walkValue } from "@landform/cty";
import { DiagnosticList, type DiagnosticSink, memoize } from "@landform/diagnostics";
import { type Body, damagedStringError, type Expression, evaluate, type Scope, walkExpressions } from "@landform/hcl";
import { rangeAtPath } from "./range-at-path.js";

/** Report the damaged strings that have reached the arguments of `body` as parts of a collection. */
export function checkArgumentsForDamage(value: Value, body: Body, diags: DiagnosticSink): void {
  if (!hasDamagedString(value)) return;
  walkValue(value, (path, part) => {
    if (isDamagedString(part)) diags.add(damagedStringError(rangeAtPath(body, path)));
    return hasDamagedString(part);
  });
}

/**
 * Report the first damaged string that provisioners use. The plan has to do that, because the apply reads the values of data
 * sources from the state, where the damage does not show.
 */
export function checkProvisionersForDamage(
  provisioners: readonly ProvisionerConfig[],
  scope: Scope,
  diags: DiagnosticSink,
): void {
  const found = new DiagnosticList();
  for (const selection of provisioners.flatMap(selectionsIn)) evaluate(selection, scope, found);
  // Nested selections report the same string.
  const problem = found.items.find(({ extra }) => extra?.kind === "refusedCall" && extra.isDamagedString);
  if (problem !== undefined) diags.add(problem);
}

const selectionsIn = memoize(({ body, when }: ProvisionerConfig): readonly Expression[] => {
  const selections: Expression[] = [];
  for (const argument of when === "create" ? expressionsInBody(body) : [])
    walkExpressions(argument, (expression) => {
      if (selectsValues(expression)) selections.push(expression);
    });
  return selections;
});

/** Whether `expression` only takes parts of other values. It calls no function but `lookup`, so that no file is read early. */
function selectsValues(expression: Expression): boolean {
  if (!["traversal", "relativeTraversal", "index", "splat", "for", "call"].includes(expression.kind)) return false;
  let callsOthers = false;
  walkExpressions(expression, (part) => {
    callsOthers ||= part.kind === "call" && part.name !== "lookup";
  });
  return !callsOthers;
}
