// Expressions may read and hash a string that is not UTF-8. These checks refuse it where it would reach an object.
import { expressionsInBody } from "@landform/analysis";
import type { ResourceConfig } from "@landform/config";
import { applyPath, attributeStep, damagedPaths, hasDamagedString, type Path, type Value } from "@landform/cty";
import { DiagnosticList, type DiagnosticSink, type SourceRange } from "@landform/diagnostics";
import {
  type Body,
  damagedStringError,
  type Expression,
  evaluate,
  refuseDamaged,
  type Scope,
  walkExpressions,
} from "@landform/hcl";
import { rangeAtPath } from "./range-at-path.js";

/** Report the damaged strings in `value`, which has the arguments of `body`. */
export function checkArgumentsForDamage(value: Value, body: Body, diags: DiagnosticSink): void {
  if (!hasDamagedString(value)) return;
  for (const path of damagedPaths(value)) diags.add(damagedStringError(rangeAtPath(body, path)));
}

/**
 * Report a root output whose readers would get replaced bytes, and return whether it is one. An attribute passes if its object
 * has the same data in Base64, so that a whole `local_file` can be an output.
 */
export function refuseDamagedOutput(value: Value, range: SourceRange, diags: DiagnosticSink): boolean {
  if (!hasDamagedString(value) || damagedPaths(value).every((path) => hasBase64Twin(value, path))) return false;
  diags.add(damagedStringError(range));
  return true;
}

function hasBase64Twin(value: Value, path: Path): boolean {
  const last = path.at(-1);
  if (last?.kind !== "attribute") return false;
  return applyPath(value, [...path.slice(0, -1), attributeStep(`${last.name}_base64`)]).kind === "known";
}

/**
 * Report the first damaged string that the creation provisioners of a block would get. The apply checks that too, but by then
 * the object exists.
 */
export function checkProvisionersForDamage(
  { provisioners, connection }: Pick<ResourceConfig, "provisioners" | "connection">,
  scope: Scope,
  diags: DiagnosticSink,
): void {
  const creating = provisioners.filter(({ when }) => when === "create");
  if (creating.length === 0) return;
  const blocks = [connection, ...creating.flatMap((provisioner) => [provisioner, provisioner.connection])];
  const parts = blocks.flatMap((block) => (block ? [...expressionsInBody(block.body)] : [])).flatMap(templateParts);
  const found = new DiagnosticList();
  for (const part of parts)
    if (!callsLateFunction(part)) refuseDamaged(evaluate(part, scope, found), part.range, found);
  const problem = found.items.find(({ extra }) => extra?.kind === "refusedCall" && extra.isDamagedString);
  if (problem !== undefined) diags.add(problem);
}

/** A template that has `self` in it has no value yet, but its other parts have. */
function templateParts(expression: Expression): readonly Expression[] {
  if (expression.kind === "template") return expression.parts.flatMap(templateParts);
  return expression.kind === "tuple" ? expression.elements.flatMap(templateParts) : [expression];
}

/** These read files that the apply may write first, or run the code of providers and programs. */
const lateFunction = /^(?:core::)?(?:file|template)|^(?!core::).*::/;

function callsLateFunction(expression: Expression): boolean {
  let isFound = false;
  walkExpressions(expression, (part) => {
    isFound ||= part.kind === "call" && lateFunction.test(part.name);
  });
  return isFound;
}
