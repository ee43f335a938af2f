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
 * Report the damaged strings that provisioners take from data sources. The plan has to do that, because the apply reads those
 * values from the state, where the damage does not show.
 */
export function checkProvisionersForDamage(
  provisioners: readonly ProvisionerConfig[],
  scope: Scope,
  diags: DiagnosticSink,
): void {
  for (const reference of provisioners.flatMap(dataReferencesIn)) {
    const found = new DiagnosticList();
    evaluate(reference, scope, found);
    for (const problem of found.items)
      if (problem.extra?.kind === "refusedCall" && problem.extra.isDamagedString) diags.add(problem);
  }
}

const dataReferencesIn = memoize(({ body, when }: ProvisionerConfig): readonly Expression[] => {
  const references: Expression[] = [];
  for (const argument of when === "create" ? expressionsInBody(body) : [])
    walkExpressions(argument, (expression) => {
      if (rootOf(expression) === "data") references.push(expression);
    });
  return references;
});

/** The name with which a plain reference starts. One that calls a function has none, so that no file is read early. */
function rootOf(expression: Expression): string | undefined {
  if (expression.kind === "traversal") return expression.traversal.root;
  if (expression.kind === "relativeTraversal") return rootOf(expression.source);
  return expression.kind === "index" && rootOf(expression.key) !== undefined
    ? rootOf(expression.collection)
    : undefined;
}
